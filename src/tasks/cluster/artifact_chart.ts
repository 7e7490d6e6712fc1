import { dirname } from 'node:path';
import type * as z from 'zod';
import { existsSync, readFileSync } from '../../model/files/reads.ts';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { writeAtomically } from '../../model/files/replace-file.ts';
import { bundleLockPath, checkAgreement, openBundle } from '../../cluster/artifacts/bundle.ts';
import { type Chart, chartName, chartPath, downloadChart } from '../../cluster/artifacts/chart.ts';
import type { Downloader } from '../../cluster/artifacts/download.ts';
import { addToLock, EMPTY_LOCK, extendLock, type Lock, readLock } from '../../cluster/artifacts/lock.ts';
import { digestOf } from '../../cluster/artifacts/reference.ts';
import { releasesSchema } from '../../cluster/variables/charts.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller } from '../../model/module.ts';
import { argsOf, optional, path } from '../arguments/args.ts';
import { defineApi, keepTunnel } from '../arguments/define.ts';
import { bundleOf, controllerPath, downloaderOf, lockOf, lockPathOf, sourcesArg, sourcesOf } from './artifact-args.ts';
import { additions } from './artifact_lock.ts';

const args = argsOf(() => ({
  releases: releasesSchema().describe('The releases, as in `platform_charts`.'),
  cache: path.default('~/.cache/kplay').describe('The directory on the controller that keeps the archives, also in check mode.'),
  dest: optional(path).describe('A bundle on the controller, to which the archives are added.'),
  sources: sourcesArg(),
}));

interface Archive {
  readonly name: string;
  readonly digest: string;
  /** On the controller. */
  readonly path: string;
}

const isIntact = (file: string, digest: string): boolean => existsSync(file) && digestOf(readFileSync(file)) === digest;

const store = (directory: string, bytes: Buffer): string => {
  const file = chartPath(directory, digestOf(bytes));
  try {
    makeDirectory(dirname(file));
    writeAtomically(file, bytes);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot write ${file}: ${(cause as Error).message}`, {
      hint: 'check the free space and the permissions of the directory',
      cause,
    });
  }
  return file;
};

const fromBundle = (directory: string, lock: Lock, name: string): Archive => {
  const bundle = openBundle(directory);
  checkAgreement(bundle, lock, [name]);
  const digest = bundle.lock.files[name];
  if (digest === undefined || !isIntact(chartPath(directory, digest), digest))
    throw new KplayError('E_STATE', `the bundle ${directory} lacks the chart ${name}, or its copy is damaged`, {
      hint: 'run kplay bundle with this inventory and its lock file, and copy the whole directory',
    });
  return { name, digest, path: chartPath(directory, digest) };
};

const fromSource = async (downloader: Downloader, cache: string, lock: Lock, chart: Chart): Promise<Archive> => {
  const name = chartName(chart);
  const locked = lock.files[name];
  if (locked !== undefined && isIntact(chartPath(cache, locked), locked)) return { name, digest: locked, path: chartPath(cache, locked) };
  const bytes = await downloadChart(downloader, chart, locked);
  return { name, digest: digestOf(bytes), path: store(cache, bytes) };
};

const entriesFor = (archives: readonly Archive[]): Lock => ({
  images: {},
  files: Object.fromEntries(archives.map(({ name, digest }) => [name, digest])),
});

const prepare = async (params: z.output<typeof args>, controller: Controller) => {
  const directory = params.dest === undefined ? undefined : controllerPath(params.dest);
  return {
    releases: params.releases,
    cache: controllerPath(params.cache),
    dest: directory === undefined ? undefined : { directory, lock: readLock(bundleLockPath(directory)) ?? EMPTY_LOCK },
    // The inventory of an offline cluster names a bundle, also while a new one is written from it.
    bundle: directory === undefined ? bundleOf(params.sources) : undefined,
    sources: await sourcesOf(params.sources, controller),
    lockPath: lockPathOf(params.sources),
    lock: lockOf(params.sources),
    controller,
  };
};
type Ready = Awaited<ReturnType<typeof prepare>>;

const notBundled = (directory: string, archives: readonly Archive[]): readonly Archive[] =>
  archives.filter(({ digest }) => !isIntact(chartPath(directory, digest), digest));

export const artifactChart = defineApi({
  name: 'artifact_chart',
  summary:
    'Download Helm charts to the controller through the host, or find them in a bundle, and record their checksums in the lock file. Returns `archives`.',
  args,

  prepare,
  connect: keepTunnel,

  async observe({ releases, cache, dest, bundle, sources, lock, controller }: Ready, { tunnel }): Promise<readonly Archive[]> {
    if (bundle !== undefined) return releases.map(release => fromBundle(bundle, lock, chartName(release)));
    if (dest) checkAgreement(dest, lock, releases.map(chartName));
    const downloader = await downloaderOf(sources, tunnel, controller);
    const known = extendLock(lock, dest?.lock ?? EMPTY_LOCK);
    const archives: Archive[] = [];
    for (const release of releases) archives.push(await fromSource(downloader, cache, extendLock(known, entriesFor(archives)), release));
    return archives;
  },
  analyze: ({ lock, dest }, archives) => [
    ...additions(lock, entriesFor(archives)),
    ...(dest ? additions(dest.lock, entriesFor(archives)).map(change => ({ ...change, key: 'bundled digest' })) : []),
    ...(dest ? notBundled(dest.directory, archives) : []).map(({ name }) => ({
      path: name,
      key: 'state',
      before: 'absent',
      after: 'file',
    })),
  ],
  async act({ dest, lockPath }, archives) {
    addToLock(lockPath, entriesFor(archives));
    if (dest === undefined) return;
    for (const archive of notBundled(dest.directory, archives)) store(dest.directory, readFileSync(archive.path));
    addToLock(bundleLockPath(dest.directory), entriesFor(archives));
  },
  result: (_ready, archives) => ({ archives: archives.map(archive => archive.path) }),
});
