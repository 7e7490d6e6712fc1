import type { Audit, ControlResult, Observation } from './audit.ts';

const LABELS = { pass: 'PASS', fail: 'FAIL', 'not-applicable': 'N/A' } as const;
const ID_WIDTH = 8;
const INDENT = ' '.repeat(6 + ID_WIDTH);
const SHOWN_HOSTS = 5;

const hostList = (hosts: readonly string[]): string =>
  hosts.length > SHOWN_HOSTS ? `${hosts.slice(0, SHOWN_HOSTS).join(', ')} and ${hosts.length - SHOWN_HOSTS} more` : hosts.join(', ');

const controlLines = ({ id, title, status, observations }: ControlResult): readonly string[] => {
  const shown: readonly Observation[] = observations.filter(observation => observation.status === status);
  return [
    `${LABELS[status].padEnd(6)}${id.padEnd(ID_WIDTH)}${title}`,
    ...shown.map(({ hosts, evidence }) => `${INDENT}${hostList(hosts)}: ${evidence}`),
    ...new Set(shown.flatMap(({ fix }) => (fix === undefined ? [] : [`${INDENT}Fix: ${fix}`]))),
  ];
};

/** The report of `kplay audit`. Failures come last, where a terminal shows them. */
export const auditLines = ({ controls, errors }: Audit): readonly string[] => {
  const failed = controls.filter(({ status }) => status === 'fail');
  const passed = controls.filter(({ status }) => status === 'pass').length;
  return [
    ...controls.filter(({ status }) => status !== 'fail').flatMap(controlLines),
    ...failed.flatMap(controlLines),
    ...errors.map(({ host, message }) => `${'ERROR'.padEnd(INDENT.length)}${host}: ${message}`),
    '',
    `CIS Kubernetes Benchmark 1.12: ${passed} passed, ${failed.length} failed, ${controls.length - passed - failed.length} not applicable.`,
    ...(failed.length > 0 ? ['Set variables in the inventory, then apply them with: kplay run site.yaml'] : []),
    ...(errors.length > 0 ? ['The audit is incomplete. Check the hosts with: kplay status'] : []),
  ];
};
