import * as z from 'zod';
import { updateObject, getExisting } from '../../cluster/kubernetes/update.ts';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { nodeRef } from '../../cluster/kubernetes/drain.ts';
import { argsOf, bool, choice, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, collections, environment } from './arguments.ts';

const taint = z.strictObject({
  key: str,
  value: optional(str),
  effect: optional(choice('NoSchedule', 'NoExecute', 'PreferNoSchedule')),
});
type Taint = z.output<typeof taint>;

const args = argsOf(() => ({
  name: str.describe('The name of the Node.'),
  taints: z.array(taint).describe('Taints: `key`, `value`, `effect`. To remove one, its key is enough.'),
  state: choice('present', 'absent').default('present').describe('Whether to add or remove the taints.'),
  replace: bool.default(false).describe('Remove all other taints from the Node.'),
  ...accessArgs,
})).superRefine(({ state, taints }, context) => {
  if (state === 'present' && taints.some(({ effect }) => effect === undefined)) context.addIssue('a taint needs an effect');
});
type Args = z.output<typeof args>;

const node = z.object({ spec: z.object({ taints: z.array(taint.loose()).default([]) }).prefault({}) });
const taintsOf = (object: Manifest): readonly Taint[] => node.parse(object).spec.taints;

const isAlike = (one: Taint, other: Taint): boolean =>
  one.key === other.key && (one.effect === undefined || other.effect === undefined || one.effect === other.effect);
const isSame = (one: Taint, other: Taint): boolean => isAlike(one, other) && (one.value ?? '') === (other.value ?? '');

/** The Node's new taints, in their existing order; undefined if nothing changes. */
const wanted = ({ state, taints, replace }: Args, present: readonly Taint[]): readonly Taint[] | undefined => {
  const others = present.filter(each => !taints.some(one => isAlike(one, each)));
  if (state === 'absent') return others.length === present.length ? undefined : others;
  const isThere = taints.every(one => present.some(each => isSame(one, each)));
  if (isThere && (!replace || others.length === 0)) return undefined;
  return [...(replace ? [] : others), ...taints];
};
const taintText = ({ key, value, effect }: Taint): string => `${key}${value === undefined ? '' : `=${value}`}:${effect ?? ''}`;

export const k8sTaint = defineApi({
  name: 'k8s_taint',
  collections,
  summary: 'Add or remove taints on a Node.',
  args,
  environment,
  prepare: (params: Args) => params,
  connect: (params, tunnel) => Kubernetes.connect(tunnel, params),
  observe: ({ name }, api) => getExisting(api, nodeRef(name)),
  analyze(params, object) {
    const [before, after] = [taintsOf(object), wanted(params, taintsOf(object))];
    return after === undefined
      ? []
      : [{ path: `Node ${params.name}`, key: 'taints', before: before.map(taintText), after: after.map(taintText) }];
  },
  act: (params, _seen, _changes, api) =>
    updateObject(api, nodeRef(params.name), live => {
      const taints = wanted(params, taintsOf(live));
      return (
        taints && {
          spec: { taints: taints.map(({ key, value, effect }) => ({ key, ...(value !== undefined && { value }), effect: effect ?? '' })) },
        }
      );
    }),
  result: (_given, object, _changes, done) => ({ result: done ?? object }),
});
