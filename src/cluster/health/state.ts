import type { Member } from '../etcd/responses.ts';
import type { Node } from '../kubernetes/node.ts';
import type { HostSpec } from './spec.ts';

/** The observed cluster. `kplay status --json` prints it. */
export interface ClusterState {
  /** The hosts that were probed, in inventory order. */
  readonly hosts: readonly HostState[];
  /** Whether an API server returned the list of Nodes. */
  readonly hasNodeList: boolean;
  /** The last error in listing the Nodes. */
  readonly nodeListError?: string | undefined;
}

export interface HostState extends ProbeResult {
  readonly name: string;
  readonly spec: HostSpec;
  /** `failed`: SSH connected, but the probe printed nothing. Unless it is `ok`, only `node` is known about the host. */
  readonly probe: 'ok' | 'unreachable' | 'failed';
  readonly node?: Node | undefined;
  /** Those of `spec.certificates` that exist. */
  readonly certificates: readonly Certificate[];
  readonly certificateError?: string | undefined;
}

/** What playbooks/roles/status/files/probe.sh reports about a host. */
export interface ProbeResult {
  /** Set if the probe did not run as root, and so may have missed components and certificates. */
  readonly unprivilegedUser?: string | undefined;
  readonly lacksCurl: boolean;
  readonly isDockerUnresponsive: boolean;
  readonly holdsVip: boolean;
  /** The fullest of the cluster's filesystems, by blocks or by inodes. */
  readonly disk?: { readonly mount: string; readonly usedPercent: number } | undefined;
  /** Those of `spec.components` that are installed. */
  readonly components: readonly Component[];
  /** Undefined if the host's member did not respond. */
  readonly etcd?: EtcdStatus | undefined;
  readonly isEtcdDataMissing: boolean;
  /** The member list as this host's member has it, and the client URLs of the members that responded to this host. */
  readonly etcdMembers: readonly Member[];
  readonly respondingEtcdUrls: readonly string[];
  /** Undefined if the host's API server did not respond. */
  readonly apiServer?: ApiServerStatus | undefined;
  readonly apiServerVersion?: string | undefined;
}

export interface Component {
  readonly name: string;
  readonly kind: 'unit' | 'container' | 'pod';
  /** `running`, `restarting`, or a state of systemd or Docker such as `failed` or `exited`. */
  readonly state: string;
  readonly restarts: number;
  readonly uptimeSeconds: number;
}

export interface EtcdStatus {
  readonly version: string;
  readonly clusterId: string;
  readonly memberId: string;
  /** Undefined while the member has no leader. */
  readonly leaderId?: string | undefined;
  readonly isLearner: boolean;
  readonly alarms: readonly { readonly memberId: string; readonly alarm: string }[];
}

export interface ApiServerStatus {
  /** The HTTP status of /readyz, and the checks that it lists as failed. */
  readonly readyStatus: number;
  readonly failedChecks: readonly string[];
}

export interface Certificate {
  readonly path: string;
  /** Negative once it has expired. */
  readonly daysLeft: number;
}

export const componentOf = ({ components }: HostState, name: string): Component | undefined => components.find(one => one.name === name);

export const isApiReady = ({ apiServer }: HostState): boolean => apiServer?.readyStatus === 200;

/** No part of the cluster is installed on the host. Without root or a responding Docker, that cannot be established. */
export const isBlank = (host: HostState): boolean =>
  host.probe === 'ok' &&
  host.components.length === 0 &&
  host.etcd === undefined &&
  host.apiServer === undefined &&
  host.unprivilegedUser === undefined &&
  !host.isDockerUnresponsive;

export const hostNames = ({ hosts }: ClusterState, matches: (host: HostState) => boolean): readonly string[] =>
  hosts.filter(matches).map(({ name }) => name);

/** False if `--limit` leaves out any of these hosts. */
export const includesAll = ({ hosts }: ClusterState, names: readonly string[]): boolean =>
  names.every(name => hosts.some(host => host.name === name));
