import { changedPaths } from '../../cluster/charts/plan.ts';
import { ApiError } from '../../cluster/kubernetes/api-error.ts';
import { type Kubernetes, objectTitle } from '../../cluster/kubernetes/client.ts';
import { definedFields } from '../../cluster/kubernetes/diff-text.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { parseManifests } from '../../cluster/kubernetes/manifests.ts';
import { type ReleaseName, titleOf } from '../../cluster/variables/charts.ts';
import { mergedFields } from '../../model/json.ts';
import type { Change, Changes, Controller } from '../../model/module.ts';
import { type Definition, definitionsOf } from '../kubernetes/definitions.ts';
import { changeOf, diffApply, type ObjectDiff } from '../kubernetes/objects.ts';

/** A template may leave the namespace null or empty. */
const withoutEmptyNamespace = (manifest: Manifest): Manifest => {
  const { namespace, ...metadata } = (manifest['metadata'] ?? {}) as Manifest;
  return namespace ? manifest : { ...manifest, metadata };
};

/** The objects in a release's manifest. */
export const objectsIn = (manifest: string, release: ReleaseName, controller: Controller): Promise<readonly Definition[]> => {
  const definition = parseManifests(manifest, `the manifest of the release ${titleOf(release)}`).map(withoutEmptyNamespace);
  return definitionsOf({ definition, api_version: 'v1', namespace: release.namespace }, controller);
};

/** The names of the fields that differ, without their values. */
const fieldChange = ({ title, before, after }: ObjectDiff): Change =>
  before && after
    ? { path: title, key: 'changed fields', before: null, after: changedPaths(definedFields(before, after), definedFields(after, after)) }
    : { path: title, key: 'state', before: before ? 'present' : 'absent', after: after ? 'present' : 'absent' };

/** The differences between two revisions' objects. */
export const objectChanges = (old: readonly Definition[], wanted: readonly Definition[], showsValues: boolean): Changes => {
  const byTitle = (objects: readonly Definition[]) => new Map(objects.map(one => [objectTitle(one.kind, one.name, one.namespace), one]));
  const [befores, afters] = [byTitle(old), byTitle(wanted)];
  return [...new Map([...befores, ...afters])].flatMap(([title, definition]) => {
    const [before, after] = [befores.get(title)?.manifest, afters.get(title)?.manifest];
    const diff = { title, before, after, differs: changedPaths(before, after).length > 0 };
    if (!diff.differs) return [];
    return showsValues ? changeOf(diff, definition) : fieldChange(diff);
  });
};

/** Helm adds these when it applies an object, and does not store them in the manifest. */
const withOwner = (manifest: Manifest, { name, namespace }: ReleaseName): Manifest =>
  mergedFields(manifest, {
    metadata: {
      labels: { 'app.kubernetes.io/managed-by': 'Helm' },
      annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
    },
  });

/** Statuses with which the server refuses the object itself: its namespace is gone, or an immutable field differs. */
const REFUSED: ReadonlySet<number> = new Set([400, 404, 422]);

/** What applying the deployed objects again would change. They are not rendered again, because charts generate random values. */
export const driftChanges = async (api: Kubernetes, release: ReleaseName, objects: readonly Definition[]): Promise<Changes> => {
  const changes: Change[] = [];
  for (const object of objects) {
    const path = objectTitle(object.kind, object.name, object.namespace);
    if ((await api.resource(object.apiVersion, object.kind)) === undefined) {
      changes.push({ path, key: 'state', before: `${object.apiVersion} is not served`, after: 'present' });
      continue;
    }
    try {
      const owned = { ...object, manifest: withOwner(object.manifest, release) };
      const diff = await diffApply(api, owned, [], { fieldManager: 'helm', force: true });
      if (diff.differs) changes.push(fieldChange(diff));
    } catch (error) {
      if (!(error instanceof ApiError && REFUSED.has(error.status))) throw error;
      // The upgrade reports the server's message, with the secret values hidden.
      changes.push({ path, key: 'state', before: `refused with HTTP ${error.status}`, after: 'present' });
    }
  }
  return changes;
};
