import type { Origin } from '../../model/event.ts';
import { controllerHost, controllerUser } from '../../model/identity.ts';
import type { Settings } from '../settings/settings.ts';

/** The user and the machine that run kplay. */
export const controllerIdentity = (): Pick<Origin, 'user' | 'controller'> => ({ user: controllerUser(), controller: controllerHost() });

/** An allow-list of settings that contain no secret. Of `-e`, only the variable names are included. */
export const originOf = (settings: Settings, extraVars: Iterable<string>): Origin => {
  const { inventory, limit, tags, skipTags, startAtTask, forks, user, connection, become, becomeUser, overrides, semantics } = settings;
  const chosen = {
    inventory,
    limit,
    tags,
    skipTags,
    startAtTask,
    extraVars: [...extraVars],
    forks,
    user,
    connection,
    become,
    becomeUser,
    overrides,
    semantics,
  };
  const given = Object.entries(chosen).filter(([, value]) => value !== undefined && value !== false && String(value) !== '');
  return { ...controllerIdentity(), node: process.versions.node, arguments: Object.fromEntries(given) as Origin['arguments'] };
};
