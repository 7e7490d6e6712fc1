import * as z from 'zod';
import { updateObject, getExisting } from '../../cluster/kubernetes/update.ts';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import { cordonChanges, cordonPatch, restorePatch } from '../../cluster/kubernetes/cordon.ts';
import { type Drain, drain, drainChanges, type Drained, nodeRef, preflight, observeNode } from '../../cluster/kubernetes/drain.ts';
import { podName } from '../../cluster/kubernetes/pods.ts';
import { argsOf, bool, choice, int, list, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { cordonMessage, uncordonMessage } from './k8s_cordon.ts';
import { accessArgs, collections, environment, ownerArg } from './arguments.ts';

const options = z.strictObject({
  force: bool.default(false).describe('Also evict pods that have no controller to recreate them.'),
  delete_emptydir_data: bool.default(false).describe('Also evict pods with emptyDir volumes, whose data is lost.'),
  ignore_daemonsets: bool.default(true).describe('Leave DaemonSet pods running. If false, they fail the drain.'),
  terminate_grace_period: optional(int).describe("The grace period in seconds. Default: each pod's own."),
  wait_timeout: int.default(300).describe('Seconds to wait for disruption budgets, and then for all pods to terminate; 0 is no limit.'),
  wait_sleep: int.default(1).describe('Seconds between checks. A pod is also checked whenever it changes.'),
});
const args = argsOf(() => ({
  name: str.describe('The name of the Node.'),
  state: choice('drain', 'cordon', 'uncordon').default('drain').describe('`cordon` and `uncordon` are k8s_cordon and k8s_uncordon.'),
  pod_selectors: list.default([]).describe('Label selectors: evict only the pods that match.'),
  delete_options: options.prefault({}).describe(
    `Mapping: ${Object.entries(options.shape)
      .map(([name, type]) => `\`${name}\`: ${type.description}`)
      .join(' ')}`,
  ),
  owner: ownerArg,
  ...accessArgs,
}));
type Args = z.output<typeof args>;

const drainOf = ({ name, owner, pod_selectors, delete_options: params }: Args): Drain => ({
  node: name,
  owner,
  podSelectors: pod_selectors,
  consent: { force: params.force, ignoreDaemonSets: params.ignore_daemonsets, deleteEmptyDirData: params.delete_emptydir_data },
  eviction: {
    gracePeriodSeconds: params.terminate_grace_period,
    timeoutMs: params.wait_timeout === 0 ? Number.POSITIVE_INFINITY : params.wait_timeout * 1000,
    pauseMs: params.wait_sleep * 1000,
  },
});

/**
 * The drain starts only if it can be expected to complete: the API responds, no pod needs an option that is not set, and no disruption
 * budget is exhausted. A failed drain restores the Node's previous state.
 */
export const k8sDrain = defineApi({
  name: 'k8s_drain',
  collections,
  summary: 'Cordon a Node and evict its pods. k8s_uncordon restores its previous state.',
  args,
  environment,
  aliases: { label_selectors: 'pod_selectors' },
  prepare: (params: Args) => ({ params, task: drainOf(params) }),
  connect: ({ params }, tunnel) => Kubernetes.connect(tunnel, params),
  observe: async ({ params, task }, api) =>
    params.state === 'drain' ? observeNode(api, task) : { node: await getExisting(api, nodeRef(task.node)), pods: [], budgets: [] },
  analyze: ({ params, task }, seen) =>
    params.state === 'uncordon' ? cordonChanges(task.node, seen.node, restorePatch(seen.node)) : drainChanges(task, seen),

  async act({ params, task }, _seen, _changes, api): Promise<Drained> {
    const ref = nodeRef(task.node);
    if (params.state === 'drain') return drain(api, task);
    await updateObject(api, ref, node => (params.state === 'cordon' ? cordonPatch(node, task.owner, api.tunnel.run) : restorePatch(node)));
    return { pods: [], warnings: [] };
  },

  result({ params, task }, seen, changes, done) {
    if (params.state === 'uncordon') return { result: uncordonMessage(task.node, seen.node) };
    const planned = preflight(task, seen);
    const { pods, warnings } = done ?? { pods: planned.pods.map(podName), warnings: planned.warnings };
    const cordon = cordonMessage(task.node, changes);
    const message = pods.length === 0 ? cordon : `${cordon} ${pods.length} Pod(s) deleted from node.`;
    return { result: message, pods, ...(warnings.length > 0 && { warnings }) };
  },
});
