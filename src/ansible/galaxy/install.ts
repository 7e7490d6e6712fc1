import { installCollections } from './install-collections.ts';
import { installRoles } from './install-roles.ts';
import type { Lock } from './lock.ts';
import { StagedInstall } from './staged-install.ts';
import type { Requirements } from './requirements.ts';
import type { Installation } from './installation.ts';

/** Gets all that is required, and only then puts it where it belongs. Gives what is there now. */
export const install = async (requirements: Requirements, installation: Installation): Promise<Lock> => {
  if (requirements.roles.length + requirements.collections.length === 0) installation.say('nothing to install');
  using placement = new StagedInstall();
  const roles = await installRoles(requirements.roles, installation, placement);
  const collections = await installCollections(requirements.collections, installation, placement);
  installation.signal.throwIfAborted();
  placement.apply();
  return { roles, collections };
};
