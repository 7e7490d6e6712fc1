import * as z from 'zod';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { withoutSecrets } from '../../cluster/kubernetes/diff-text.ts';
import type { Fields } from '../../model/module.ts';
import { any, argsOf, bool, choice, dict, optional, path, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, collections, conditionOf, patienceOf, waitArgs } from './arguments.ts';
import { type Definition, definitionsOf } from './definitions.ts';
import { apply, changeOf, explainConflict, resolveRef, diffApply, diffRemoval, type ObjectDiff } from './objects.ts';
import { untilGone, untilReady } from './waiting.ts';

const args = argsOf(() => ({
  state: choice('present', 'absent').default('present').describe('Applied, or deleted.'),
  definition: optional(any).describe('The objects: a mapping, a list of them, or YAML of one or more documents.'),
  src: optional(path).describe('File of the controller with such YAML.'),
  template: optional(any).describe('Template of the controller that gives such YAML: its path, a mapping with `path`, or a list.'),
  kind: optional(str).describe('Kind of an object that does not say it.'),
  api_version: str.default('v1').describe('Its API version.'),
  name: optional(str).describe('Its name.'),
  namespace: optional(str).describe('Its namespace.'),
  field_manager: str.default('kplay').describe('Whose fields they are from then on (server-side apply).'),
  force_conflicts: bool.default(false).describe('Take over fields that another manager has set otherwise.'),
  apply: bool.default(true).describe('Taken: objects are always applied, by the server.'),
  server_side_apply: optional(z.strictObject({ field_manager: optional(str), force_conflicts: optional(bool) })).describe(
    '`field_manager` and `force_conflicts`, written as kubernetes.core does.',
  ),
  delete_options: dict.default({}).describe('`propagationPolicy`, `gracePeriodSeconds`, `preconditions` of a deletion.'),
  ...waitArgs,
  ...accessArgs,
})).superRefine(({ definition, src, template }, context) => {
  const params = Object.entries({ definition, src, template }).filter(([, value]) => value !== undefined);
  if (params.length > 1) context.addIssue(`parameters are mutually exclusive: ${params.map(([name]) => name).join('|')}`);
});
type Args = z.output<typeof args>;
interface Prepared {
  readonly params: Args;
  readonly definitions: readonly Definition[];
}
interface Seen {
  readonly diffs: readonly ObjectDiff[];
  /** Where nothing differs and the task waits: the objects as they are in the end. */
  readonly waited?: readonly (Manifest | undefined)[];
}

const managerOf = ({ field_manager, force_conflicts, server_side_apply: said }: Args) => ({
  fieldManager: said?.field_manager ?? field_manager,
  force: said?.force_conflicts ?? force_conflicts,
});

const waitForAll = async ({ params, definitions }: Prepared, api: Kubernetes): Promise<readonly (Manifest | undefined)[]> => {
  const all: (Manifest | undefined)[] = [];
  for (const definition of definitions)
    all.push(
      await (params.state === 'absent'
        ? untilGone(api, definition, patienceOf(params))
        : untilReady(api, definition, patienceOf(params), conditionOf(params))),
    );
  return all;
};

/** kubernetes.core.k8s, by server-side apply: the server says what would differ before anything is done. */
export const k8s = defineApi({
  name: 'k8s',
  collections,
  summary: 'Apply or delete objects of Kubernetes, through a master.',
  args,
  aliases: { resource_definition: 'definition', inline: 'definition', api: 'api_version', version: 'api_version' },

  prepare: async (params: Args, controller): Promise<Prepared> => ({ params, definitions: await definitionsOf(params, controller) }),
  connect: ({ params }, tunnel) => Kubernetes.connect(tunnel, params),

  async observe(ready, api, mode): Promise<Seen> {
    const { params, definitions } = ready;
    const diffs: ObjectDiff[] = [];
    for (const [index, definition] of definitions.entries())
      diffs.push(
        params.state === 'absent'
          ? await diffRemoval(api, definition)
          : await diffApply(api, definition, definitions.slice(0, index), managerOf(params)).catch((error: unknown) => {
              throw explainConflict(error);
            }),
      );
    if (!params.wait || mode.check || diffs.some(({ differs }) => differs)) return { diffs };
    return { diffs, waited: await waitForAll(ready, api) };
  },

  analyze: ({ definitions }, { diffs }) =>
    diffs.flatMap((diff, index) => (diff.differs ? [changeOf(diff, definitions[index] as Definition)] : [])),

  async act(ready, { diffs }, _changes, api): Promise<readonly (Manifest | undefined)[]> {
    const { params, definitions } = ready;
    const done: (Manifest | undefined)[] = [];
    // Objects are deleted in the opposite order: what is in a namespace before the namespace.
    const order = [...definitions.entries()];
    for (const [index, definition] of params.state === 'absent' ? order.toReversed() : order) {
      if (!diffs[index]?.differs) done[index] = diffs[index]?.after;
      else if (params.state === 'absent') done[index] = await api.remove(await resolveRef(api, definition), params.delete_options);
      else
        done[index] = await apply(api, definition, definitions.slice(0, index), managerOf(params)).catch((error: unknown) => {
          throw explainConflict(error);
        });
    }
    const waited = params.wait ? await waitForAll(ready, api) : [];
    return done.map((object, index) => waited[index] ?? object);
  },

  result({ params }, { diffs, waited }, _changes, done): Fields {
    const method = params.state === 'absent' ? 'delete' : 'apply';
    const results = diffs.map(({ after, differs }, index): Fields => {
      const object = done?.[index] ?? waited?.[index] ?? after;
      return { changed: differs, method, result: object === undefined ? {} : withoutSecrets(object) };
    });
    const [only] = results;
    return results.length === 1 && only !== undefined ? only : { changed: diffs.some(({ differs }) => differs), result: { results } };
  },
});
