import { KplayError } from '../../model/errors.ts';
import { ApiError, DISRUPTION_BUDGET } from './api-error.ts';
import { type Kubernetes, PODS } from './client.ts';
import { type Pod, podName } from './pods.ts';
import { pollUntil } from './poll.ts';
import { Wakeups } from './wakeups.ts';

export interface EvictOptions {
  /** Overrides each pod's own grace period. */
  readonly gracePeriodSeconds?: number | undefined;
  /** For all pods together. */
  readonly timeoutMs: number;
  /** The longest interval between checks whether a pod is gone. */
  readonly pauseMs: number;
}

/** How long kubectl waits before it retries an eviction that a disruption budget has refused. */
export const BUDGET_RETRY_MS = 5_000;
/** The cause with which a terminating namespace rejects new objects, including evictions. */
const NAMESPACE_ENDS = 'NamespaceTerminating';

/** Evicts pods of a node concurrently and waits until they are gone. The first failure cancels the other waits, and is thrown. */
export const evictAll = async (api: Kubernetes, node: string, pods: readonly Pod[], options: EvictOptions): Promise<void> => {
  const stop = new AbortController();
  const end = api.tunnel.clock.tick() + options.timeoutMs;
  const stoppable = api.withLimits({ signal: AbortSignal.any([api.tunnel.signal, stop.signal]), end });
  using wakeups = new Wakeups(stoppable, PODS, { fieldSelectors: [`spec.nodeName=${node}`] });
  let left = pods.length;
  const done = await Promise.allSettled(
    pods.map(async pod => {
      try {
        await evict(stoppable, pod, options, { end, pause: wakeups.pauseFor(pod.metadata.name) });
        left -= 1;
        api.tunnel.waiting(`${podName(pod)} is gone, ${left} of ${pods.length} left`);
      } catch (error) {
        stop.abort(error);
        throw error;
      }
    }),
  );
  if (done.some(({ status }) => status === 'rejected')) throw stop.signal.reason;
};

interface Wait {
  readonly end: number;
  readonly pause: (durationMs: number) => Promise<void>;
}
const evict = async (
  api: Kubernetes,
  pod: Pod,
  { gracePeriodSeconds, timeoutMs, pauseMs }: EvictOptions,
  { end, pause }: Wait,
): Promise<void> => {
  const { tunnel } = api;
  const timeoutError = (why: string): KplayError =>
    new KplayError('E_TIMEOUT', `Pod ${podName(pod)} was not gone after ${timeoutMs / 1000} s: ${why}`);
  for (;;) {
    try {
      if (!(await api.evict(pod.metadata, gracePeriodSeconds))) return;
      break;
    } catch (error) {
      if (!(error instanceof ApiError) || tunnel.signal.aborted) throw error;
      // The pods are deleted with their namespace.
      if (error.causes.includes(NAMESPACE_ENDS)) break;
      if (error.status !== 409 && !error.isTemporary) throw error;
      const leftMs = end - tunnel.clock.tick();
      if (leftMs <= 0) throw timeoutError(error.message);
      tunnel.waiting(`${podName(pod)}: ${error.message}`);
      await tunnel.clock.wait(Math.min(leftMs, pauseAfter(error)), tunnel.signal);
    }
    // The eviction may have succeeded although its response was lost, and a new pod with the same name may be blocked forever.
    if (await isGone(api, pod).catch(assumePresent)) return;
  }
  tunnel.waiting(`${podName(pod)} is terminating`);
  const limits = { timeoutMs: end - tunnel.clock.tick(), pauseMs, pause };
  if ((await pollUntil(api, limits, async limited => ((await isGone(limited, pod)) ? true : undefined))) === undefined)
    throw timeoutError('it is still terminating');
};

/** An overloaded server sets the delay. An eviction that a budget blocks is retried at kubectl's interval. */
const pauseAfter = ({ causes, retryAfterMs = BUDGET_RETRY_MS }: ApiError): number =>
  causes.includes(DISRUPTION_BUDGET) ? BUDGET_RETRY_MS : retryAfterMs;

const assumePresent = (error: unknown): false => {
  if (error instanceof ApiError && error.isTemporary) return false;
  throw error;
};
/** A new pod may have the same name (in a StatefulSet). */
const isGone = async (api: Kubernetes, { metadata: { namespace, name, uid } }: Pod): Promise<boolean> => {
  const found = await api.get({ resource: PODS, name, namespace });
  return found === undefined || (found['metadata'] as { uid?: string }).uid !== uid;
};
