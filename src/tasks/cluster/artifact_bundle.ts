import type * as z from 'zod';
import { existsSync, readdirSync } from '../../model/files/reads.ts';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { bundleLockPath, checkAgreement } from '../../cluster/artifacts/bundle.ts';
import { missingItems, writeItem } from '../../cluster/artifacts/bundle-writer.ts';
import { Downloader } from '../../cluster/artifacts/download.ts';
import { addToLock, EMPTY_LOCK, extendLock, type Lock, readLock, selectEntries } from '../../cluster/artifacts/lock.ts';
import { releaseOf, resolveEntries, unlocked } from '../../cluster/artifacts/resolve.ts';
import { ARCHITECTURES } from '../../cluster/artifacts/table.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller } from '../../model/module.ts';
import { argsOf, choice, listOf, path } from '../arguments/args.ts';
import { defineApi, keepTunnel } from '../arguments/define.ts';
import { artifactsArgs, artifactsOf, controllerPath, lockOf, lockPathOf, sourcesOf } from './artifact-args.ts';
import { additions } from './artifact_lock.ts';

const args = argsOf(() => ({
  dest: path.describe('The directory on the controller: a new or empty one, or a bundle, which is extended.'),
  architectures: listOf(choice(...ARCHITECTURES))
    .refine(names => names.length > 0, 'name at least one architecture')
    .default(['amd64'])
    .describe('The CPU architectures of the hosts.'),
  ...artifactsArgs(),
}));

/** A new file system has lost+found. */
const isEmptyDirectory = (directory: string): boolean => readdirSync(directory).every(name => name === 'lost+found');

const existingLock = (directory: string): Lock => {
  const lock = readLock(bundleLockPath(directory));
  if (lock === undefined && existsSync(directory) && !isEmptyDirectory(directory))
    throw new KplayError('E_FILE', `${directory} is neither empty nor a bundle`, { hint: 'name a new directory' });
  return lock ?? EMPTY_LOCK;
};

const createDirectory = (directory: string): void => {
  try {
    makeDirectory(directory);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot create the bundle: ${(cause as Error).message}`, { hint: 'name another directory', cause });
  }
};

const prepare = async (params: z.output<typeof args>, controller: Controller) => ({
  directory: controllerPath(params.dest),
  bundled: existingLock(controllerPath(params.dest)),
  architectures: [...new Set(params.architectures)],
  wanted: artifactsOf(params),
  sources: await sourcesOf(params.sources, controller),
  lockPath: lockPathOf(params.sources),
  lock: lockOf(params.sources),
});
type Ready = Awaited<ReturnType<typeof prepare>>;

export const artifactBundle = defineApi({
  name: 'artifact_bundle',
  summary: 'Download images and release files into a directory on the controller, from which hosts without internet access are installed.',
  args,

  prepare,
  connect: keepTunnel,

  async observe({ directory, bundled, architectures, wanted, sources, lock }: Ready, { tunnel }) {
    const urls = wanted.files.flatMap(file => ARCHITECTURES.map(architecture => releaseOf(file, architecture).url));
    const names = [...wanted.images.map(({ name }) => name), ...urls];
    checkAgreement({ directory, lock: bundled }, lock, names);
    const known = extendLock(lock, bundled);
    const found = await resolveEntries(unlocked(wanted, known, architectures), architectures, new Downloader(sources, tunnel));
    const entries = selectEntries(extendLock(known, found), names);
    return { entries, items: missingItems(directory, wanted, entries, architectures) };
  },
  analyze: ({ lock, bundled }, { entries, items }) => [
    ...additions(lock, entries),
    ...additions(bundled, entries).map(change => ({ ...change, key: 'bundled digest' })),
    ...items.map(item => ({ path: item.path, key: 'state', before: 'absent', after: 'file' })),
  ],
  async act({ directory, sources, lockPath }, { entries, items }, _changes, { tunnel }) {
    createDirectory(directory);
    // The entries come first, so that a resumed run continues with the same digests.
    addToLock(lockPath, entries);
    addToLock(bundleLockPath(directory), entries);
    const downloader = new Downloader(sources, tunnel);
    for (const [index, item] of items.entries()) {
      tunnel.waiting(`downloading ${item.name} (${index + 1} of ${items.length})`);
      await writeItem(item, downloader);
    }
  },
  result: ({ directory, wanted, architectures }: Ready, { items }) => ({
    dest: directory,
    architectures,
    images: wanted.images.map(({ name }) => name),
    files: wanted.files.map(({ name, version }) => `${name} ${version}`),
    downloaded: items.map(({ name }) => name),
  }),
});
