import { fieldsOf, integerOf, isSet, textOf } from '../variables/loose.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

export interface StorageFacts {
  readonly cephHosts: readonly string[];
  readonly monitors: unknown;
  /** How many users and keys `storage_keyring` has. Null if this run does not log in with it. */
  readonly keyring: { readonly users: number; readonly keys: number } | null;
}

export const storageProblems = (settings: Settings, { cephHosts, monitors, keyring }: StorageFacts): Problems => {
  if (cephHosts.length > 0 === isSet(monitors))
    return [
      'Storage needs exactly one Ceph cluster: add hosts to [cephs], or set storage_monitors and storage_keyring for an external one',
    ];
  return [
    ...(keyring === null ? [] : settingProblems({ storage_monitors: monitors })),
    ...problemIf(
      keyring !== null && (keyring.users !== 1 || keyring.keys !== 1),
      'storage_keyring must have exactly one user and key, as `ceph auth get client.NAME` prints them',
    ),
    ...settingProblems(settings),
  ];
};

/** What the role's probe found on a host. */
export interface CephHostState {
  readonly fsids: readonly string[];
  /** The major version of its monitor, or 0. */
  readonly release: number;
  /** It has a monitor of a Ceph cluster that kplay does not manage. */
  readonly hasAnother: boolean;
}

export interface CephFacts {
  readonly hosts: readonly string[];
  readonly playHosts: readonly string[];
  /** Of the reachable hosts of [cephs] and [masters]. */
  readonly states: Readonly<Record<string, CephHostState>>;
  readonly existingMonitors: readonly string[];
  /** A host with the admin keyring, or empty. */
  readonly adminHost: string;
  readonly adminKeyring: string;
  readonly version: string;
  /** False for the default of `kube_defaults: 2`, which a migrated cluster gets without asking for it. */
  readonly isVersionChosen: boolean;
  readonly monitors: unknown;
  readonly managers: unknown;
  /** For each host, its `ceph_devices` and `ceph_files`. */
  readonly disks: readonly (readonly unknown[])[];
  readonly copies: unknown;
  readonly pools: unknown;
  readonly users: readonly string[];
  readonly osdMemoryBytes: number;
}

/** Ceph supports upgrades from its two previous releases. */
const MOST_RELEASES_AHEAD = 2;

const upgradeProblems = ({ hosts, playHosts, states, version, isVersionChosen }: CephFacts): Problems => {
  const running = Math.max(0, ...Object.values(states).map(({ release }) => release));
  const ahead = integerOf(version.split('.')[0]) - running;
  if (running === 0 || ahead === 0) return [];
  if (ahead < 0 || ahead > MOST_RELEASES_AHEAD)
    return [
      `Cannot change Ceph ${running} to ${version}: Ceph cannot be downgraded, and upgrades at most two releases. Change ceph_version`,
    ];
  if (!isVersionChosen)
    return [`The cluster runs Ceph ${running}, and an upgrade cannot be undone. Set ceph_version to the running version, or to ${version}`];
  const leftOut = missingFrom(playHosts, hosts);
  return problemIf(leftOut.length > 0, `A Ceph upgrade needs all hosts of [cephs], but this run leaves out ${leftOut.join(', ')}`);
};

/** The first reason why this run must not bootstrap or change the Ceph cluster. */
const clusterProblems = (facts: CephFacts): Problems => {
  const members = Object.entries(facts.states).filter(([, { fsids }]) => fsids.length > 0);
  const fsids = [...new Set(members.flatMap(([, state]) => state.fsids))];
  if (fsids.length > 1) {
    const list = members.map(([host, state]) => `${host} has ${state.fsids.join(' and ')}`).join(', ');
    return [`The hosts belong to more than one Ceph cluster: ${list}. Remove the other cluster's hosts from the inventory`];
  }
  if (facts.existingMonitors.length > 0)
    return facts.adminHost === '' ? [`No reachable host has ${facts.adminKeyring}. Restore it on one host`] : upgradeProblems(facts);
  if (fsids.length > 0)
    return [
      `Ceph ${fsids[0]} is already bootstrapped, but none of its monitors is reachable. Start a monitor host, or add it to [cephs] again`,
    ];
  const leftOut = facts.hosts.filter(host => !Object.hasOwn(facts.states, host) || !facts.playHosts.includes(host));
  return problemIf(leftOut.length > 0, `Bootstrapping Ceph needs all hosts of [cephs], but this run leaves out ${leftOut.join(', ')}`);
};

const replicaProblems = ({ disks, copies, pools }: CephFacts): Problems => {
  const diskHosts = disks.filter(ofHost => ofHost.some(isSet)).length;
  const ofPools = Object.values(fieldsOf(pools)).map(pool => ({ copies, ...fieldsOf(pool) }).copies);
  return [...new Set([copies, ...ofPools].map(integerOf))].flatMap(count =>
    problemIf(
      count < 1 || count > diskHosts,
      `Cannot keep ${count} replicas on the ${diskHosts} hosts that have ceph_devices or ceph_files. ` +
        "Change ceph_copies or the pool's copies, or add hosts with disks",
    ),
  );
};

const NAME = /^(?!admin$|csi$|node\.|client\.|cephfs-)[\p{L}\p{N}_][\p{L}\p{N}_.-]*$/u;

export const cephProblems = (facts: CephFacts): Problems => {
  const areCephHosts = (hosts: unknown): boolean =>
    Array.isArray(hosts) && hosts.length > 0 && missingFrom(facts.hosts, hosts.map(textOf)).length === 0;
  return [
    ...clusterProblems(facts),
    ...facts.hosts.flatMap(host =>
      problemIf(
        facts.states[host]?.hasAnother === true,
        `${host} has a monitor of another Ceph cluster in /var/lib/ceph. To use that cluster, set storage_monitors and storage_keyring`,
      ),
    ),
    ...problemIf(
      ![facts.monitors, facts.managers].every(areCephHosts),
      'ceph_monitors and ceph_managers must be lists of hosts of [cephs]',
    ),
    ...replicaProblems(facts),
    ...problemIf(facts.osdMemoryBytes < 2 ** 30, 'ceph_osd_memory must be 1G or more'),
    ...[...Object.keys(fieldsOf(facts.pools)), ...facts.users].flatMap(name =>
      problemIf(
        !NAME.test(name),
        `A pool or user cannot be named ${name}. Use letters, digits and ._-; admin, csi, node.*, client.* and cephfs-* are reserved`,
      ),
    ),
  ];
};
