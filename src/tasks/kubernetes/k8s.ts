import * as z from 'zod';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { withoutSecrets } from '../../cluster/kubernetes/diff-text.ts';
import type { Fields } from '../../model/module.ts';
import { any, argsOf, bool, choice, dict, optional, path, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, collections, conditionOf, environment, patienceOf, waitArgs } from './arguments.ts';
import { type Definition, definitionsOf } from './definitions.ts';
import { apply, changeOf, explainConflict, resolveRef, diffApply, diffRemoval, type ObjectDiff } from './objects.ts';
import { untilGone, untilReady } from './waiting.ts';

const args = argsOf(() => ({
  state: choice('present', 'absent').default('present').describe('Whether to apply or delete the objects.'),
  definition: optional(any).describe('The objects: a mapping, a list of them, or YAML of one or more documents.'),
  src: optional(path).describe('Path of a YAML manifest on the controller.'),
  template: optional(any).describe('A manifest template on the controller: its path, a mapping with `path`, or a list of those.'),
  kind: optional(str).describe('The kind, for a definition that omits it.'),
  api_version: str.default('v1').describe('Its API version.'),
  name: optional(str).describe('The name, for a definition that omits it.'),
  namespace: optional(str).describe('The namespace, for a definition that omits it.'),
  field_manager: str.default('kplay').describe('The field manager for server-side apply.'),
  force_conflicts: bool.default(false).describe('Take ownership of fields that another field manager has set to other values.'),
  apply: bool.default(true).describe('The module always uses server-side apply, and warns if this is false.'),
  server_side_apply: optional(z.strictObject({ field_manager: optional(str), force_conflicts: optional(bool) })).describe(
    '`field_manager` and `force_conflicts`, in the form that kubernetes.core uses.',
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
  /** If nothing differs and the task waits: the final state of the objects. */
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

/** kubernetes.core.k8s with server-side apply. A dry run on the server computes the diff before any change. */
export const k8s = defineApi({
  name: 'k8s',
  collections,
  summary: 'Apply or delete Kubernetes objects.',
  args,
  environment,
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
    // Delete in reverse order: the contents of a namespace before the namespace.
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
    return {
      ...(results.length === 1 ? only : { changed: diffs.some(({ differs }) => differs), result: { results } }),
      ...(!params.apply && { warnings: ["kplay's k8s ignores apply: false. To patch objects instead, use kubernetes.core.k8s."] }),
    };
  },
});
