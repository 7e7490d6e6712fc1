import { type Finding, SEVERITIES } from '../finding.ts';
import type { Problem } from './check.ts';
import { HEALTH_CHECKS } from './checks/index.ts';
import type { ClusterSpec } from './spec.ts';
import type { ClusterState } from './state.ts';

/** A finding that hosts with the same problem share, with one command for all of them. */
export interface GroupedFinding extends Omit<Finding, 'host'> {
  /** Empty for a problem of the cluster as a whole. */
  readonly hosts: readonly string[];
}

export interface Diagnosis {
  /** One for each problem of each host, worst first. */
  readonly findings: readonly Finding[];
  readonly grouped: readonly GroupedFinding[];
}

/** Runs all health checks. `options`, such as `-i prod`, are appended to every suggested command. */
export const diagnose = (state: ClusterState, spec: ClusterSpec, options = ''): Diagnosis => {
  const remedyOf = (command: Problem['command'], hosts: string): string =>
    `kplay ${typeof command === 'string' ? command : command(hosts)} ${options}`.trimEnd();
  const problems = HEALTH_CHECKS.flatMap(({ name, run }) => run(state, spec).map(problem => ({ check: name, ...problem }))).toSorted(
    (one, other) => SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity),
  );
  const groups = Map.groupBy(problems, ({ check, severity, message, command }) =>
    [check, severity, message, remedyOf(command, '')].join('\n'),
  );
  return {
    findings: problems.map(({ command, ...rest }) => ({ ...rest, remedy: remedyOf(command, rest.host ?? '') })),
    grouped: [...groups.values()].map(group => {
      const { check, severity, message, command } = group[0]!;
      const hosts = group.flatMap(({ host }) => host ?? []);
      return { check, severity, hosts, message, remedy: remedyOf(command, hosts.join(',')) };
    }),
  };
};
