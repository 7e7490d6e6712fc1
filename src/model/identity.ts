import { hostname, userInfo } from 'node:os';

/* The user and host that run kplay. A shard is given both, so that templates and logins behave as on the controller. */

export const controllerUser = (): string => {
  try {
    return process.env['KPLAY_CONTROLLER_USER'] ?? userInfo().username;
  } catch {
    // In a container a user may have no name.
    return `uid ${process.getuid?.()}`;
  }
};

export const controllerHost = (): string => process.env['KPLAY_CONTROLLER_HOST'] ?? hostname();

/** The environment variables that give another process the same identity. */
export const identityVariables = (): Readonly<Record<string, string>> => ({
  KPLAY_CONTROLLER_USER: controllerUser(),
  KPLAY_CONTROLLER_HOST: controllerHost(),
});
