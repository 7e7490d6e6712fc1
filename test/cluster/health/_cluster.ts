import type { Member } from '../../../src/cluster/etcd/responses.ts';
import { diagnose } from '../../../src/cluster/health/diagnose.ts';
import type { ClusterSpec } from '../../../src/cluster/health/spec.ts';
import type { ClusterState, Component, EtcdStatus, HostState } from '../../../src/cluster/health/state.ts';
import type { Node } from '../../../src/cluster/kubernetes/node.ts';

/** A healthy cluster: h1, h2 and h3 run etcd and the control plane, h1 is the leader and has the VIP, and h4 is a worker. */
const CONTROL_PLANE = ['h1', 'h2', 'h3'];
export const SPEC: ClusterSpec = {
  etcdHosts: CONTROL_PLANE,
  controlPlaneHosts: CONTROL_PLANE,
  vip: '192.0.2.1',
  deploymentMode: 'docker',
  hasUpstreamDefaults: true,
  etcdTls: true,
  etcdctl: 'etcdctl',
  units: [],
};

export const member = (name: string): Member => ({
  id: `id-${name}`,
  name,
  peerUrls: [],
  clientUrls: [`https://${name}`],
  isLearner: false,
});
export const etcd = (name: string, more: Partial<EtcdStatus> = {}): EtcdStatus => ({
  version: '3.5.35',
  clusterId: '7',
  memberId: `id-${name}`,
  leaderId: 'id-h1',
  isLearner: false,
  alarms: [],
  ...more,
});
export const node = (more: Partial<Node> = {}): Node => ({ isReady: true, since: 0, version: '1.34.4', isCordoned: false, ...more });

const OF_WORKER = ['kubelet', 'kube-proxy', 'flannel'];
const OF_CONTROL_PLANE = ['etcd', 'kube-apiserver', 'haproxy', 'keepalived', 'kube-controller-manager', 'kube-scheduler', ...OF_WORKER];
const running = (name: string): Component => ({ name, kind: 'container', state: 'running', restarts: 0, uptimeSeconds: 9000 });

/** The components of a control plane node, with one of them changed. */
export const componentsWith = (name: string, change: Partial<Component>): readonly Component[] =>
  OF_CONTROL_PLANE.map(one => ({ ...running(one), ...(one === name && change) }));

/** What is known about a host on which the probe found nothing. */
export const BLANK = {
  holdsVip: false,
  components: [],
  certificates: [],
  etcd: undefined,
  etcdMembers: [],
  respondingEtcdUrls: [],
  apiServer: undefined,
  apiServerVersion: undefined,
} satisfies Partial<HostState>;

const healthyHost = (name: string, responding: readonly string[]): HostState => {
  const isControlPlane = CONTROL_PLANE.includes(name);
  const components = isControlPlane ? OF_CONTROL_PLANE : OF_WORKER;
  return {
    ...BLANK,
    name,
    spec: {
      isEtcd: isControlPlane,
      isControlPlane,
      isNode: true,
      nodeName: name,
      components,
      certificates: ['/pki/ca.crt'],
      etcdVersion: '3.5.35',
      kubeVersion: '1.34.4',
      minCertificateDays: 30,
      maxDiskPercent: 90,
      settledSeconds: 120,
    },
    probe: 'ok',
    lacksCurl: false,
    isDockerUnresponsive: false,
    isEtcdDataMissing: false,
    holdsVip: name === 'h1',
    components: components.map(running),
    certificates: [{ path: '/pki/ca.crt', daysLeft: 300 }],
    node: node(),
    ...(isControlPlane && {
      etcd: etcd(name),
      etcdMembers: CONTROL_PLANE.map(member),
      respondingEtcdUrls: responding.map(host => `https://${host}`),
      apiServer: { readyStatus: 200, failedChecks: [] },
      apiServerVersion: '1.34.4',
    }),
  };
};

/** How hosts differ from the healthy cluster. */
export type Changes = Readonly<Record<string, Partial<HostState>>>;

export const clusterWith = (changes: Changes): ClusterState => {
  const responding = CONTROL_PLANE.filter(name => ({ etcd: true, ...changes[name] }).etcd !== undefined);
  return { hosts: [...CONTROL_PLANE, 'h4'].map(name => ({ ...healthyHost(name, responding), ...changes[name] })), hasNodeList: true };
};

/** The findings of one check, each as `SEVERITY HOST: MESSAGE => REMEDY`. */
export const findingsOf = (name: string, state: ClusterState): readonly string[] =>
  diagnose(state, SPEC)
    .findings.filter(({ check }) => check === name)
    .map(({ severity, host = 'cluster', message, remedy }) => `${severity} ${host}: ${message} => ${remedy}`);
