import * as z from 'zod';
import type { Kubernetes, ObjectRef } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { KplayError } from '../../model/errors.ts';
import type { Definition } from './definitions.ts';

/** The label with the name of an object's set. */
const LABEL = 'kplay.dev/set';

const labelsOf = (object: Manifest): Manifest => ((object['metadata'] as Manifest)['labels'] ?? {}) as Manifest;

export const setOf = (object: Manifest | undefined): string | undefined => object && (labelsOf(object)[LABEL] as string | undefined);

export const asMemberOf = (set: string, { manifest, ...identity }: Definition): Definition => ({
  ...identity,
  manifest: { ...manifest, metadata: { ...(manifest['metadata'] as Manifest), labels: { ...labelsOf(manifest), [LABEL]: set } } },
});

/** A set's record lists its objects, so that pruning need not list every kind in every namespace. */
const recordRef = (set: string): ObjectRef => ({
  resource: { apiVersion: 'v1', kind: 'ConfigMap', plural: 'configmaps', namespaced: true },
  name: `kplay-set-${set}`,
  namespace: 'kube-system',
});

/** A line for each: API version, kind, name, and the namespace if it has one. */
export const recordText = (members: readonly Definition[]): string =>
  [
    ...new Set(
      members.map(({ apiVersion, kind, name, namespace = '' }) => `${`${apiVersion} ${kind} ${encodeURI(name)} ${namespace}`.trim()}\n`),
    ),
  ].join('');

const record = z.object({ data: z.object({ objects: z.string().regex(/^(\S+( \S+){2,3}\n)*$/) }) });

export const readRecord = async (api: Kubernetes, set: string): Promise<readonly Definition[]> => {
  const found = await api.get(recordRef(set));
  if (found === undefined) return [];
  const { data } = record.safeParse(found);
  if (data === undefined)
    throw new KplayError('E_STATE', `ConfigMap kube-system/${recordRef(set).name} is not a valid record of a set`, {
      hint: 'delete it: the next run recreates it',
    });
  return (data.data.objects.match(/.+/g) ?? []).map(line => {
    const [apiVersion = '', kind = '', name = '', namespace] = line.split(' ');
    return { apiVersion, kind, name: decodeURI(name), namespace, manifest: {} };
  });
};

/** A set without members has no record. */
export const writeRecord = async (api: Kubernetes, set: string, members: readonly Definition[]): Promise<void> => {
  const ref = recordRef(set);
  const manifest = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: ref.name }, data: { objects: recordText(members) } };
  await (members.length === 0 ? api.remove(ref) : api.apply(ref, manifest, { fieldManager: 'kplay', force: true, dryRun: false }));
};
