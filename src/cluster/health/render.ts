import { lineWidth, wrapText } from '../../model/text/wrap-text.ts';
import { cordonText } from './checks/nodes.ts';
import type { GroupedFinding } from './diagnose.ts';
import type { ClusterSpec } from './spec.ts';
import { type ClusterState, hostNames, type HostState } from './state.ts';
import { tableLines } from './table.ts';

/** The output of `kplay status`: the desired versions, a row for each host, and the findings. */
export const statusLines = (state: ClusterState, spec: ClusterSpec, findings: readonly GroupedFinding[]): readonly string[] => [
  headline(state, spec),
  ...tableLines([['host', 'etcd', 'API server', 'kubelet', 'node', 'certificates'], ...state.hosts.map(rowOf)]),
  ...(findings.length > 0 ? findings.flatMap(findingLines) : ['No problems found.', ...migrationAdvice(spec)]),
];

const headline = (state: ClusterState, { vip }: ClusterSpec): string => {
  const [first] = state.hosts;
  const desired = `Desired: Kubernetes ${first?.spec.kubeVersion || '-'}, etcd ${first?.spec.etcdVersion || first?.etcd?.version || '-'}.`;
  const holders = hostNames(state, ({ holdsVip }) => holdsVip);
  return vip === '' ? desired : `${desired} VIP ${vip}: ${holders.length > 0 ? `on ${holders.join(', ')}` : 'not on any probed host'}.`;
};

const rowOf = ({ name, spec, probe, etcd, apiServerVersion, node, certificates }: HostState): readonly string[] => {
  const absent = (isExpected: boolean): string => (isExpected ? (probe === 'ok' ? 'down' : '?') : '-');
  const days = Math.min(...certificates.map(({ daysLeft }) => daysLeft));
  return [
    name,
    etcd === undefined ? absent(spec.isEtcd) : `${etcd.version}${etcd.leaderId === etcd.memberId ? ' leader' : ''}`,
    apiServerVersion ?? absent(spec.isControlPlane),
    node?.version || '-',
    node === undefined ? '-' : `${node.isReady ? 'Ready' : 'NotReady'}${node.isCordoned ? `, ${cordonText(node)}` : ''}`,
    certificates.length === 0 ? '-' : days < 0 ? 'expired' : `${days} days`,
  ];
};

const findingLines = ({ severity, hosts, message, remedy }: GroupedFinding): readonly string[] => [
  ...wrapText(`${severity}: ${hosts.length > 0 ? `${hosts.join(', ')}: ` : ''}${message}`, lineWidth(), { atHyphens: false }),
  `    ${remedy}`,
];

const UPSTREAM_DEFAULTS = [
  'upstream images and release files, pinned by a lock file',
  'containerd 2 and the systemd cgroup driver',
  'etcd listening on the cluster address only',
  'unicast VRRP',
  'the taint and the role label on control plane nodes',
];

/** What a Kubernetes cluster that kplay installed lacks of the current defaults. None of it is a fault. */
const migrationAdvice = ({ deploymentMode, controlPlaneHosts, hasUpstreamDefaults, etcdTls }: ClusterSpec): readonly string[] => {
  const lacking = [...(hasUpstreamDefaults ? [] : UPSTREAM_DEFAULTS), ...(etcdTls ? [] : ['TLS for etcd'])];
  if (deploymentMode === 'adopted' || controlPlaneHosts.length === 0 || lacking.length === 0) return [];
  return [
    '',
    "With kplay's current defaults, the cluster would also have:",
    ...lacking.map(feature => `  - ${feature}`),
    ...(hasUpstreamDefaults ? [] : ['To migrate, set kube_defaults=2, then: kplay run migrate.yaml']),
    'See docs/guides/migrate-to-upstream-images.md.',
  ];
};
