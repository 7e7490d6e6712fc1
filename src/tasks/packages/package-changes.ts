import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import type { Package } from '../../hosts/probes/apt.ts';
import { fnmatch } from '../../ansible/value/text/fnmatch.ts';
import { compareVersions } from './debian-version.ts';

/** A package as a task names it: `nginx`, `nginx=1.2*`, `nginx>=1.2`. */
export interface PackageSpec {
  readonly name: string;
  readonly operator?: string | undefined;
  readonly version?: string | undefined;
}
export const readSpec = (text: string): PackageSpec => {
  const [name = '', operator, version] = text.trim().split(/(>?=)(.*)/s);
  return { name, operator, version };
};
const specText = ({ name, operator = '', version = '' }: PackageSpec): string => name + operator + version;

interface PackageOptions {
  readonly state: 'present' | 'latest' | 'absent' | 'fixed';
  readonly only_upgrade: boolean;
  readonly purge: boolean;
  /** apt's lists are fetched first: what could be installed is not known yet. */
  readonly stale: boolean;
}
/** Words for apt-get, and what they change. */
export interface PackageChange {
  readonly word: string;
  readonly change: Change;
}

const isSatisfied = ({ operator, version = '' }: PackageSpec, installed: string | undefined): boolean => {
  if (installed === undefined) return false;
  if (operator === '=') return fnmatch(version).test(installed);
  return operator === undefined || compareVersions(installed, version) >= 0;
};

/** The version apt would be told to install: the newest that matches, or apt's own candidate. */
const bestOf = ({ operator, version = '' }: PackageSpec, { candidate, versions }: Package): string | undefined =>
  operator === '='
    ? versions
        .filter(known => fnmatch(version).test(known))
        .toSorted(compareVersions)
        .at(-1)
    : candidate;

/** Another version than the installed one that the task allows. */
const otherVersion = (spec: PackageSpec, seen: Package): string | undefined => {
  const best = bestOf(spec, seen);
  if (seen.installed === undefined) return best;
  return best !== seen.installed && isSatisfied(spec, best) ? best : undefined;
};

const changeTo = (spec: PackageSpec, { installed }: Package, version: string | undefined, latest: boolean): PackageChange => ({
  word: version === undefined ? spec.name : `${spec.name}=${version}`,
  change: { key: spec.name, before: installed ?? null, after: version ?? (latest ? 'latest' : 'present') },
});

/** What to do about a package, undefined where nothing; decides as ansible-core's apt module does. E_STATE where nothing can be installed. */
const install = (spec: PackageSpec, seen: Package, { state, only_upgrade, stale }: PackageOptions): PackageChange | undefined => {
  const latest = state === 'latest';
  const satisfied = isSatisfied(spec, seen.installed);
  if (seen.installed === undefined && only_upgrade) return undefined;
  if (stale) {
    if (satisfied && !latest) return undefined;
    return changeTo(spec, seen, spec.operator === '=' ? spec.version : undefined, latest);
  }
  const isUnknown = seen.installed === undefined && seen.candidate === undefined && seen.versions.length === 0;
  if (isUnknown) {
    const [provider, ...others] = seen.providers;
    if (provider === undefined) throw new KplayError('E_STATE', `No package matching '${spec.name}' is available`);
    return others.length === 0 && provider.installed ? undefined : changeTo(spec, seen, spec.version, latest);
  }
  const other = otherVersion(spec, seen);
  if (!satisfied && other === undefined)
    throw new KplayError('E_STATE', `no available installation candidate for ${specText(spec)}`, {
      hint: 'check that a repository has that version, and that the package cache is current (update_cache)',
    });
  if (other !== undefined && (latest || !satisfied)) return changeTo(spec, seen, other, latest);
  // Ansible installs the newest that matches a wildcard, whatever state says.
  return other !== undefined && spec.operator === '=' ? changeTo(spec, seen, spec.version, latest) : undefined;
};

const remove = (spec: PackageSpec, { installed, isConfigLeft }: Package, { purge }: PackageOptions): PackageChange | undefined => {
  if (!isSatisfied(spec, installed) && !(purge && isConfigLeft)) return undefined;
  return { word: spec.name, change: { key: spec.name, before: installed ?? 'config-files', after: null } };
};

export const packageChanges = (specs: readonly PackageSpec[], seen: readonly Package[], wishes: PackageOptions): readonly PackageChange[] =>
  specs.flatMap((spec, i) => {
    const found = seen[i];
    return found === undefined ? [] : ((wishes.state === 'absent' ? remove : install)(spec, found, wishes) ?? []);
  });
