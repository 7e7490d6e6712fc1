import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import * as z from 'zod';
import { type Kubernetes, type ObjectRef, PODS } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { pollUntil } from '../../cluster/kubernetes/poll.ts';
import { unreadyPodsOf } from '../../cluster/kubernetes/unready-pods.ts';
import { KplayError } from '../../model/errors.ts';
import { POD_BOOTSTRAP, PORT, writablePathOf } from './pod-bootstrap.ts';

export interface JobSpec {
  readonly name: string;
  readonly namespace: string;
  readonly image: string;
  readonly shards: number;
  /** The directories that are mounted in the pods. */
  readonly roots: readonly string[];
}

const JOBS = { apiVersion: 'batch/v1', kind: 'Job', plural: 'jobs', namespaced: true } as const;
const START_MS = 300_000;
/** Long enough to inspect a failed pod. */
const TTL_SECONDS = 600;
const REMOVE_MS = 10_000;
const NOBODY = 65_534;

/** The manifest contains no secret and no file. https://kubernetes.io/docs/concepts/workloads/controllers/job/#completion-mode */
const jobOf = ({ name, namespace, image, shards, roots }: JobSpec): Manifest => {
  const labels = { 'app.kubernetes.io/name': 'kplay', 'app.kubernetes.io/instance': name };
  const container = {
    name: 'shard',
    image,
    command: ['node', '-e', POD_BOOTSTRAP],
    volumeMounts: roots.flatMap((root, at) => [
      { name: `files-${at}`, mountPath: writablePathOf(at) },
      // Read-only, because files that a playbook wrote there would be lost with the pod.
      { name: `files-${at}`, mountPath: root, readOnly: true },
    ]),
    securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' };
  const pod = {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    securityContext: { runAsNonRoot: true, runAsUser: NOBODY, runAsGroup: NOBODY, seccompProfile: { type: 'RuntimeDefault' } },
    topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: labels } }],
    containers: [container],
    volumes: roots.map((_, at) => ({ name: `files-${at}`, emptyDir: { medium: 'Memory' } })),
  };
  // A failed pod is never replaced, and must not terminate the others in the middle of a task.
  const indexed = { completionMode: 'Indexed', completions: shards, parallelism: shards, backoffLimitPerIndex: 0 };
  return {
    apiVersion: JOBS.apiVersion,
    kind: JOBS.kind,
    metadata: { name, namespace, labels },
    spec: { ...indexed, ttlSecondsAfterFinished: TTL_SECONDS, template: { metadata: { labels }, spec: pod } },
  };
};

/**
 * Creates a Job and calls `work` with a stream to each pod, by index. The Job is deleted afterward, unless a shard was lost. Throws
 * E_TIMEOUT and API errors.
 */
export const withJob = async <T>(
  api: Kubernetes,
  spec: JobSpec,
  warn: (message: string) => void,
  work: (streams: readonly Duplex[]) => Promise<T>,
): Promise<T> => {
  const ref: ObjectRef = { resource: JOBS, name: spec.name, namespace: spec.namespace };
  const streams = new Map<number, Duplex>();
  let isKept = false;
  const job = await api.apply(ref, jobOf(spec), { fieldManager: 'kplay', force: false, dryRun: false });
  try {
    const all = await pollUntil(api, { timeoutMs: START_MS, pauseMs: 500 }, limited => connect(limited, spec, job, streams));
    if (all === undefined) throw await notStarted(api, spec, job, `within ${START_MS / 1000} s`);
    return await work(all);
  } catch (error) {
    isKept = error instanceof KplayError && error.code === 'E_LINK_LOST';
    throw error;
  } finally {
    for (const stream of streams.values()) stream.destroy();
    if (!isKept) await remove(api, ref).catch((error: Error) => warn(`${error.message}; Kubernetes will delete the Job after it finishes`));
  }
};

/** Also runs after an interruption. It retries, because a connection that was idle during the run may have been dropped. */
const remove = async (api: Kubernetes, ref: ObjectRef): Promise<unknown> =>
  await pollUntil(api.withLimits({ signal: new AbortController().signal }), { timeoutMs: REMOVE_MS, pauseMs: 500 }, async limited => {
    await limited.remove(ref, { propagationPolicy: 'Background' });
    return true;
  });

const podState = z.object({
  metadata: z.object({ name: z.string(), annotations: z.object({ 'batch.kubernetes.io/job-completion-index': z.coerce.number() }) }),
  status: z.object({
    phase: z.string(),
    containerStatuses: z.array(z.object({ state: z.object({ waiting: z.object({ reason: z.string() }).optional() }) })).default([]),
  }),
});
const FATAL_REASONS = /ImagePullBackOff|InvalidImageName|CreateContainer(?:Config)?Error/;

/** Connects to the pods that are running. Returns the streams once every pod has one. */
const connect = async (api: Kubernetes, spec: JobSpec, job: Manifest, streams: Map<number, Duplex>): Promise<Duplex[] | undefined> => {
  const { name, namespace, shards } = spec;
  const pods = await api.list(PODS, { namespace, labelSelectors: [`app.kubernetes.io/instance=${name}`] });
  for (const { metadata, status } of pods.map(pod => podState.parse(pod))) {
    const index = metadata.annotations['batch.kubernetes.io/job-completion-index'];
    if (status.phase === 'Failed' || status.containerStatuses.some(({ state }) => FATAL_REASONS.test(state.waiting?.reason ?? '')))
      throw await notStarted(api, spec, job, `with the image ${spec.image}`);
    if (status.phase !== 'Running' || streams.has(index)) continue;
    const stream = await api.forward({ resource: PODS, name: metadata.name, namespace }, PORT);
    if (await isListening(stream, api.tunnel.signal)) streams.set(index, stream);
    else stream.destroy();
  }
  return streams.size === shards ? Array.from({ length: shards }, (_, index) => streams.get(index)!) : undefined;
};

const GREETING_MS = 30_000;
/** False while Node.js is still starting in the pod. */
const isListening = async (stream: Duplex, signal: AbortSignal): Promise<boolean> => {
  try {
    await once(stream, 'readable', { signal: AbortSignal.any([signal, AbortSignal.timeout(GREETING_MS)]) });
    return stream.read() !== null;
  } catch {
    signal.throwIfAborted();
    return false;
  }
};

const notStarted = async (api: Kubernetes, { name, namespace }: JobSpec, job: Manifest, how: string): Promise<KplayError> =>
  new KplayError('E_TIMEOUT', `the pods of Job ${namespace}/${name} did not start ${how}; no host was changed`, {
    detail: (await unreadyPodsOf(api, job)).join('\n'),
    hint: 'check that the image has `node` 22.18 or later and that all pods can be scheduled at once (kubectl get events)',
  });
