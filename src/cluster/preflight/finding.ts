import type { Finding as AnyFinding, Severity } from '../finding.ts';
import type { Cluster, InspectedHost } from './cluster.ts';

/** The checks by the names that reports, `preflight_ignore` and docs/getting-started/requirements.md use. */
export const CHECKS = [
  'inspection',
  'root',
  'os',
  'architecture',
  'kernel',
  'kernel-modules',
  'cgroups',
  'containerd',
  'swap',
  'selinux',
  'disk',
  'clock',
  'defaults',
  'node-address',
  'interface',
  'port-in-use',
  'port-blocked',
  'vip',
  'vip-in-use',
  'keepalived',
  'cidr',
  'cidr-change',
  'network',
  'network-change',
  'dual-stack',
  'metallb',
  'pattern',
  'node-name',
  'etcd-count',
  'etcd-tls',
  'registry',
  'artifacts',
] as const;
export type CheckName = (typeof CHECKS)[number];
export type Finding = AnyFinding<CheckName>;

export type HostCheck = (host: InspectedHost, cluster: Cluster) => readonly Finding[];
export type ClusterCheck = (cluster: Cluster) => readonly Finding[];

export const finding = (check: CheckName, severity: Severity, message: string, remedy: string): readonly Finding[] => [
  { check, severity, message, remedy },
];

/** The host has joined, and this run does not change how it is set up. */
export const isSettled = ({ report }: InspectedHost, { defaults }: Cluster): boolean => report.isMember && report.defaults === defaults;

/** A host that has joined evidently works despite the problem, and refusing it would block every repair of its cluster. */
export const errorUnlessSettled = (host: InspectedHost, cluster: Cluster): Severity => (isSettled(host, cluster) ? 'warning' : 'error');

/** One line for each problem, with all the hosts that have it. */
export const findingLines = (findings: readonly Finding[]): readonly string[] =>
  [...Map.groupBy(findings, ({ check, message, remedy }) => `${message.replace(/\.$/, '')} [${check}]. Fix: ${remedy}`)].map(
    ([text, same]) => `${[...new Set(same.map(({ host }) => host ?? 'inventory'))].join(', ')}: ${text}`,
  );
