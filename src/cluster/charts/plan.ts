import { isDeepStrictEqual } from 'node:util';
import { KplayError } from '../../model/errors.ts';
import { type Fields, isFields, mergedFields, type Plain } from '../../model/json.ts';
import type { Change, Changes } from '../../model/module.ts';
import { isSameVersion } from '../artifacts/chart.ts';
import { type Release, type ReleaseName, titleOf } from '../variables/charts.ts';
import { contentOf, type History, isManaged, LABELS, type Revision } from './revisions.ts';

/** A label has 63 characters at most. */
const shortDigest = (digest: string): string => digest.slice('sha256:'.length).slice(0, 32);

const hasSecretValues = (release: Release): boolean => Object.keys(release.secret_values).length > 0;

/** As Helm reads them back from JSON. */
export const valuesOf = (release: Release): Fields =>
  JSON.parse(JSON.stringify(mergedFields(release.values, release.secret_values))) as Fields;

export const labelsOf = (release: Release, digest: string): Readonly<Record<string, string>> => ({
  [LABELS.managed]: 'true',
  [LABELS.chart]: shortDigest(digest),
  [LABELS.secretValues]: String(hasSecretValues(release)),
});

export const historyOf = (revisions: readonly Revision[], release: ReleaseName): History =>
  revisions.filter(revision => titleOf(revision) === titleOf(release));

/** Fails with E_STATE for a release that kplay did not install. */
export const checkManaged = ([latest]: History): void => {
  if (latest === undefined || latest.status === 'uninstalled' || isManaged(latest)) return;
  const { name, namespace } = latest;
  throw new KplayError('E_STATE', `the release ${titleOf(latest)} exists, but kplay did not install it`, {
    hint: `use another name, or let kplay manage it: kubectl label secret -n ${namespace} -l owner=helm,name=${name} ${LABELS.managed}=true`,
  });
};

/** The latest revision of each release that kplay installed and that is not listed. Newer ones come first: they may need the older. */
export const unlisted = (revisions: readonly Revision[], releases: readonly ReleaseName[]): readonly Revision[] =>
  [...Map.groupBy(revisions, titleOf)]
    .filter(([title, [latest]]) => isManaged(latest!) && !releases.some(release => titleOf(release) === title))
    .toSorted(([, a], [, b]) => b.at(-1)!.modifiedAt.getTime() - a.at(-1)!.modifiedAt.getTime())
    .map(([, [latest]]) => latest!);

/** After a failed installation, an upgrade deletes the objects that are no longer wanted, but only an installation runs its hooks. */
export const commandFor = (history: History): 'install' | 'upgrade' => {
  const [latest] = history;
  if (latest === undefined || latest.status === 'uninstalled') return 'install';
  const wasDeployed = history.some(({ status }) => status === 'deployed' || status === 'superseded');
  return !wasDeployed && contentOf(latest).hasInstallHooks ? 'install' : 'upgrade';
};

/** A chart may put a secret value into any object and in any encoding, and the objects of earlier revisions may still have theirs. */
export const mayShowObjects = (release: Release, history: History): boolean =>
  !hasSecretValues(release) && history.every(({ labels }) => labels[LABELS.secretValues] === 'false');

const childrenOf = (value: Plain | undefined): ReadonlyMap<string, Plain> | undefined =>
  Array.isArray(value) || isFields(value) ? new Map(Object.entries(value)) : undefined;

/** The dotted paths at which two values differ. */
export const changedPaths = (before: Plain | undefined, after: Plain | undefined, path: readonly string[] = []): readonly string[] => {
  if (isDeepStrictEqual(before, after)) return [];
  const [old, now] = [childrenOf(before), childrenOf(after)];
  if (old === undefined || now === undefined || Array.isArray(before) !== Array.isArray(after)) return [path.join('.')];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap(key => changedPaths(old.get(key), now.get(key), [...path, key]));
};

/** How the latest revision differs from the wanted release. No change has any of its values. */
export const releaseChanges = (release: Release, digest: string, [latest]: History): Changes => {
  const path = `release ${titleOf(release)}`;
  const chart = `${release.chart} ${release.version}`;
  if (latest === undefined) return [{ path, key: 'chart', before: null, after: chart }];
  const content = contentOf(latest);
  const changes: Change[] = [];
  if (latest.status !== 'deployed') changes.push({ path, key: 'status', before: latest.status, after: 'deployed' });
  const installed = latest.labels[LABELS.chart] ?? null;
  if (!isSameVersion(content.version, release.version))
    changes.push({ path, key: 'chart', before: `${content.chart} ${content.version}`, after: chart });
  else if (installed !== shortDigest(digest)) changes.push({ path, key: 'checksum', before: installed, after: shortDigest(digest) });
  const values = changedPaths(content.values, valuesOf(release));
  if (values.length > 0) changes.push({ path, key: 'changed values', before: null, after: values });
  return changes;
};
