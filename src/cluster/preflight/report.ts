import { KplayError } from '../../model/errors.ts';
import { type Cidr, hasAddress, parseCidr } from '../ipv4.ts';

export const KERNEL_MODULES = ['overlay', 'br_netfilter', 'vxlan'] as const;
export type KernelModule = (typeof KERNEL_MODULES)[number];

export interface HostAddress {
  readonly address: string;
  readonly network: Cidr;
  readonly device: string;
}
export interface Route {
  readonly network: Cidr;
  readonly device: string;
  readonly hasGateway: boolean;
}

/** What the inspection found on one host. */
export interface HostReport {
  readonly isRoot: boolean;
  readonly hostname: string;
  readonly kernel: string;
  /** As `uname -m` prints it. */
  readonly machine: string;
  readonly osName: string;
  readonly osVersion: string;
  readonly hasSystemd: boolean;
  readonly packageManager: 'apt' | 'dnf' | undefined;
  /** Undefined on cgroup v1. */
  readonly cgroup2Controllers: readonly string[] | undefined;
  readonly containerdVersion: string | undefined;
  /** Those that are loaded, built in or loadable. */
  readonly modules: readonly string[];
  readonly hasSwap: boolean;
  /** In /var. */
  readonly freeMb: number;
  readonly isSelinuxEnforcing: boolean;
  readonly firewall: string | undefined;
  /** Without the `ip` command no address and no route is known. */
  readonly hasIpCommand: boolean;
  readonly interfaces: readonly string[];
  /** IPv4, without loopback addresses. */
  readonly addresses: readonly HostAddress[];
  /** Of global scope. */
  readonly ipv6Addresses: readonly Omit<HostAddress, 'network'>[];
  /** The one that kplay has installed: `flannel` or `cilium`. */
  readonly podNetwork: string | undefined;
  /** Those that it is configured with. */
  readonly podCidrs: readonly string[];
  /** The main table, lowest metric first. */
  readonly routes: readonly Route[];
  readonly listeningPorts: readonly number[];
  readonly hasEtcdData: boolean;
  /** It has etcd's data or a kubelet's kubeconfig. */
  readonly isMember: boolean;
  /** The `kube_defaults` that it was set up with. */
  readonly defaults: number;
  /** The kubelet configuration of kubeadm or kubespray sets failCgroupV1 to false. */
  readonly kubeletAllowsCgroup1: boolean;
  /** The configuration file of each running keepalived. */
  readonly keepalivedConfigs: readonly string[];
  /** What running etcd processes advertise to clients. */
  readonly etcdUrls: readonly string[];
}

const addressOf = (line: string): readonly HostAddress[] => {
  const [, device = '', address = '', prefix = '/32'] = /^\d+: (\S+)\s+inet ([\d.]+)(\/\d+)?/.exec(line) ?? [];
  const network = parseCidr(`${address}${prefix}`);
  return network === undefined || address.startsWith('127.') ? [] : [{ address, network, device }];
};

/** Routes that begin with a type (blackhole, unreachable) lead to no network and are left out. */
const routeOf = (line: string): readonly Route[] => {
  const [destination = ''] = line.split(' ');
  const network = parseCidr(destination === 'default' ? '0.0.0.0/0' : destination);
  return network === undefined ? [] : [{ network, device: /\sdev (\S+)/.exec(line)?.[1] ?? '', hasGateway: /\svia /.test(line) }];
};

/** Reads the output of `inspectionScript`: lines of a key and its value. Fails with E_PROBE if it is incomplete. */
export const parseReport = (output: string): HostReport => {
  const lines = Map.groupBy(output.split('\n'), line => line.split(' ', 1)[0]);
  const all = (key: string): readonly string[] => (lines.get(key) ?? []).map(line => line.slice(key.length).trim());
  const one = (key: string): string | undefined => all(key)[0];
  if (!lines.has('end')) throw new KplayError('E_PROBE', 'the host inspection did not finish', { detail: output });
  const programs = all('program');
  return {
    isRoot: one('uid') === '0',
    hostname: one('hostname') ?? '',
    kernel: one('kernel') ?? '',
    machine: one('machine') ?? '',
    osName: one('os-name') || 'this operating system',
    osVersion: one('os-version') ?? '',
    hasSystemd: lines.has('systemd'),
    packageManager: programs.includes('dnf') ? 'dnf' : programs.includes('apt-get') ? 'apt' : undefined,
    cgroup2Controllers: one('cgroup2')?.split(' '),
    containerdVersion: /\sv?(\d+\.\d+\.\d+)/.exec(one('containerd') ?? '')?.[1],
    modules: all('module'),
    hasSwap: lines.has('swap'),
    freeMb: Math.floor(Number(one('free-kb') ?? 0) / 1024),
    isSelinuxEnforcing: lines.has('selinux-enforcing'),
    firewall: one('firewall'),
    hasIpCommand: programs.includes('ip'),
    interfaces: all('interface'),
    addresses: all('address').flatMap(addressOf),
    ipv6Addresses: all('ipv6')
      .map(line => line.split(' '))
      .map(([address = '', device = '']) => ({ address, device })),
    podNetwork: one('pod-network'),
    podCidrs: all('pod-cidr'),
    routes: all('route').flatMap(routeOf),
    listeningPorts: all('listening').map(hex => Number.parseInt(hex, 16)),
    hasEtcdData: lines.has('etcd-data'),
    isMember: lines.has('etcd-data') || lines.has('kubelet-conf'),
    defaults: Number(one('defaults')) || 1,
    kubeletAllowsCgroup1: lines.has('kubelet-allows-cgroup1'),
    keepalivedConfigs: all('keepalived').map(file => file || '/etc/keepalived/keepalived.conf'),
    etcdUrls: all('etcd-urls').flatMap(urls => urls.split(',').filter(url => url !== '')),
  };
};

export const deviceWith = ({ addresses }: HostReport, address: string): string | undefined =>
  addresses.find(own => own.address === address)?.device;

/** The route that the kernel takes to an address: the longest prefix. */
export const routeTo = ({ routes }: HostReport, address: string): Route | undefined =>
  routes.filter(({ network }) => hasAddress(network, address)).toSorted((one, other) => other.network.prefix - one.network.prefix)[0];

/** Interfaces that kplay's pod network leaves behind. */
const POD_DEVICE = /^(cni0|flannel\.\d+|cilium_\w+|lxc(_health|[\da-f]{12}))$/;
/** VPNs replace the default route by a few routes this wide. */
const WIDEST_NETWORK = 8;

/** The networks that a host is in or has a route to, without default routes and the pod network's own. */
export const networksOf = ({ addresses, routes }: HostReport): readonly Route[] =>
  [...addresses.map(({ network, device }) => ({ network, device, hasGateway: false })), ...routes].filter(
    ({ network, device }) => network.prefix >= WIDEST_NETWORK && !POD_DEVICE.test(device),
  );
