import type { HostReport } from './report.ts';

/** A host as the inventory describes it. */
export interface InventoryHost {
  readonly name: string;
  readonly nodeName: string;
  readonly address: string;
  readonly isEtcd: boolean;
  readonly isControlPlane: boolean;
  /** It runs a kubelet: it is in `masters` or `nodes`. */
  readonly isNode: boolean;
}

/** Variables that may differ from host to host. An interface that is not set is empty. */
export interface HostSettings {
  readonly nodeInterface: string;
  readonly etcdInterface: string;
  /** Empty if not set. */
  readonly addressIpv6: string;
  readonly turnsSwapOff: boolean;
  readonly makesSelinuxPermissive: boolean;
  readonly opensFirewall: boolean;
  readonly failSwapOn: boolean;
  readonly failCgroupV1: boolean;
  readonly ports: readonly number[];
  readonly minFreeMb: number;
  readonly maxClockSkew: number;
}

export interface Problem {
  readonly problem: string;
  readonly remedy: string;
}

/** What a host's connectivity probes found. */
export interface Connectivity {
  readonly blocked: readonly { readonly address: string; readonly port: number; readonly why: string }[];
  /** The MAC address that answers for the VIP. */
  readonly vipHolder: string | undefined;
  /** The host has no program to probe with. */
  readonly isUnchecked: boolean;
}

/** A host that takes part in the run and was inspected. */
export interface InspectedHost extends InventoryHost {
  readonly settings: HostSettings;
  readonly report: HostReport;
  readonly clockOffset: number;
  readonly connectivity?: Connectivity;
  readonly artifactProblems?: readonly Problem[];
}

/** All that preflight decides on. */
export interface Cluster {
  /** `bootstrap` may create a cluster; `join` adds hosts to one; `upgrade` changes its versions. */
  readonly operation: 'bootstrap' | 'join' | 'upgrade';
  /** The run moves hosts to newer defaults. */
  readonly migrates: boolean;
  readonly defaults: number;
  readonly pattern: string;
  readonly layers: readonly string[];
  readonly kubeVersion: string;
  /** The one that kplay installs with defaults 2. */
  readonly containerdVersion: string;
  readonly vip: string;
  readonly vipPort: number;
  readonly apiPort: number;
  readonly podCidr: string;
  /** The prefix length of each node's part of the pod CIDR. */
  readonly nodePrefix: number;
  readonly serviceCidr: string;
  /** Empty without dual stack. */
  readonly podCidrIpv6: string;
  readonly serviceCidrIpv6: string;
  /** `kube_network`. */
  readonly network: string;
  readonly hasTenants: boolean;
  /** `metallb_addresses`. */
  readonly loadBalancerPool: readonly string[];
  readonly etcdTls: boolean;
  /** Empty if not set. */
  readonly registry: string;
  readonly isRegistryPlainHttp: boolean;
  /** Every host of the cluster, also those that --limit leaves out. */
  readonly inventory: readonly InventoryHost[];
  readonly hosts: readonly InspectedHost[];
}

export const isAdopted = ({ pattern }: Cluster): boolean => pattern === 'adopted';
export const installsUpstream = (cluster: Cluster): boolean => cluster.defaults >= 2 && !isAdopted(cluster);
export const controlPlaneOf = ({ inventory }: Cluster): readonly InventoryHost[] => inventory.filter(host => host.isControlPlane);

/** Whether kplay's keepalived is to assign the VIP. A single control plane node needs none for its own address. */
export const hasFloatingVip = (cluster: Cluster): boolean => {
  const [only, ...others] = controlPlaneOf(cluster);
  const isOwn = others.length === 0 && [only?.address, only?.nodeName].includes(cluster.vip);
  return cluster.layers.includes('loadbalancer') && cluster.vip !== '' && !isOwn;
};

/** Certain only if every control plane node was inspected. */
export const isNewCluster = (cluster: Cluster): boolean =>
  cluster.operation === 'bootstrap' &&
  cluster.hosts.filter(host => host.isControlPlane && !host.report.isMember).length === controlPlaneOf(cluster).length;
