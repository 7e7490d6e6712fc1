import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { withoutUrlCredentials } from './url-credentials.ts';
import type { Installation } from './installation.ts';
import { type Entries, type LockEntry, requireLockMatch, wantedKey } from './lock.ts';
import type { StagedInstall } from './staged-install.ts';
import type { RoleRequirement } from './requirements.ts';
import { dependenciesOf, fetchRole, installedRole, isRole, withInstallInfo } from './roles.ts';
import { type Tree, digestOf } from './tree.ts';

/** Prepares roles, and those that they need, where they are not there yet. */
export const installRoles = async (
  requested: readonly RoleRequirement[],
  installation: Installation,
  placement: StagedInstall,
): Promise<Entries> => {
  const entries = new Map<string, LockEntry>();
  const queue = [...requested];
  for (const [at, role] of queue.entries()) {
    if (entries.has(role.name)) continue;
    const { tree, entry } = await installRole(role, at < requested.length, installation, placement);
    entries.set(role.name, entry);
    if (installation.options.withDependencies) queue.push(...dependenciesOf(tree, role.name));
  }
  return Object.fromEntries(entries);
};

const installRole = async (
  role: RoleRequirement,
  isRequested: boolean,
  { options, lock, servers, say, warn, ...around }: Installation,
  placement: StagedInstall,
): Promise<{ readonly tree: Tree; readonly entry: LockEntry }> => {
  const { name, src, scm = '', version = '' } = role;
  const directory = join(options.rolesPath, nameChecked(role));
  const source = withoutUrlCredentials(src);
  const wanted = wantedKey([src, scm, version]);
  const locked = lock.roles[name]?.wanted === wanted ? lock.roles[name] : undefined;
  const there = installedRole(directory);
  const isForced = options.force === 'all' || (options.force === 'requested' && isRequested);
  if (there && !isForced) {
    const isOwn = there.version === undefined;
    const isVersion = isOwn ? !isRequested : !options.upgrade && ['', there.version].includes(locked?.version ?? version);
    const isLocked = !locked || there.digest === locked.digest;
    if (isOwn ? isVersion || (locked && isLocked) : isVersion && (isLocked || there.isEdited)) {
      say(`role ${name} is there${there.version ? ` in version ${there.version}` : ''}`);
      if (there.isEdited) warn(`${directory} was changed after it was installed; --force replaces it`);
      return { tree: there.tree, entry: locked ?? { wanted, version: there.version ?? '', source, digest: there.digest } };
    }
    if (isOwn || there.isEdited)
      throw new KplayError('E_GALAXY', `${directory} ${isOwn ? 'is there, but was not installed' : 'was changed after it was installed'}`, {
        at: role.at,
        hint: '--force replaces it',
      });
  }
  if (there && !isRole(there.tree))
    throw new KplayError('E_GALAXY', `${directory} holds something that is no role`, {
      at: role.at,
      hint: 'remove it yourself, if that is right',
    });
  say(`getting role ${name} ${version}`.trimEnd().concat(` from ${source}`));
  const { tree, ...fetched } = await fetchRole(role, locked, servers[0]!, around);
  const entry = { wanted, ...fetched, digest: digestOf(tree) };
  requireLockMatch(`the role ${name}`, entry, locked);
  placement.prepare(directory, withInstallInfo(tree, entry.version, around.clock.now()));
  say(`installing role ${name} ${entry.version}`.trimEnd().concat(` to ${directory}`));
  return { tree, entry };
};

/** A role's name is a path below the directory of roles. */
const nameChecked = ({ name, at }: RoleRequirement): string => {
  if (!name.split('/').some(part => ['', '.', '..'].includes(part))) return name;
  throw new KplayError('E_GALAXY', `"${name}" cannot be a role's name`, { at, hint: 'give it another one with `name`' });
};
