import { expect, test } from 'vitest';
import { HEALTH_CHECKS } from '../../../src/cluster/health/checks/index.ts';
import { diagnose } from '../../../src/cluster/health/diagnose.ts';
import type { ClusterState } from '../../../src/cluster/health/state.ts';
import { BLANK, type Changes, clusterWith, componentsWith, etcd, findingsOf, member, node, SPEC } from './_cluster.ts';

const UNREACHABLE = { ...BLANK, probe: 'unreachable' } as const;
const DOWN = { etcd: undefined };
const LEADERLESS = { etcd: etcd('h1', { leaderId: undefined }) };
const NO_API = { apiServer: undefined };
const alarm = (name: string) => ({ etcd: etcd('h1', { alarms: [{ memberId: 'id-h2', alarm: name }] }) });
const runsEtcd = (version: string) => ({ etcd: etcd('h1', { version }) });
const daysLeft = (days: number) => ({ certificates: [{ path: '/pki/ca.crt', daysLeft: days }] });

/** The check, how the cluster differs from a healthy one, and the check's only finding. */
const CASES: readonly (readonly [check: string, changes: Changes, finding: RegExp, cluster?: Partial<ClusterState>])[] = [
  ['etcd-cluster-id', { h2: { etcd: etcd('h2', { clusterId: '8' }) } }, /^critical cluster: .*different clusters.* member list/],
  ['etcd-leader', { h2: { etcd: etcd('h2', { leaderId: 'id-h2' }) } }, /^critical cluster: .*different leaders/],
  ['etcd-quorum', { h1: LEADERLESS, h2: DOWN, h3: DOWN }, /has lost quorum: 1 of 3 members respond, 2 needed => .* --tags etcd$/],
  ['etcd-quorum', { h1: LEADERLESS, h2: UNREACHABLE, h3: DOWN }, /may have lost quorum.* => kplay exec h2 -m ping$/],
  ['etcd-quorum', { h1: LEADERLESS, h2: BLANK, h3: BLANK }, /has lost quorum.* => kplay run etcd-restore.yaml$/],
  [
    'etcd-alarms',
    { h1: alarm('CORRUPT'), h3: alarm('CORRUPT') },
    /member h2 has corrupt data => kplay run etcd-replace.yaml -e member=h2$/,
  ],
  ['etcd-alarms', { h1: alarm('NOSPACE') }, /rejects writes: member h2 raised the NOSPACE alarm => kplay exec h1 .*defrag.*alarm disarm/],
  ['etcd-failure-tolerance', { h3: DOWN }, /^critical cluster: etcd has 2 of 3 members up.* => kplay run k8s.yaml --tags etcd$/],
  ['etcd-failure-tolerance', { h3: BLANK }, /^critical .* => kplay run replace.yaml -e lost=h3$/],
  ['etcd-failure-tolerance', { h1: { etcdMembers: ['h1', 'h2'].map(member) } }, /^warning .*even number.*scale-out.yaml -e new=h3$/],
  ['etcd-learner', { h2: { etcd: etcd('h2', { isLearner: true }) } }, /^warning h2: .*learner.* -e member=h2$/],
  ['etcd-known-issues', { h1: runsEtcd('3.5.1') }, /^critical h1: etcd 3.5.1 .*can corrupt data.*upgrade.yaml --limit etcds/],
  ['etcd-known-issues', { h1: runsEtcd('3.5.5') }, /^warning h1: etcd 3.5.5 .*defragmentation/],
  ['etcd-version', { h1: runsEtcd('3.5.9') }, /etcd runs 3.5.9, but the inventory has 3.5.35 => .*upgrade.yaml --limit etcds --check$/],
  ['etcd-version', { h1: runsEtcd('3.6.16') }, /set etcd_version=3.6.16 in the inventory => kplay status -e etcd_version=3.6.16$/],
  ['etcd-running', { h2: { components: componentsWith('etcd', { state: 'exited' }) } }, /^critical h2: .*\(exited\).*docker start etcd/],
  ['etcd-running', { h2: { ...DOWN, isEtcdDataMissing: true } }, /do not start etcd manually => kplay run k8s.yaml --tags etcd$/],
  ['etcd-running', { h2: DOWN }, /etcd is running but not responding => kplay exec h2 -a 'docker logs --tail 20 etcd'$/],
  ['etcd-running', { h2: { ...BLANK, isDockerUnresponsive: true } }, /^critical h2: etcd is not responding/],
  ['api-available', { h1: NO_API, h2: NO_API, h3: NO_API }, /^critical cluster: no API server is ready => .* --tags etcd,masters$/],
  ['api-available', { h1: NO_API, h2: NO_API, h3: UNREACHABLE }, /=> kplay exec h3 -m ping$/],
  ['apiserver-running', { h2: { apiServer: { readyStatus: 503, failedChecks: ['etcd'] } } }, /^error h2: .*returns 503 \(failed: etcd\)/],
  ['apiserver-running', { h2: NO_API }, /^error h2: the API server is running but not responding/],
  ['vip', { h1: { holdsVip: false } }, /^critical cluster: the VIP 192.0.2.1 is not assigned.*docker logs --tail 20 keepalived/],
  ['vip', { h3: { holdsVip: true } }, /assigned to several hosts: h1, h3/],
  ['certificates-valid', { h4: daysLeft(-1) }, /^critical h4: certificates have expired: ca.crt => kplay run renew.yaml$/],
  ['certificates-expiring', { h3: daysLeft(30), h4: daysLeft(29) }, /^warning h4: certificates expire in 29 days: ca.crt/],
  ['certificates-present', { h3: BLANK, h4: { certificates: [] } }, /^critical h4: certificates are missing: ca.crt => .* --tags pki$/],
  ['certificates-present', { h4: { certificateError: 'not PEM' } }, /cannot read the certificates: not PEM/],
  ['host-reachable', { h3: UNREACHABLE }, /^critical h3: unreachable over SSH => kplay exec h3 -m ping$/],
  ['host-reachable', { h4: { ...BLANK, probe: 'failed' } }, /^error h4: .*probe failed or timed out/],
  ['docker', { h3: { isDockerUnresponsive: true, unprivilegedUser: 'ann' }, h4: { isDockerUnresponsive: true } }, /^error h4: Docker/],
  ['disk-space', { h3: { disk: { mount: '/', usedPercent: 89 } }, h4: { disk: { mount: '/var', usedPercent: 90 } } }, /h4: \/var is 90%/],
  ['cluster-installed', { h4: BLANK }, /installed on h4 => kplay run site.yaml$/, { hasNodeList: false }],
  ['components-installed', { h2: { components: componentsWith('', {}).slice(1) } }, /^critical h2: .*missing: etcd => .* --tags etcd$/],
  ['loadbalancer-running', { h2: { components: componentsWith('haproxy', { kind: 'unit', state: 'failed' }) } }, /systemctl start haproxy/],
  ['controllers-running', { h2: { components: componentsWith('kube-scheduler', { kind: 'pod', state: 'exited' }) } }, /tail -n 20 \/var/],
  ['kubelet-running', { h2: { components: componentsWith('kubelet', { state: 'restarting' }) } }, /^error h2: kubelet is crash-looping/],
  [
    'network-running',
    {
      h1: { components: componentsWith('flannel', { restarts: 3, uptimeSeconds: 120 }) },
      h2: { components: componentsWith('flannel', { restarts: 2, uptimeSeconds: 5 }) },
      h3: { components: componentsWith('flannel', { restarts: 3, uptimeSeconds: 5 }) },
    },
    /^error h3: flannel is crash-looping/,
  ],
  ['node-list', {}, /cannot list the Nodes .*: HTTP 401 => .* --tags pki$/, { hasNodeList: false, nodeListError: 'HTTP\n401' }],
  ['node-reinstalled', { h4: BLANK }, /^error h4: .* => kplay run replace.yaml -e lost=h4$/],
  ['node-ready', { h4: { node: node({ isReady: false }) } }, /^error h4: the Node is NotReady/],
  ['node-registered', { h4: { node: undefined } }, /^error h4: not registered as a Node => kplay run site.yaml$/],
  ['node-registered', { h4: { ...BLANK, node: undefined } }, /=> kplay run scale-out.yaml -e new=h4$/],
  ['node-cordoned', { h4: { node: node({ isCordoned: true, cordonOwner: 'ann', cordonRun: 'r1' }) } }, /by ann \(run r1\).* -e node=h4$/],
  ['kubernetes-version', { h2: { apiServerVersion: '1.33.9' } }, /^warning h2: the API server runs 1.33.9.*upgrade.yaml --check$/],
  ['kubernetes-version', { h4: { node: node({ version: '1.34.10' }) } }, /=> kplay status -e kube_version=1.34.10$/],
  ['kubelet-version', { h4: { node: node({ version: '1.33.9' }) } }, /^warning h4: the kubelet runs 1.33.9/],
  ['curl', { h4: { lacksCurl: true } }, /^error h4: curl is not installed/],
  ['root', { h4: { unprivilegedUser: 'ann' } }, /^warning h4: probed as ann.* => kplay status --become$/],
];

test.for(CASES)('%s: case %#', ([check, changes, finding, cluster]) => {
  expect(findingsOf(check, { ...clusterWith(changes), ...cluster })).toEqual([expect.stringMatching(finding)]);
});

test('every check has a unique name and a case above', () => {
  expect(HEALTH_CHECKS.map(({ name }) => name).toSorted()).toEqual([...new Set(CASES.map(([check]) => check))].toSorted());
});

test('a healthy cluster has no findings', () => {
  expect(diagnose(clusterWith({}), SPEC).findings).toEqual([]);
});

test('nothing is concluded about the quorum, the API or the VIP from hosts that --limit leaves out', () => {
  const state = clusterWith({ h2: { ...DOWN, ...NO_API } });
  const { findings } = diagnose({ ...state, hosts: state.hosts.filter(({ name }) => name === 'h2') }, SPEC);
  expect(findings.map(({ check }) => check)).toEqual(['etcd-running', 'apiserver-running']);
});

test('an unreachable control plane node may have the VIP', () => {
  expect(findingsOf('vip', clusterWith({ h1: UNREACHABLE }))).toEqual([]);
});
