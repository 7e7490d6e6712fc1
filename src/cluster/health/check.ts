import type { Severity } from '../finding.ts';
import type { ClusterSpec } from './spec.ts';
import type { ClusterState, HostState } from './state.ts';

/** What a check returns for each problem that it finds. */
export interface Problem {
  readonly severity: Severity;
  /** Without the host's name, so that hosts with the same problem can share a line. */
  readonly message: string;
  /** The arguments of the `kplay` command to run next. A function gets the affected hosts, separated by commas. */
  readonly command: string | ((hosts: string) => string);
}

/** A named health check: a pure function of the spec and the observed state. */
export interface HealthCheck {
  readonly name: string;
  run(state: ClusterState, spec: ClusterSpec): readonly (Problem & { readonly host?: string })[];
}

type Problems = Problem | readonly Problem[] | undefined;
const listOf = (problems: Problems): readonly Problem[] => [problems ?? []].flat();

/** A check of the cluster as a whole. Returns undefined if the cluster passes. */
export const clusterCheck = (name: string, check: (state: ClusterState, spec: ClusterSpec) => Problems): HealthCheck => ({
  name,
  run: (state, spec) => listOf(check(state, spec)),
});

/** A check of each host, including unreachable ones. Returns undefined if the host passes. */
export const hostCheck = (name: string, check: (host: HostState, state: ClusterState, spec: ClusterSpec) => Problems): HealthCheck => ({
  name,
  run: (state, spec) => state.hosts.flatMap(host => listOf(check(host, state, spec)).map(problem => ({ ...problem, host: host.name }))),
});

/** A fault on an etcd host brings the cluster closer to losing its quorum. */
export const criticalOnEtcd = ({ spec }: HostState): Severity => (spec.isEtcd ? 'critical' : 'error');
