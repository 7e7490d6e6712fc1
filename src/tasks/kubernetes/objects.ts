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

/** An object's current and desired state. */
export interface ObjectDiff {
  readonly title: string;
  readonly before: Manifest | undefined;
  /** Undefined if the object is to be deleted. */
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

/** Resolves an object's API resource. E_STATE if the API does not serve its kind. */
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
 * The result of applying an object, from a dry run on the server. If its namespace or its CustomResourceDefinition is created earlier in
 * the same task and does not exist yet, the definition itself is the result.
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
    // The object changed between the read and the dry run.
    if (before !== undefined && versionOf(before) !== versionOf(after) && tries < MOST_TRIES) continue;
    const differs = before === undefined || !isDeepStrictEqual(definedFields(before, manifest), definedFields(after, manifest));
    return { title: objectTitle(kind, name, ref.namespace), before, after, differs };
  }
};

const MOST_TRIES = 5;

export const diffRemoval = async (api: Kubernetes, definition: Definition): Promise<ObjectDiff> => {
  const { apiVersion, kind, name } = definition;
  // An unknown kind has no objects.
  if ((await api.resource(apiVersion, kind)) === undefined)
    return { title: objectTitle(kind, name, undefined), before: undefined, after: undefined, differs: false };
  const ref = await resolveRef(api, definition);
  const before = await api.get(ref);
  const isEnding = before !== undefined && (before['metadata'] as Manifest)['deletionTimestamp'] !== undefined;
  return { title: objectTitle(kind, name, ref.namespace), before, after: undefined, differs: before !== undefined && !isEnding };
};

/** How long a new CustomResourceDefinition or namespace may take to accept objects. */
const PROMISE = { timeoutMs: 30_000, pauseMs: 500 };

/** Applies an object, with retries if the same task has just created its namespace or its CustomResourceDefinition. */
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

/** A cluster-scoped object must not have a namespace. */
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

/** Adds a hint to a conflict with another field manager. */
export const explainConflict = (error: unknown): unknown => {
  if (!(error instanceof ApiError) || !error.causes.includes('FieldManagerConflict')) return error;
  return extendError(error, { code: 'E_STATE', hint: 'remove those fields from the definition, or set force_conflicts to take ownership' });
};
