import type * as z from 'zod';
import { updateObject, getExisting } from '../../cluster/kubernetes/update.ts';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { cordonChanges, cordonPatch, isCordonRecorded, restorePatch } from '../../cluster/kubernetes/cordon.ts';
import { nodeRef } from '../../cluster/kubernetes/drain.ts';
import type { Changes } from '../../model/module.ts';
import { argsOf, bool, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, environment, ownerArg } from './arguments.ts';

const cordonArgs = argsOf(() => ({ name: str.describe('The name of the Node.'), owner: ownerArg, ...accessArgs }));
const uncordonArgs = argsOf(() => ({
  name: str.describe('The name of the Node.'),
  force: bool.default(false).describe('Make the Node schedulable even if kplay did not cordon it.'),
  ...accessArgs,
}));
type Cordon = z.output<typeof cordonArgs>;
type Uncordon = z.output<typeof uncordonArgs>;

export const cordonMessage = (name: string, changes: Changes): string =>
  `node ${name} ${changes.length > 0 ? '' : 'already '}marked unschedulable.`;

/** The result message for a Node in this state. */
export const uncordonMessage = (name: string, node: Manifest, force = false): string => {
  const { spec } = { ...node, ...restorePatch(node, force) } as { readonly spec?: Manifest };
  return spec?.['unschedulable'] === true
    ? `node ${name} stays unschedulable: it was not cordoned by kplay.`
    : `node ${name} marked schedulable.`;
};

export const k8sCordon = defineApi({
  name: 'k8s_cordon',
  summary: 'Cordon a Node, and record the owner of the cordon and the previous state in annotations.',
  args: cordonArgs,
  environment,
  prepare: (params: Cordon) => params,
  connect: (params, tunnel) => Kubernetes.connect(tunnel, params),
  observe: ({ name }, api) => getExisting(api, nodeRef(name)),
  analyze: ({ name, owner }, node) => (isCordonRecorded(node) ? [] : cordonChanges(name, node, cordonPatch(node, owner, ''))),
  act: ({ name, owner }, _seen, _changes, api) => updateObject(api, nodeRef(name), node => cordonPatch(node, owner, api.tunnel.run)),
  result: ({ name }, _seen, changes) => ({ result: cordonMessage(name, changes) }),
});

export const k8sUncordon = defineApi({
  name: 'k8s_uncordon',
  summary: 'Restore a Node to its state before kplay cordoned or drained it.',
  args: uncordonArgs,
  environment,
  prepare: (params: Uncordon) => params,
  connect: (params, tunnel) => Kubernetes.connect(tunnel, params),
  observe: ({ name }, api) => getExisting(api, nodeRef(name)),
  analyze: ({ name, force }, node) => cordonChanges(name, node, restorePatch(node, force)),
  act: ({ name, force }, _seen, _changes, api) => updateObject(api, nodeRef(name), node => restorePatch(node, force)),
  result: ({ name, force }, node) => ({ result: uncordonMessage(name, node, force) }),
});
