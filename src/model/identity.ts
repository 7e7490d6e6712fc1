import { hostname, userInfo } from 'node:os';

/* Who runs kplay, and where. A shard is told both, as templates and logins have to come out as on the controller. */

export const controllerUser = (): string => {
  try {
    return process.env['KPLAY_CONTROLLER_USER'] ?? userInfo().username;
  } catch {
    // In a container a user may have no name.
    return `uid ${process.getuid?.()}`;
  }
};

export const controllerHost = (): string => process.env['KPLAY_CONTROLLER_HOST'] ?? hostname();

/** The environment by which another process has the same. */
export const identityVariables = (): Readonly<Record<string, string>> => ({
  KPLAY_CONTROLLER_USER: controllerUser(),
  KPLAY_CONTROLLER_HOST: controllerHost(),
});
