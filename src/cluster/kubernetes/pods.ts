import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Manifest } from './manifest.ts';
import { labelSelector, selects } from './labels.ts';

const pod = z.object({
  metadata: z.object({
    name: z.string(),
    namespace: z.string(),
    uid: z.string(),
    deletionTimestamp: z.string().optional(),
    annotations: z.record(z.string(), z.string()).default({}),
    labels: z.record(z.string(), z.string()).default({}),
    ownerReferences: z.array(z.object({ kind: z.string(), controller: z.boolean().default(false) })).default([]),
  }),
  spec: z.object({ nodeName: z.string().optional(), volumes: z.array(z.looseObject({})).default([]) }),
  status: z
    .object({
      phase: z.string().default('Pending'),
      conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]),
    })
    .prefault({}),
});
export type Pod = z.output<typeof pod>;

const budget = z.object({
  metadata: z.object({ name: z.string(), namespace: z.string() }),
  spec: z.object({ selector: labelSelector.optional(), unhealthyPodEvictionPolicy: z.string().default('IfHealthyBudget') }),
  status: z
    .object({
      disruptionsAllowed: z.int().default(0),
      currentHealthy: z.int().default(0),
      desiredHealthy: z.int().default(0),
      expectedPods: z.int().default(0),
    })
    .prefault({}),
});
type Budget = z.output<typeof budget>;

/** What a drain may do although it is not safe for every pod. */
export interface Consent {
  readonly force: boolean;
  readonly ignoreDaemonSets: boolean;
  readonly deleteEmptyDirData: boolean;
}
export interface Evictable {
  readonly pods: readonly Pod[];
  /** Warnings about pods that are deleted only because an option allows it, and about pods that stay. */
  readonly warnings: readonly string[];
}

export const parsePod = (manifest: Manifest): Pod => pod.parse(manifest);
export const podName = ({ metadata: { namespace, name } }: Pod): string => `${namespace}/${name}`;
const isFinished = ({ status: { phase } }: Pod): boolean => phase === 'Succeeded' || phase === 'Failed';
const controllerOf = ({ metadata: { ownerReferences } }: Pod): string | undefined =>
  ownerReferences.find(({ controller }) => controller)?.kind;

/** With this annotation of the cluster autoscaler, a pod lists the volumes whose content may be lost. */
const SCRATCH = 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes';
const hasLocalData = ({ metadata, spec }: Pod): boolean => {
  const scratch = metadata.annotations[SCRATCH]?.split(',') ?? [];
  return spec.volumes.some(volume => volume['emptyDir'] !== undefined && !scratch.includes(String(volume['name'])));
};

/**
 * Selects the pods to evict by kubectl's rules (https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/): never mirror pods
 * or DaemonSet pods. E_STATE if a pod needs an option that is not set.
 */
export const selectEvictable = (pods: readonly Pod[], { force, ignoreDaemonSets, deleteEmptyDirData }: Consent): Evictable => {
  const own = pods.filter(({ metadata }) => metadata.annotations['kubernetes.io/config.mirror'] === undefined);
  const ofDaemonSets = own.filter(each => controllerOf(each) === 'DaemonSet');
  const leaving = own.filter(each => controllerOf(each) !== 'DaemonSet');
  const unmanaged = leaving.filter(each => controllerOf(each) === undefined && !isFinished(each));
  const local = leaving.filter(each => !isFinished(each) && hasLocalData(each));
  const violations = [
    unsafeEvictionMessage(unmanaged, force, 'Pods without a controller', 'force'),
    unsafeEvictionMessage(local, deleteEmptyDirData, 'Pods with local storage (emptyDir)', 'delete_emptydir_data'),
    ...(ignoreDaemonSets ? [] : [unsafeEvictionMessage(ofDaemonSets, false, 'DaemonSet-managed Pods', 'ignore_daemonsets')]),
  ];
  const errors = violations.flatMap(({ error }) => error ?? []);
  if (errors.length > 0) throw new KplayError('E_STATE', `Pod deletion errors: ${errors.join(' ')}`, { hint: 'nothing was changed' });
  const ignored = ofDaemonSets.length === 0 ? [] : [`Ignoring DaemonSet-managed Pods: ${names(ofDaemonSets)}.`];
  return { pods: leaving, warnings: [...violations.flatMap(({ warning }) => warning ?? []), ...ignored] };
};

