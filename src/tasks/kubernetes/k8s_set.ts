import type * as z from 'zod';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { isReady } from '../../cluster/kubernetes/ready.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import { any, argsOf, bool, choice, int, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, environment, patienceOf } from './arguments.ts';
import { type Definition, definitionsOf } from './definitions.ts';
import { apply, changeOf, diffApply, diffRemoval, type ObjectDiff, provides, resolveRef } from './objects.ts';
import { asMemberOf, readRecord, recordText, setOf, writeRecord } from './set-record.ts';
import { untilGone, untilReady } from './waiting.ts';

const NAME = /^(?=.{1,63}$)[a-z0-9]+((-+|\.)[a-z0-9]+)*$/;

const args = argsOf(() => ({
  name: str.describe('The name of the set, unique in the cluster. Its objects carry it in the label `kplay.dev/set`.'),
  state: choice('present', 'absent')
    .default('present')
    .describe('`present` applies these objects and prunes the rest of the set; `absent` deletes the set.'),
  definition: optional(any).describe('The objects: a mapping, a list of them, or YAML of one or more documents.'),
  template: optional(any).describe('A manifest template on the controller: its path, a mapping with `path`, or a list of those.'),
  namespace: optional(str).describe('The namespace, for definitions that omit it.'),
  wait: bool.default(true).describe('Wait for the objects to be ready before pruning, and for pruned objects to be deleted.'),
  wait_sleep: int.default(1).describe('Seconds between checks.'),
  wait_timeout: int.default(300).describe('The timeout for each object, in seconds.'),
  ...accessArgs,
})).superRefine(({ name, state, definition, template }, context) => {
  if (!NAME.test(name)) context.addIssue(`name: up to 63 lower-case letters and digits, with - or . between them, not ${name}`);
  if (state === 'present' && (definition === undefined) === (template === undefined))
    context.addIssue('exactly one of the following is required: definition, template');
});
type Args = z.output<typeof args>;
interface Prepared {
  readonly params: Args;
  readonly definitions: readonly Definition[];
}
interface Member extends Definition {
  readonly diff: ObjectDiff;
}
interface Seen {
  readonly recorded: readonly Definition[];
  readonly wanted: readonly Member[];
  /** Objects to prune: no longer in the set, but still in the cluster. */
  readonly leaving: readonly Member[];
  readonly kept: readonly Member[];
}

const OURS = { fieldManager: 'kplay', force: true };
/** Deleting these kinds destroys data or other objects, so they are never pruned, only deleted with the whole set. */
const HOLDERS = new Set(['Namespace', 'PersistentVolumeClaim', 'PersistentVolume', 'CustomResourceDefinition']);

const uidOf = ({ before }: ObjectDiff): string | undefined => before && String((before['metadata'] as Manifest)['uid']);

/** The server cannot validate an object against a CustomResourceDefinition that is not applied yet. */
const diffOf = async (api: Kubernetes, definition: Definition, earlier: readonly Member[]): Promise<ObjectDiff> =>
  earlier.some(other => other.kind === 'CustomResourceDefinition' && other.diff.differs && provides(other, definition))
    ? { ...(await diffRemoval(api, definition)), after: definition.manifest, differs: true }
    : diffApply(api, definition, earlier, OURS);

const wantedOf = async ({ params, definitions }: Prepared, api: Kubernetes): Promise<readonly Member[]> => {
  const wanted: Member[] = [];
  for (const definition of definitions) {
    const diff = await diffOf(api, definition, wanted);
    const owner = setOf(diff.before) ?? params.name;
    if (owner !== params.name)
      throw new KplayError('E_STATE', `${diff.title} belongs to the set ${owner}`, {
        hint: 'rename the object, or remove it from one of the two sets',
      });
    wanted.push({ ...definition, diff });
  }
  return wanted;
};

/** Compares by uid, because an object is served under several API versions. An object without the set's label is left alone. */
const unwantedOf = async (
  api: Kubernetes,
  set: string,
  recorded: readonly Definition[],
  wanted: readonly Member[],
): Promise<readonly Member[]> => {
  const lines = new Set(wanted.map(member => recordText([member])));
  const uids = new Set(wanted.map(({ diff }) => uidOf(diff)));
  const unwanted: Member[] = [];
  for (const definition of recorded.filter(member => !lines.has(recordText([member])))) {
    const diff = await diffRemoval(api, definition);
    if (setOf(diff.before) === set && !uids.has(uidOf(diff))) unwanted.push({ ...definition, diff });
  }
  return unwanted;
};

