import type { Changes } from '../../model/module.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { updateObject, getExisting } from './update.ts';
import { DISRUPTION_BUDGETS, type Kubernetes, NODES, PODS, type ObjectRef } from './client.ts';
import type { Manifest } from './manifest.ts';
import { cordonChanges, cordonPatch, isCordonRecorded, restorePatch } from './cordon.ts';
import { BUDGET_RETRY_MS, evictAll, type EvictOptions } from './evict.ts';
import { pollUntil } from './poll.ts';
import { type Consent, type Evictable, selectEvictable, type Pod, podName, parsePod, recoveringBudgets, requireBudget } from './pods.ts';

export interface Drain {
  readonly node: string;
  readonly owner: string;
  /** Only pods with these labels. */
  readonly podSelectors: readonly string[];
  readonly consent: Consent;
  readonly eviction: EvictOptions;
}
interface DrainSeen {
  readonly node: Manifest;
  readonly pods: readonly Pod[];
  readonly budgets: readonly Manifest[];
}
export interface Drained {
  readonly pods: readonly string[];
  readonly warnings: readonly string[];
}

/** How long to try to restore a Node after a failed drain; shorter after an interruption, when the run should end soon. */
const RESTORE_MS = 60_000;
const RESTORE_INTERRUPTED_MS = 10_000;
export const nodeRef = (name: string): ObjectRef => ({ resource: NODES, name });

/**
 * Reads a Node, its pods and the disruption budgets. Fails if the API does not respond: a drain never starts without them. Waits for
 * budgets that lack only ready pods, such as the replacements of those that the previous node's drain evicted.
 */
export const observeNode = async (api: Kubernetes, task: Drain): Promise<DrainSeen> => {
  const { tunnel } = api;
  const end = tunnel.clock.tick() + task.eviction.timeoutMs;
  for (;;) {
    const seen = await readNode(api, task);
    const recovering = recoveringBudgets(selectEvictable(seen.pods, task.consent).pods, seen.budgets);
    const leftMs = end - tunnel.clock.tick();
    if (recovering.length === 0 || leftMs <= 0) return seen;
    tunnel.waiting(`the pods of PodDisruptionBudget ${recovering.join(', ')} are not all ready`);
    await tunnel.clock.wait(Math.min(leftMs, BUDGET_RETRY_MS), tunnel.signal);
  }
};
const readNode = async (api: Kubernetes, { node: name, podSelectors }: Drain): Promise<DrainSeen> => {
  const node = await getExisting(api, nodeRef(name));
  const [pods, budgets] = await Promise.all([podsOn(api, name, podSelectors), api.list(DISRUPTION_BUDGETS)]);
  return { node, pods, budgets };
};
const podsOn = async (api: Kubernetes, node: string, labelSelectors: readonly string[]): Promise<readonly Pod[]> =>
  (await api.list(PODS, { fieldSelectors: [`spec.nodeName=${node}`], labelSelectors })).map(parsePod);

/** Checks the drain before any change. E_STATE if it could not complete. */
export const preflight = ({ node, consent }: Drain, { pods, budgets }: DrainSeen): Evictable => {
  const plan = selectEvictable(pods, consent);
  requireBudget(node, plan.pods, budgets);
  return plan;
};

export const drainChanges = (drain: Drain, seen: DrainSeen): Changes => {
  const { pods } = preflight(drain, seen);
  // A drain that a killed run completed is left alone, so that its annotations still identify that run.
  const isDone = pods.length === 0 && isCordonRecorded(seen.node);
  return [
    ...cordonChanges(drain.node, seen.node, isDone ? undefined : cordonPatch(seen.node, drain.owner, '')),
    ...pods.map(pod => ({ path: `Pod ${podName(pod)}`, key: 'state', before: 'present', after: 'evicted' })),
  ];
};

/** Cordons the Node, then evicts the pods that are on it by then. On failure, restores the Node's previous state. */
export const drain = async (api: Kubernetes, task: Drain): Promise<Drained> => {
  const ref = nodeRef(task.node);
  await updateObject(api, ref, node => cordonPatch(node, task.owner, api.tunnel.run));
  try {
    const { pods, warnings } = selectEvictable(await podsOn(api, task.node, task.podSelectors), task.consent);
    await evictAll(api, task.node, pods, task.eviction);
    return { pods: pods.map(podName), warnings };
  } catch (error) {
    throw await restoreNode(api, ref, error);
  }
};

/** Restores the Node, and returns the error to throw, which reports whether the restore succeeded. */
const restoreNode = async (api: Kubernetes, ref: ObjectRef, error: unknown): Promise<unknown> => {
  const node = `Node ${ref.name}`;
  const timeoutMs = api.tunnel.signal.aborted ? RESTORE_INTERRUPTED_MS : RESTORE_MS;
  try {
    const unaborted = api.withLimits({ signal: AbortSignal.timeout(timeoutMs) });
    await pollUntil(unaborted, { timeoutMs, pauseMs: 1_000 }, limited => updateObject(limited, ref, live => restorePatch(live)));
    return withState(error, `${node} was restored to its previous state`);
  } catch (failure) {
    const why = failure instanceof Error ? failure.message : String(failure);
    return withState(error, `${node} stays cordoned because it could not be restored (${why}): drain it again, or use k8s_uncordon`);
  }
};
const withState = (error: unknown, state: string): unknown =>
  error instanceof KplayError ? extendError(error, { message: `${error.message}; ${state}` }) : error;
