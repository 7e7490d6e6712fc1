import { isDeepStrictEqual } from 'node:util';
import { type ApplyOptions, type Kubernetes, type ObjectRef, type Resource, objectTitle } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { ApiError } from '../../cluster/kubernetes/api-error.ts';
import { definedFields, diffTexts } from '../../cluster/kubernetes/diff-text.ts';
import { pollUntil } from '../../cluster/kubernetes/poll.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import type { Change, Plain } from '../../model/module.ts';
import { MAX_DIFF_BYTES } from '../../hosts/probes/content.ts';
import type { Definition } from './definitions.ts';

/** What is, and what would be. */
export interface ObjectDiff {
  readonly title: string;
  readonly before: Manifest | undefined;
  /** Undefined: it is to be gone. */
  readonly after: Manifest | undefined;
  readonly differs: boolean;
}

export const changeOf = ({ title, before, after }: ObjectDiff, definition: Definition): Change => {
  const [old = '', now = ''] = diffTexts(
    before && definedFields(before, definition.manifest),
    after && definedFields(after, definition.manifest),
  );
  if (Math.max(old.length, now.length) <= MAX_DIFF_BYTES) return { path: title, key: 'content', before: old, after: now };
  return { path: title, key: 'state', before: before ? 'present' : 'absent', after: after ? 'applied' : 'absent' };
};

/** Where the API serves an object. E_STATE where it serves no such kind. */
export const resolveRef = async (api: Kubernetes, { apiVersion, kind, name, namespace }: Definition): Promise<ObjectRef> => {
  const resource = await api.resource(apiVersion, kind);
  if (resource === undefined)
    throw new KplayError('E_STATE', `Failed to find exact match for ${apiVersion}.${kind} by [kind, name, singularName, shortNames]`);
  return { resource, name, ...namespaceOf(resource, namespace) };
};
const namespaceOf = ({ namespaced, apiVersion, kind }: Resource, namespace: string | undefined): { readonly namespace?: string } => {
  if (!namespaced) return {};
  if (namespace === undefined) throw new KplayError('E_ARGS', `Namespace is required for ${apiVersion}.${kind}`);
  return { namespace };
};

/**
 * What applying an object would make of it, asked of the server. What an earlier object of the same task is to bring, its namespace or its kind,
 * may be missing: then the definition itself is what would be.
 */
export const diffApply = async (
  api: Kubernetes,
  definition: Definition,
  earlier: readonly Definition[],
  options: Omit<ApplyOptions, 'dryRun'>,
): Promise<ObjectDiff> => {
  const { manifest, kind, name, apiVersion } = definition;
  const resource = await api.resource(apiVersion, kind);
  const namespace = resource?.namespaced === false ? undefined : definition.namespace;
  const isPromised = earlier.some(other => provides(other, { ...definition, namespace }));
  if (isPromised && (resource === undefined || (await isMissing(api, namespace))))
    return { title: objectTitle(kind, name, namespace), before: undefined, after: manifest, differs: true };
  const ref = await resolveRef(api, definition);
  for (let tries = 1; ; tries += 1) {
    const before = await api.get(ref);
    const after = await api.apply(ref, manifestFor(manifest, ref), { ...options, dryRun: true });
    // Somebody else changed it between the two.
    if (before !== undefined && versionOf(before) !== versionOf(after) && tries < MOST_TRIES) continue;
    const differs = before === undefined || !isDeepStrictEqual(definedFields(before, manifest), definedFields(after, manifest));
    return { title: objectTitle(kind, name, ref.namespace), before, after, differs };
  }
};

const MOST_TRIES = 5;

export const diffRemoval = async (api: Kubernetes, definition: Definition): Promise<ObjectDiff> => {
  const { apiVersion, kind, name } = definition;
  // Of a kind that nobody knows there is no object.
  if ((await api.resource(apiVersion, kind)) === undefined)
    return { title: objectTitle(kind, name, undefined), before: undefined, after: undefined, differs: false };
  const ref = await resolveRef(api, definition);
  const before = await api.get(ref);
  const isEnding = before !== undefined && (before['metadata'] as Manifest)['deletionTimestamp'] !== undefined;
  return { title: objectTitle(kind, name, ref.namespace), before, after: undefined, differs: before !== undefined && !isEnding };
};

/** How long a kind may take to be served after its definition was applied, and a namespace to take objects. */
const PROMISE = { timeoutMs: 30_000, pauseMs: 500 };

/** Applies an object, for which one of the same task may just have made the place. */
export const apply = async (
  api: Kubernetes,
  definition: Definition,
  earlier: readonly Definition[],
  options: Omit<ApplyOptions, 'dryRun'>,
): Promise<Manifest> => {
  if (earlier.some(other => provides(other, definition)))
    await pollUntil(api, PROMISE, async limited => {
      const { apiVersion, kind, namespace } = definition;
      return (await limited.resource(apiVersion, kind)) === undefined || (await isMissing(limited, namespace)) ? undefined : true;
    });
  const ref = await resolveRef(api, definition);
  return api.apply(ref, manifestFor(definition.manifest, ref), { ...options, dryRun: false });
};

/** What is in no namespace must not say that it is. */
const manifestFor = (manifest: Manifest, { resource }: ObjectRef): Manifest => {
  const { namespace: _, ...metadata } = manifest['metadata'] as Manifest;
  return { ...manifest, kind: resource.kind, ...(!resource.namespaced && { metadata }) };
};

const NAMESPACES: Resource = { apiVersion: 'v1', kind: 'Namespace', plural: 'namespaces', namespaced: false };
const isMissing = async (api: Kubernetes, namespace: string | undefined): Promise<boolean> =>
  namespace !== undefined && (await api.get({ resource: NAMESPACES, name: namespace })) === undefined;

/** Is `other` the namespace of an object, or the definition of its kind? */
export const provides = (other: Definition, { namespace, apiVersion, kind }: Definition): boolean => {
  if (other.kind === 'Namespace') return other.name === namespace;
  const { group, names } = (other.manifest['spec'] ?? {}) as Manifest;
  return other.kind === 'CustomResourceDefinition' && apiVersion.split('/')[0] === group && (names as Manifest)?.['kind'] === kind;
};

const versionOf = (manifest: Manifest): Plain | undefined => (manifest['metadata'] as Manifest)['resourceVersion'];

/** Which fields somebody else has set otherwise. */
export const explainConflict = (error: unknown): unknown => {
  if (!(error instanceof ApiError) || !error.causes.includes('FieldManagerConflict')) return error;
  return extendError(error, { code: 'E_STATE', hint: 'take them out of the definition, or take them over: force_conflicts' });
};