const names = (pods: readonly Pod[]): string => pods.map(podName).join(',');
const unsafeEvictionMessage = (
  pods: readonly Pod[],
  isAllowed: boolean,
  what: string,
  option: string,
): { error?: string; warning?: string } => {
  if (pods.length === 0) return {};
  if (isAllowed) return { warning: `Deleting ${what}: ${names(pods)}.` };
  return { error: `cannot delete ${what} (use option ${option} set to yes): ${names(pods)}.` };
};

const blockedEvictions = (pods: readonly Pod[], budgets: readonly Manifest[]): readonly { readonly pod: Pod; readonly one: Budget }[] => {
  const spent = budgets.map(each => budget.parse(each)).filter(({ status }) => status.disruptionsAllowed === 0);
  return pods.flatMap(each => spent.filter(one => blocksEviction(one, each)).map(one => ({ pod: each, one })));
};

/** The budgets that block these pods until their other pods are ready. None if one of them would block even then. */
export const recoveringBudgets = (pods: readonly Pod[], budgets: readonly Manifest[]): readonly string[] => {
  const blocking = [...new Set(blockedEvictions(pods, budgets).map(({ one }) => one))];
  const canRecover = blocking.every(({ status }) => status.expectedPods > status.desiredHealthy);
  return canRecover ? blocking.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`) : [];
};

/** E_STATE if a disruption budget does not allow the eviction of one of the pods. */
export const requireBudget = (node: string, pods: readonly Pod[], budgets: readonly Manifest[]): void => {
  const blocked = blockedEvictions(pods, budgets);
  if (blocked.length === 0) return;
  const violations = blocked.map(({ pod: each, one: { metadata } }) => `${metadata.namespace}/${metadata.name} protects ${podName(each)}`);
  throw new KplayError('E_STATE', `Node ${node} cannot be drained: PodDisruptionBudget ${violations.join(', ')}`, {
    hint: 'nothing was changed; wait until the budget allows a disruption (kubectl get pdb -A), or start more replicas',
  });
};

/** As the eviction API decides (https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy). */
const blocksEviction = ({ metadata, spec, status }: Budget, each: Pod): boolean => {
  const { namespace, labels, deletionTimestamp } = each.metadata;
  if (namespace !== metadata.namespace || spec.selector === undefined || !selects(spec.selector, labels)) return false;
  if (isFinished(each) || each.status.phase === 'Pending' || deletionTimestamp !== undefined) return false;
  const isHealthy = each.status.conditions.some(({ type, status: state }) => type === 'Ready' && state === 'True');
  if (isHealthy) return true;
  const isEnough = status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0;
  return !(spec.unhealthyPodEvictionPolicy === 'AlwaysAllow' || isEnough);
};

/** A disruption budget, and the Node of each of its pods that a drain would evict. */
export interface BudgetUse {
  readonly allowed: number;
  readonly nodes: readonly string[];
}

export const budgetUses = (pods: readonly Pod[], budgets: readonly Manifest[]): readonly BudgetUse[] => {
  const evictable = Map.groupBy(
    pods.filter(each => controllerOf(each) !== 'DaemonSet'),
    ({ metadata }) => metadata.namespace,
  );
  return budgets
    .map(each => budget.parse(each))
    .map(one => ({
      allowed: one.status.disruptionsAllowed,
      nodes: (evictable.get(one.metadata.namespace) ?? [])
        .filter(each => blocksEviction(one, each))
        .flatMap(({ spec }) => spec.nodeName ?? []),
    }));
};
