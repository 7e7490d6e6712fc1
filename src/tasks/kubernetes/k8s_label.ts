import * as z from 'zod';
import { updateObject, getExisting } from '../../cluster/kubernetes/update.ts';
import { describeObject, Kubernetes, type ObjectRef } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { withoutSecrets } from '../../cluster/kubernetes/diff-text.ts';
import type { Plain } from '../../model/module.ts';
import { any, argsOf, choice, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, environment } from './arguments.ts';
import { resolveRef } from './objects.ts';

const labelled = z
  .union([z.record(z.string(), any), z.array(z.string())], { error: 'must be a mapping, or a list of names' })
  .transform((params): Readonly<Record<string, Plain>> =>
    Array.isArray(params) ? Object.fromEntries(params.map(key => [key, ''])) : params,
  );

const args = argsOf(() => ({
  kind: str.default('Node').describe('Kind of the object.'),
  api_version: str.default('v1').describe('Its API version.'),
  name: str.describe('The name of the object.'),
  namespace: optional(str).describe('The namespace of the object.'),
  labels: labelled.describe('A mapping of labels, in which null removes a label. With `state: absent`, a list of names is enough.'),
  state: choice('present', 'absent').default('present').describe('Whether to set or remove the labels.'),
  ...accessArgs,
}));
type Args = z.output<typeof args>;
interface Seen {
  readonly ref: ObjectRef;
  readonly object: Manifest;
}

/** The labels that differ from the object's: the new value, or null to remove the label. */
const missing = ({ labels, state }: Args, object: Manifest): Readonly<Record<string, string | null>> => {
  const present = labelsOf(object);
  const wanted = Object.entries(labels).map(
    ([key, value]) => [key, state === 'absent' || value === null ? null : str.parse(value)] as const,
  );
  return Object.fromEntries(wanted.filter(([key, value]) => value !== (present[key] ?? null)));
};
const labelsOf = (object: Manifest): Readonly<Record<string, Plain>> =>
  ((object['metadata'] as Manifest)['labels'] ?? {}) as Readonly<Record<string, Plain>>;

export const k8sLabel = defineApi({
  name: 'k8s_label',
  summary: 'Set or remove labels on a Kubernetes object, by default a Node.',
  args,
  environment,
  prepare: (params: Args) => params,
  connect: (params, tunnel) => Kubernetes.connect(tunnel, params),
  async observe({ api_version, kind, name, namespace }, api): Promise<Seen> {
    const ref = await resolveRef(api, { apiVersion: api_version, kind, name, namespace, manifest: {} });
    return { ref, object: await getExisting(api, ref) };
  },
  analyze: (params, { ref, object }) =>
    Object.entries(missing(params, object)).map(([key, after]) => ({
      path: describeObject(ref),
      key: `label ${key}`,
      before: labelsOf(object)[key] ?? null,
      after,
    })),
  act: (params, { ref }, _changes, api) => updateObject(api, ref, live => ({ metadata: { labels: missing(params, live) } })),
  result: (_given, { object }, _changes, done) => ({ result: withoutSecrets(done ?? object) }),
});
