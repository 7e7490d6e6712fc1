import type * as z from 'zod';
import { entriesFromBundle, openBundle } from '../../cluster/artifacts/bundle.ts';
import { lockedDigest } from '../../cluster/artifacts/lock.ts';
import { type Installed, stillNeeded } from '../../cluster/artifacts/needs.ts';
import { architectureOf, installed, machine } from '../../cluster/artifacts/probes.ts';
import { Repository } from '../../cluster/artifacts/registry.ts';
import { publishedChecksum, releaseOf, unlocked } from '../../cluster/artifacts/resolve.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller, Fields } from '../../model/module.ts';
import { argsOf } from '../arguments/args.ts';
import { defineApi, keepTunnel } from '../arguments/define.ts';
import { artifactsArgs, artifactsOf, binDirectoryArg, bundleOf, directoryArg, downloaderOf, lockOf, sourcesOf } from './artifact-args.ts';

const args = argsOf(() => ({ ...artifactsArgs(), directory: directoryArg(), bin_dir: binDirectoryArg() }));

/** Errors of the inventory and of sources. A lost connection or an interrupt is no finding. */
const asProblems = (error: unknown): readonly Fields[] => {
  if (!(error instanceof KplayError) || !['E_ARGS', 'E_FILE', 'E_VAULT', 'E_STATE'].includes(error.code)) throw error;
  return [{ problem: error.message, remedy: error.hint ?? 'correct the inventory' }];
};

const onePer = <T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] =>
  [...Map.groupBy(items, keyOf).values()].flatMap(group => group.slice(0, 1));

const findProblems = async (params: z.output<typeof args>, controller: Controller, tunnel: ApiTunnel): Promise<readonly Fields[]> => {
  const [wanted, lock, bundle] = [artifactsOf(params), lockOf(params.sources), bundleOf(params.sources)];
  const downloader = await downloaderOf(await sourcesOf(params.sources, controller), tunnel, controller);
  const seen = await tunnel.observe<{ machine: string; has: Installed }>({ machine, has: installed(params.bin_dir, params.directory) });
  const architecture = architectureOf(seen.machine);
  if (bundle !== undefined) {
    entriesFromBundle(openBundle(bundle), wanted, lock, architecture);
    return [];
  }
  const needed = [unlocked(wanted, lock, [architecture]), stillNeeded(wanted, seen.has)];
  const images = needed.flatMap(some => some.images);
  const files = needed.flatMap(some => some.files).map(file => releaseOf(file, architecture));
  const checks = [
    ...onePer(images, image => image.registry).map(image =>
      new Repository(downloader, image).check(lockedDigest(lock, image) ?? image.version),
    ),
    ...onePer(files, file => new URL(file.url).host).map(file => publishedChecksum(downloader, file, true)),
  ];
  const problems = (await Promise.all(checks.map(check => check.then(() => [], asProblems)))).flat();
  // A mirror that is down is one problem, however many sources it stands for.
  return onePer(problems, ({ problem }) => String(problem).replace(/(https?:\/\/[^/\s]+)\S*(?=: | through )/, '$1'));
};

export const artifactCheck = defineApi({
  name: 'artifact_check',
  summary: 'Check that the host can download the artifacts that it needs, or that the bundle has them. Returns `problems`.',
  args,

  prepare: (params, controller) => ({ params, controller }),
  connect: keepTunnel,
  observe: ({ params, controller }, { tunnel }) => findProblems(params, controller, tunnel).catch(asProblems),
  analyze: () => [],
  act: () => Promise.resolve(),
  result: (_ready, problems) => ({ problems }),
});
