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
      say(`role ${name}${there.version ? ` ${there.version}` : ''} is already installed`);
      if (there.isEdited) warn(`${directory} was modified after installation; use --force to replace it`);
      return { tree: there.tree, entry: locked ?? { wanted, version: there.version ?? '', source, digest: there.digest } };
    }
    if (isOwn || there.isEdited)
      throw new KplayError(
        'E_GALAXY',
        `${directory} ${isOwn ? 'exists but was not installed by kplay galaxy or ansible-galaxy' : 'was modified after installation'}`,
        {
          at: role.at,
          hint: 'use --force to replace it',
        },
      );
  }
  if (there && !isRole(there.tree))
    throw new KplayError('E_GALAXY', `${directory} exists and is not a role`, {
      at: role.at,
      hint: 'remove the directory if you no longer need it',
    });
  say(`downloading role ${name} ${version}`.trimEnd().concat(` from ${source}`));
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
  throw new KplayError('E_GALAXY', `"${name}" is not a valid role name`, { at, hint: 'set another name with `name`' });
};
