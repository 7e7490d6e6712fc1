import { KplayError } from '../../model/errors.ts';
import type { Change, Mode } from '../../model/module.ts';
import type { Deb, SimulatedChange, Simulation, AptListsState, Package } from '../../hosts/probes/apt.ts';
import type { AptArgs } from './apt-args.ts';
import { type PackageChange, packageChanges, readSpec, type PackageSpec } from './package-changes.ts';

export interface AptSeen {
  readonly lists: AptListsState;
  readonly intents: Simulation | undefined;
  readonly packages: readonly Package[];
  readonly debs: readonly (Deb | undefined)[];
}

export const packageSpecs = ({ package: names = [] }: AptArgs): readonly PackageSpec[] => names.filter(name => name !== '*').map(readSpec);
export const debFiles = ({ deb }: AptArgs): readonly string[] => deb?.split(',') ?? [];
export const upgradeVerb = ({ upgrade = 'no', package: names, state }: AptArgs): readonly string[] => {
  if (upgrade === 'dist' || upgrade === 'full') return ['dist-upgrade'];
  return upgrade !== 'no' || (state === 'latest' && names?.includes('*') === true) ? ['upgrade', '--with-new-pkgs'] : [];
};
export const hasTargets = (params: AptArgs): boolean =>
  packageSpecs(params).length > 0 || params.deb !== undefined || upgradeVerb(params).length > 0;
/** The command with which apt-get itself decides what to change; a simulation tells what that is. */
export const upgradeCommand = (params: AptArgs): readonly string[] => {
  const verb = upgradeVerb(params);
  if (!params.autoremove) return verb;
  if (verb.length > 0) return [...verb, '--auto-remove'];
  return hasTargets(params) ? [] : ['autoremove', ...(params.purge ? ['--purge'] : [])];
};
export const releaseOptions = ({ default_release }: AptArgs): readonly string[] =>
  default_release === undefined ? [] : ['-t', default_release];

const isStale = ({ update_cache, cache_valid_time }: AptArgs, { fetchedAt, now }: AptListsState): boolean =>
  cache_valid_time > 0 ? fetchedAt + cache_valid_time < now : update_cache === true;

export interface AptPlan {
  readonly updatesLists: boolean;
  /** Packages that must exist once the lists are updated. */
  readonly requiredNames: readonly string[];
  /** dpkg was interrupted, and must finish first: apt-get refuses to do anything else. */
  readonly resumesDpkg: boolean;
  /** Arguments of one apt-get run each, in order. */
  readonly commands: readonly (readonly string[])[];
  /** Packages to mark as installed by hand, so that no `autoremove` removes them. */
  readonly manualNames: readonly string[];
  readonly changes: readonly Change[];
}

export const planApt = (params: AptArgs, seen: AptSeen, { check }: Pick<Mode, 'check'>): AptPlan => {
  const { lists: fetched, intents, packages: found } = seen;
  const updatesLists = isStale(params, fetched);
  // Nothing is fetched in check mode: there the old lists tell.
  const stale = updatesLists && !check;
  const specs = packageSpecs(params);
  const repositoryChanges = packageChanges(specs, found, { ...params, stale });
  const requiredNames = stale && params.state !== 'absent' ? repositoryChanges.map(({ change }) => change.key) : [];
  const fileChanges = debChanges(params, seen.debs);
  const upgrade = upgradeCommand(params);
  const upgrades = upgrade.length > 0 && (stale || (intents?.changes.length ?? 0) > 0);
  const manualNames = params.state === 'absent' ? [] : specs.filter((_, i) => found[i]?.isAuto).map(({ name }) => name);
  const verb = params.state === 'absent' ? ['remove', ...(params.purge ? ['--purge'] : [])] : ['install'];
  const targets = [...repositoryChanges, ...fileChanges].map(({ word }) => word);
  const autocleans = params.autoclean && !hasTargets(params);
  return {
    updatesLists,
    requiredNames,
    resumesDpkg: fetched.isInterrupted,
    commands: [
      ...(params.clean ? [['clean']] : []),
      ...(upgrades ? [[...upgrade, ...upgradeOptions(params), ...releaseOptions(params)]] : []),
      ...(targets.length > 0 ? [[...verb, ...aptOptions(params), '--', ...targets]] : []),
      ...(autocleans ? [['autoclean']] : []),
    ],
    manualNames,
    changes: [
      ...(params.clean ? [{ key: 'clean', before: null, after: true }] : []),
      ...(updatesLists ? [{ key: 'update_cache', before: fetched.fetchedAt, after: fetched.now }] : []),
      ...(upgrades ? upgradeChanges(upgrade, stale ? [] : (intents?.changes ?? [])) : []),
      ...[...repositoryChanges, ...fileChanges].map(({ change }) => change),
      ...(autocleans ? [{ key: 'autoclean', before: null, after: true }] : []),
      ...manualNames.map(name => ({ key: 'manual', path: name, before: false, after: true })),
    ],
  };
};
const upgradeChanges = ([verb = '']: readonly string[], intents: readonly SimulatedChange[]): readonly Change[] =>
  intents.length === 0
    ? [{ key: verb, before: null, after: 'known after the cache update' }]
    : intents.map(({ name, before = null, after = null }) => ({ key: name, before, after }));

const debChanges = (params: AptArgs, seen: readonly (Deb | undefined)[]): readonly PackageChange[] =>
  debFiles(params).flatMap((file, i) => {
    const found = seen[i];
    if (found === undefined) throw new KplayError('E_STATE', `Unable to install package: ${file} is missing or is not a package`);
    if (found.installed === found.version) return [];
    // apt-get takes a word with a slash for a file.
    const word = file.includes('/') ? file : `./${file}`;
    return [{ word, change: { key: found.name, before: found.installed ?? null, after: found.version } }];
  });

const enabled = (flags: Readonly<Record<string, boolean>>): readonly string[] => Object.keys(flags).filter(flag => flags[flag] === true);

const upgradeOptions = (params: AptArgs): readonly string[] =>
  enabled({
    '--force-yes': params.force,
    '--no-remove': params.fail_on_autoremove && upgradeVerb(params).length > 0,
    '--allow-unauthenticated': params.allow_unauthenticated,
    '--allow-downgrades': params.allow_downgrade,
  });

const aptOptions = (params: AptArgs): readonly string[] => {
  const flags: Readonly<Record<string, boolean>> = {
    '--auto-remove': params.autoremove && params.deb === undefined,
    '--allow-change-held-packages': params.allow_change_held_packages,
    '--force-yes': params.force,
    ...(params.state === 'absent'
      ? {}
      : {
          '--fix-broken': params.state === 'fixed',
          '--no-remove': params.fail_on_autoremove,
          '--only-upgrade': params.only_upgrade && params.deb === undefined,
          '--allow-unauthenticated': params.allow_unauthenticated,
          '--allow-downgrades': params.allow_downgrade,
          // Ansible installs a file with dpkg, which ignores its recommendations.
          '--no-install-recommends': !(params.install_recommends ?? params.deb === undefined),
          '--install-recommends': params.install_recommends === true,
        }),
  };
  return [...enabled(flags), ...(params.state === 'absent' ? [] : releaseOptions(params))];
};
