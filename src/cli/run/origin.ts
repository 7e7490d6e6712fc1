import { hostname, userInfo } from 'node:os';
import type { Origin } from '../../model/event.ts';
import type { Settings } from '../options/settings.ts';

/** Who runs kplay, and where. */
export const whoAndWhere = (): Pick<Origin, 'user' | 'controller'> => ({ user: userName(), controller: hostname() });

/** In a container a user may have no name. */
const userName = (): string => {
  try {
    return userInfo().username;
  } catch {
    return `uid ${process.getuid?.()}`;
  }
};

/** Only settings that are named here: none of them holds a secret. Of `-e` that leaves the names. */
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
  return { ...whoAndWhere(), node: process.versions.node, arguments: Object.fromEntries(given) as Origin['arguments'] };
};
