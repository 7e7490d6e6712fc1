import { stringify } from 'yaml';
import type { Plain } from '../../model/module.ts';
import type { Manifest } from './manifest.ts';

/** Metadata that only the server sets. */
const KEPT_BY_SERVER: ReadonlySet<string> = new Set([
  'managedFields',
  'resourceVersion',
  'generation',
  'uid',
  'creationTimestamp',
  'selfLink',
]);

/** The object without fields that only the server sets. The status stays only if the definition has one. */
export const definedFields = (manifest: Manifest, definition: Manifest): Manifest => {
  const metadata = Object.entries(manifest['metadata'] as Manifest).filter(([key]) => !KEPT_BY_SERVER.has(key));
  const rest = Object.entries(manifest).filter(([key]) => key !== 'metadata' && (key !== 'status' || 'status' in definition));
  return { ...Object.fromEntries(rest), metadata: Object.fromEntries(metadata) };
};

const HIDDEN = '(hidden)';
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Hides the values of a Secret, and marks those that differ from `other`. Other objects stay as they are. */
export const withoutSecrets = (manifest: Manifest, other?: Manifest): Manifest => {
  if (manifest['kind'] !== 'Secret') return manifest;
  const hide = (key: string): Manifest => {
    const values = manifest[key];
    if (values === undefined || values === null) return {};
    const others = (other?.[key] ?? {}) as Manifest;
    const isNew = (name: string, value: Plain): boolean => other !== undefined && others[name] !== value;
    const hidden = Object.entries(values as Manifest).map(([name, value]) => [name, isNew(name, value) ? `${HIDDEN} new` : HIDDEN]);
    return { [key]: Object.fromEntries(hidden) as Manifest };
  };
  const metadata = manifest['metadata'] as Manifest;
  const { [LAST_APPLIED]: applied, ...annotations } = (metadata['annotations'] ?? {}) as Manifest;
  return {
    ...manifest,
    ...hide('data'),
    ...hide('stringData'),
    ...(applied !== undefined && { metadata: { ...metadata, annotations: { ...annotations, [LAST_APPLIED]: HIDDEN } } }),
  };
};

/** Two states of an object as YAML for a diff; empty if there is no object. */
export const diffTexts = (before: Manifest | undefined, after: Manifest | undefined): readonly [before: string, after: string] => [
  before === undefined ? '' : toYaml(withoutSecrets(before)),
  after === undefined ? '' : toYaml(withoutSecrets(after, before ?? {})),
];
const toYaml = (manifest: Manifest): string => stringify(manifest, { sortMapEntries: true, lineWidth: 0 });
