import type { Cluster, HostSettings, InspectedHost } from '../../../src/cluster/preflight/cluster.ts';
import { type HostReport, parseReport } from '../../../src/cluster/preflight/report.ts';

/** Inspection lines of an interface with its address and subnet route. */
export const nic = (device: string, address: string, prefix = 24): string =>
  `interface ${device}
address 2: ${device}    inet ${address}/${prefix} scope global ${device}\\       valid_lft forever preferred_lft forever
route ${address}/${prefix} dev ${device} proto kernel scope link src ${address}`;

/** A fresh Debian 13 server with these network lines. */
export const reportOf = (network: string, changes: Partial<HostReport> = {}): HostReport => ({
  ...parseReport(`uid 0
hostname debian
kernel 6.12.48+deb13-amd64
machine x86_64
os-name Debian GNU/Linux 13 (trixie)
os-version 13
systemd
program apt-get
program ip
cgroup2 cpuset cpu io memory hugetlb pids rdma misc
free-kb 50000000
module overlay
module br_netfilter
module vxlan
interface lo
address 1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever
${network}
listening 0016
end`),
  ...changes,
});

const SETTINGS: HostSettings = {
  nodeInterface: '',
  etcdInterface: '',
  addressIpv6: '',
  turnsSwapOff: true,
  makesSelinuxPermissive: false,
  opensFirewall: true,
  failSwapOn: true,
  failCgroupV1: true,
  ports: [2379, 6443, 10250],
  minFreeMb: 2000,
  maxClockSkew: 5,
};

export type HostChanges = Partial<Omit<InspectedHost, 'report' | 'settings'>> & {
  readonly report?: Partial<HostReport>;
  readonly settings?: Partial<HostSettings>;
  /** More inspection lines. */
  readonly network?: string;
};

export const addressOf = (number: number): string => `10.0.${Math.floor(number / 80)}.${10 + (number % 80)}`;

/** h1 to h3 are control plane nodes with etcd. */
export const hostOf = (number: number, { report, settings, network = '', ...changes }: HostChanges = {}): InspectedHost => ({
  name: `h${number}`,
  nodeName: `h${number}`,
  address: addressOf(number),
  isEtcd: number <= 3,
  isControlPlane: number <= 3,
  isNode: true,
  clockOffset: 0,
  report: reportOf(`${nic('eno1', addressOf(number), 20)}\nroute default via 10.0.0.1 dev eno1\n${network}`, report),
  settings: { ...SETTINGS, ...settings },
  ...changes,
});

export const clusterOf = (hosts: readonly InspectedHost[], changes: Partial<Cluster> = {}): Cluster => ({
  operation: 'bootstrap',
  migrates: false,
  defaults: 2,
  pattern: 'static-pods',
  layers: ['loadbalancer', 'proxy', 'network', 'dns'],
  kubeVersion: '1.37.3',
  containerdVersion: '2.3.7',
  vip: '10.0.0.100',
  vipPort: 8443,
  apiPort: 6443,
  podCidr: '10.244.0.0/16',
  nodePrefix: 24,
  serviceCidr: '10.96.0.0/16',
  podCidrIpv6: '',
  serviceCidrIpv6: '',
  network: '',
  hasTenants: false,
  loadBalancerPool: [],
  etcdTls: true,
  registry: '',
  isRegistryPlainHttp: false,
  inventory: hosts,
  hosts,
  ...changes,
});