const changesOf = ({ params }: Prepared, { recorded, wanted, leaving, kept }: Seen): readonly Change[] => {
  const changes = [...wanted.filter(({ diff }) => diff.differs), ...leaving].map(member => changeOf(member.diff, member));
  const [before, after] = [recordText(recorded), recordText([...kept, ...wanted])];
  return changes.length > 0 || before === after ? changes : [{ path: `set ${params.name}`, key: 'content', before, after }];
};

/** For five seconds after a CustomResourceDefinition changes, watchers receive objects without the new fields, and cache them. */
const OLD_WATCHES_MS = 6000;

const applyAll = async (wanted: readonly Member[], api: Kubernetes): Promise<void> => {
  for (const [index, member] of wanted.entries()) {
    if (!member.diff.differs) continue;
    await apply(api, member, wanted.slice(0, index), OURS);
    const isRedefined = member.kind === 'CustomResourceDefinition' && member.diff.before !== undefined;
    if (isRedefined && wanted.some(other => provides(member, other))) await api.tunnel.clock.wait(OLD_WATCHES_MS, api.tunnel.signal);
  }
};

const untilAllReady = async (params: Args, wanted: readonly Member[], api: Kubernetes): Promise<void> => {
  // A changed object is ready immediately only if its kind needs no status to be ready.
  const pending = wanted.filter(({ diff, kind }) => !isReady((diff.differs ? undefined : diff.before) ?? { kind }));
  if (params.wait) for (const member of pending) await untilReady(api, member, patienceOf(params));
};

/** Deletes in reverse order, each object after its pods, which may need earlier objects to shut down cleanly. */
const removeAll = async (params: Args, leaving: readonly Member[], api: Kubernetes): Promise<void> => {
  for (const member of leaving.toReversed()) {
    const propagationPolicy =
      (member.diff.before?.['spec'] as Manifest | undefined)?.['template'] === undefined ? 'Background' : 'Foreground';
    await api.remove(await resolveRef(api, member), { propagationPolicy, preconditions: { uid: uidOf(member.diff) ?? null } });
    if (params.wait && propagationPolicy === 'Foreground') await untilGone(api, member, patienceOf(params));
  }
  if (params.wait) for (const member of leaving) await untilGone(api, member, patienceOf(params));
};

/** Apply with pruning: objects that are no longer in the set are deleted. */
export const k8sSet = defineApi({
  name: 'k8s_set',
  summary: 'Apply a named set of Kubernetes objects, and prune the objects that are no longer in it.',
  args,
  environment,

  async prepare(params: Args, controller): Promise<Prepared> {
    if (params.state === 'absent') return { params, definitions: [] };
    const { definition, template, namespace } = params;
    const definitions = await definitionsOf({ definition, template, namespace, api_version: 'v1' }, controller);
    if (definitions.length === 0)
      throw new KplayError('E_ARGS', `the set ${params.name} would have no objects`, {
        hint: 'to delete the whole set, use state: absent',
      });
    return { params, definitions: definitions.map(one => asMemberOf(params.name, one)) };
  },
  connect: ({ params }, tunnel) => Kubernetes.connect(tunnel, params),

  async observe(ready, api, mode): Promise<Seen> {
    const { name, state } = ready.params;
    const recorded = await readRecord(api, name);
    const wanted = await wantedOf(ready, api);
    const unwanted = await unwantedOf(api, name, recorded, wanted);
    const { kept = [], leaving = [] } = Object.groupBy(unwanted, ({ kind }) =>
      state === 'present' && HOLDERS.has(kind) ? 'kept' : 'leaving',
    );
    const seen = { recorded, wanted, leaving, kept };
    if (!mode.check && changesOf(ready, seen).length === 0) await untilAllReady(ready.params, wanted, api);
    return seen;
  },

  analyze: changesOf,

  async act({ params }, { wanted, leaving, kept }, _changes, api): Promise<void> {
    // Record each object before creating it, so that the next run can prune what a killed run left.
    await writeRecord(api, params.name, [...kept, ...wanted, ...leaving]);
    await applyAll(wanted, api);
    await untilAllReady(params, wanted, api);
    await removeAll(params, leaving, api);
    await writeRecord(api, params.name, [...kept, ...wanted]);
  },

  result: (_ready, { wanted, leaving, kept }) => ({
    applied: wanted.filter(({ diff }) => diff.differs).map(({ diff }) => diff.title),
    deleted: leaving.map(({ diff }) => diff.title),
    kept: kept.map(({ diff }) => diff.title),
  }),
});
