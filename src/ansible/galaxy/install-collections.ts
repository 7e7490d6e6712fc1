import { KplayError } from '../../model/errors.ts';
import { CollectionChoices } from './collection-choices.ts';
import { directoryOf, installInfoDirectory, trackTempDirectories } from './collections.ts';
import type { Installation } from './installation.ts';
import { type Entries, type LockEntry, requireLockMatch } from './lock.ts';
import type { StagedInstall } from './staged-install.ts';
import type { CollectionRequirement } from './requirements.ts';
import { resolveVersions } from './resolve.ts';
import { type Tree, digestOf } from './tree.ts';

const NOTHING: Tree = new Map();

/** Prepares collections, and those that they need, where they are not there yet. */
export const installCollections = async (
  requested: readonly CollectionRequirement[],
  installation: Installation,
  placement: StagedInstall,
): Promise<Entries> => {
  const choices = new CollectionChoices(installation);
  for (const requirement of requested) await choices.request(requirement);
  const entries: Record<string, LockEntry> = {};
  for (const [name, { version, fetch }] of await resolveVersions(choices.wanted, one => choices.of(one))) {
    const wanted = choices.requestOf(name);
    const locked = choices.locked(name);
    const installed = choices.installed(name);
    const about = { ...(wanted !== undefined && { wanted }), version };
    const fetched = await fetch?.();
    const entry = fetched
      ? {
          ...about,
          source: fetched.source,
          ...(fetched.commit !== undefined && { commit: fetched.commit }),
          digest: digestOf(fetched.tree),
        }
      : (locked ?? { ...about, source: installed!.folder, digest: installed!.digest });
    if (locked?.version === version) requireLockMatch(`the collection ${name}`, entry, locked);
    entries[name] = entry;
    const isThere = installed?.version === version && (installed.digest === entry.digest || installed.isEdited);
    if (!fetched || (isThere && !choices.isForced(name))) {
      installation.say(`collection ${name} ${version} is already installed`);
      if (installed?.isEdited) installation.warn(`${installed.folder} was modified after installation; use --force to replace it`);
    } else {
      if (installed?.isOwn && !choices.isForced(name))
        throw new KplayError('E_GALAXY', `${installed.folder} exists but was not installed by kplay galaxy or ansible-galaxy`, {
          hint: 'use --force to replace it',
        });
      place(name, version, fetched, installation, placement);
    }
  }
  return entries;
};

const place = (
  name: string,
  version: string,
  { tree, note }: { readonly tree: Tree; readonly note?: Tree },
  { options, say }: Installation,
  placement: StagedInstall,
): void => {
  const [path = ''] = options.collectionsPaths;
  const folder = directoryOf(path, name);
  for (const old of trackTempDirectories(path, name)) placement.prepare(old, NOTHING);
  if (note) placement.prepare(installInfoDirectory(path, name, version), note);
  placement.prepare(folder, tree);
  say(`installing collection ${name} ${version} to ${folder}`);
};
