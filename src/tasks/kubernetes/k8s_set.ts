import type * as z from 'zod';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { isReady } from '../../cluster/kubernetes/ready.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import { any, argsOf, bool, choice, int, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, patienceOf } from './arguments.ts';
import { type Definition, definitionsOf } from './definitions.ts';
import { apply, changeOf, diffApply, diffRemoval, type ObjectDiff, provides, resolveRef } from './objects.ts';
import { asMemberOf, readRecord, recordText, setOf, writeRecord } from './set-record.ts';
import { untilGone, untilReady } from './waiting.ts';

const NAME = /^(?=.{1,63}$)[a-z0-9]+((-+|\.)[a-z0-9]+)*$/;

const args = argsOf(() => ({
  name: str.describe('Name of the set, one in the whole cluster. Its objects have it in the label `kplay.dev/set`.'),
  state: choice('present', 'absent').default('present').describe('These objects and no others, or none at all.'),
  definition: optional(any).describe('The objects: a mapping, a list of them, or YAML of one or more documents.'),
  template: optional(any).describe('Template of the controller that gives such YAML: its path, a mapping with `path`, or a list.'),
  namespace: optional(str).describe('Namespace of objects that do not say theirs.'),
  wait: bool.default(true).describe('Wait until the objects are ready before the others are deleted, and until those are gone.'),
  wait_sleep: int.default(1).describe('Seconds between looks.'),
  wait_timeout: int.default(300).describe('Seconds to wait at most for each object.'),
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
  /** No longer wanted, and still there. */
  readonly leaving: readonly Member[];
  readonly kept: readonly Member[];
}

const OURS = { fieldManager: 'kplay', force: true };
/** With these go data, or objects of others. A line that is missing from a template must not cost them: they go only with the whole set. */
const HOLDERS = new Set(['Namespace', 'PersistentVolumeClaim', 'PersistentVolume', 'CustomResourceDefinition']);

const uidOf = ({ before }: ObjectDiff): string | undefined => before && String((before['metadata'] as Manifest)['uid']);

/** The server cannot judge an object by a definition of its kind that it is yet to get. */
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
        hint: 'give it another name, or take it out of one of the two',
      });
    wanted.push({ ...definition, diff });
  }
  return wanted;
};

/** By uid: one object goes by several versions of its API. One that has lost its label is somebody else's. */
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

/** For five seconds after a kind was defined anew, whoever watches it gets objects without the new fields, and keeps them so. */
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
  // What was changed is ready at once only where its kind needs no status for that.
  const pending = wanted.filter(({ diff, kind }) => !isReady((diff.differs ? undefined : diff.before) ?? { kind }));
  if (params.wait) for (const member of pending) await untilReady(api, member, patienceOf(params));
};

/** The last one first, each after its pods: they may need what was made before them to end in order. */
const removeAll = async (params: Args, leaving: readonly Member[], api: Kubernetes): Promise<void> => {
  for (const member of leaving.toReversed()) {
    const propagationPolicy =
      (member.diff.before?.['spec'] as Manifest | undefined)?.['template'] === undefined ? 'Background' : 'Foreground';
    await api.remove(await resolveRef(api, member), { propagationPolicy, preconditions: { uid: uidOf(member.diff) ?? null } });
    if (params.wait && propagationPolicy === 'Foreground') await untilGone(api, member, patienceOf(params));
  }
  if (params.wait) for (const member of leaving) await untilGone(api, member, patienceOf(params));
};

/** Objects that belong together: what is no longer among them is deleted. */
export const k8sSet = defineApi({
  name: 'k8s_set',
  summary: 'Keep a set of objects of Kubernetes: apply these, and delete those that it had before.',
  args,

  async prepare(params: Args, controller): Promise<Prepared> {
    if (params.state === 'absent') return { params, definitions: [] };
    const { definition, template, namespace } = params;
    const definitions = await definitionsOf({ definition, template, namespace, api_version: 'v1' }, controller);
    if (definitions.length === 0)
      throw new KplayError('E_ARGS', `the set ${params.name} would have no objects`, { hint: 'to delete all of them: state: absent' });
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
    // On record before it is there: a run that is killed leaves nothing that the next one does not know of.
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
