import { entriesFromBundle, openBundle } from '../../cluster/artifacts/bundle.ts';
import { addToLock, EMPTY_LOCK, entriesOf, type Lock } from '../../cluster/artifacts/lock.ts';
import { architectureOf, machine } from '../../cluster/artifacts/probes.ts';
import { isEmpty, resolveEntries, unlocked } from '../../cluster/artifacts/resolve.ts';
import { ARCHITECTURES } from '../../cluster/artifacts/table.ts';
import type { Changes } from '../../model/module.ts';
import { argsOf } from '../arguments/args.ts';
import { defineApi, keepTunnel } from '../arguments/define.ts';
import { artifactsArgs, artifactsOf, bundleOf, downloaderOf, lockOf, lockPathOf, sourcesOf } from './artifact-args.ts';

export const additions = (lock: Lock, found: Lock): Changes => {
  const known = new Map(entriesOf(lock));
  return entriesOf(found).flatMap(([name, digest]) =>
    known.has(name) ? [] : [{ path: name, key: 'digest', before: null, after: digest }],
  );
};

export const artifactLock = defineApi({
  name: 'artifact_lock',
  summary: 'Record the digests of images and the checksums of release files in the lock file, as the host or a bundle resolves them.',
  args: argsOf(artifactsArgs),

  prepare: async (args, controller) => ({
    wanted: artifactsOf(args),
    sources: await sourcesOf(args.sources, controller),
    bundle: bundleOf(args.sources),
    path: lockPathOf(args.sources),
    lock: lockOf(args.sources),
    controller,
  }),
  connect: keepTunnel,

  async observe({ wanted, sources, bundle, lock, controller }, { tunnel }): Promise<Lock> {
    if (bundle === undefined && isEmpty(unlocked(wanted, lock, ARCHITECTURES))) return EMPTY_LOCK;
    const architecture = architectureOf(await tunnel.observe<string>(machine));
    if (bundle !== undefined) return entriesFromBundle(openBundle(bundle), wanted, lock, architecture);
    const downloader = await downloaderOf(sources, tunnel, controller);
    // One host asks for all that have the same sources.
    const route = JSON.stringify([sources.mirror, sources.mirrors, sources.proxy]);
    return resolveEntries(unlocked(wanted, lock, [architecture]), [architecture], downloader, (key, make) =>
      controller.once(`artifact_lock ${route} ${key}`, make),
    );
  },
  analyze: ({ lock }, found) => additions(lock, found),
  act: async ({ path }, found) => addToLock(path, found),
  result: ({ path }) => ({ path }),
});
