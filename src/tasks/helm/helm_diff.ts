import type * as z from 'zod';
import { digestOf } from '../../cluster/artifacts/reference.ts';
import { helmError, type Rendered, rendered } from '../../cluster/charts/helm.ts';
import { checkManaged, commandFor, historyOf, mayShowObjects, releaseChanges, unlisted } from '../../cluster/charts/plan.ts';
import {
  contentOf,
  failedPatch,
  HELM_SECRETS,
  type History,
  isUnfinished,
  type Revision,
  revisionsIn,
} from '../../cluster/charts/revisions.ts';
import { Kubernetes, type Resource } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { pollUntil } from '../../cluster/kubernetes/poll.ts';
import { type Release, type ReleaseName, releasesSchema, titleOf } from '../../cluster/variables/charts.ts';
import type { Changes, Controller, Mode } from '../../model/module.ts';
import { argsOf, list } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { helmArgs, readArchive } from './helm-args.ts';
import { driftChanges, objectChanges, objectsIn } from './object-changes.ts';

const args = argsOf(() => ({
  releases: releasesSchema().describe('All releases that kplay manages, as in `platform_charts`.'),
  archives: list.describe("The path of each release's chart on the controller, from `artifact_chart`."),
  ...helmArgs(),
})).refine(({ releases, archives }) => releases.length === archives.length, 'releases and archives must have the same length');

interface Ready {
  readonly params: z.output<typeof args>;
  readonly archives: readonly Buffer[];
  readonly controller: Controller;
}
interface Step extends ReleaseName {
  readonly command: 'install' | 'upgrade';
  readonly index: number;
  readonly changes: Changes;
}
interface Seen {
  readonly leaving: readonly Revision[];
  readonly interrupted: readonly Revision[];
  readonly steps: readonly Step[];
}

const SECRETS: Resource = { apiVersion: 'v1', kind: 'Secret', plural: 'secrets', namespaced: true };
const PAUSE_MS = 2000;

const readHistory = async (api: Kubernetes, { name, namespace }: ReleaseName): Promise<History> =>
  revisionsIn(await api.list(SECRETS, { ...HELM_SECRETS, namespace, labelSelectors: [...HELM_SECRETS.labelSelectors, `name=${name}`] }));

/** Nothing records whether the Helm that began a revision still runs, so it gets the rest of its timeout. */
const settled = async (api: Kubernetes, history: History, seconds: number): Promise<History> => {
  const [latest] = history;
  if (latest === undefined || !isUnfinished(latest)) return history;
  const ageMs = Math.max(0, api.tunnel.clock.now().getTime() - latest.modifiedAt.getTime());
  const timeoutMs = seconds * 1000 - ageMs;
  if (timeoutMs <= 0) return history;
  api.tunnel.waiting(`the release ${titleOf(latest)} is ${latest.status}; it counts as interrupted in ${Math.ceil(timeoutMs / 1000)} s`);
  await pollUntil(api, { timeoutMs, pauseMs: PAUSE_MS }, async limited => {
    const [now] = await readHistory(limited, latest);
    return now !== undefined && isUnfinished(now) ? undefined : true;
  });
  return readHistory(api, latest);
};

/** A chart that needs the CRDs of an earlier release cannot be rendered before that is installed, so a failure is only reported. */
const preview = async (
  { params, controller }: Ready,
  api: Kubernetes,
  release: Release,
  archive: Buffer,
  history: History,
): Promise<Changes> => {
  const result = await api.tunnel.observe<Rendered>(rendered(params, commandFor(history), release, archive));
  if ('stderr' in result) {
    const after = `unknown: ${helmError(result.stderr, release.secret_values)}`;
    return [{ path: `release ${titleOf(release)}`, key: 'objects', before: null, after }];
  }
  const deployed = history.find(({ status }) => status === 'deployed');
  const old = await objectsIn(deployed ? contentOf(deployed).manifest : '', release, controller);
  return objectChanges(old, await objectsIn(result.manifest, release, controller), mayShowObjects(release, history));
};

const changesFor = async (ready: Ready, api: Kubernetes, index: number, history: History, mode: Mode): Promise<Changes> => {
  const [release, archive] = [ready.params.releases[index]!, ready.archives[index]!];
  const changes = releaseChanges(release, digestOf(archive), history);
  if (changes.length > 0) return mode.diff ? [...changes, ...(await preview(ready, api, release, archive, history))] : changes;
  return release.repair_drift
    ? driftChanges(api, release, await objectsIn(contentOf(history[0]!).manifest, release, ready.controller))
    : [];
};

export const helmDiff = defineApi({
  name: 'helm_diff',
  summary:
    'Compare Helm releases with the cluster, and mark interrupted revisions as failed. Returns `uninstall` and `apply`, the work for `helm_uninstall` and `helm_apply`.',
  args,

  prepare: (params, controller): Ready => ({ params, archives: params.archives.map(readArchive), controller }),
  connect: ({ params }, tunnel) => Kubernetes.connect(tunnel, params),

  async observe(ready, api, mode): Promise<Seen> {
    const { releases, timeout } = ready.params;
    const revisions = revisionsIn(await api.list(SECRETS, HELM_SECRETS));
    for (const release of releases) checkManaged(historyOf(revisions, release));
    const interrupted: Revision[] = [];
    const steps: Step[] = [];
    for (const [index, release] of releases.entries()) {
      const history = await settled(api, historyOf(revisions, release), mode.check ? 0 : (release.timeout ?? timeout));
      interrupted.push(...history.slice(0, 1).filter(isUnfinished));
      const changes = await changesFor(ready, api, index, history, mode);
      if (changes.length > 0)
        steps.push({ name: release.name, namespace: release.namespace, command: commandFor(history), index, changes });
    }
    return { leaving: unlisted(revisions, releases), interrupted, steps };
  },
  analyze: (_ready, { leaving, steps }) => [
    ...leaving.map(revision => ({ path: `release ${titleOf(revision)}`, key: 'status', before: revision.status, after: 'uninstalled' })),
    ...steps.flatMap(({ changes }) => changes),
  ],
  async act(_ready, { interrupted }, _changes, api) {
    for (const revision of interrupted) {
      const name = String((revision.secret['metadata'] as Manifest)['name']);
      await api.patch({ resource: SECRETS, namespace: revision.namespace, name }, failedPatch(revision), 'kplay');
    }
  },
  result: (_ready, { leaving, steps }) => ({
    uninstall: leaving.map(({ name, namespace }) => ({ name, namespace })),
    apply: steps.map(({ name, namespace, command, index }) => ({ name, namespace, command, index })),
  }),
});
