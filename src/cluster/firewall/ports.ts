import { isIPv4 } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import { addressNumber } from '../ipv4.ts';

/** What decides which ports a cluster's hosts open. Groups list inventory names. */
export interface ClusterNetwork {
  readonly addresses: Readonly<Record<string, string>>;
  readonly etcds: readonly string[];
  readonly masters: readonly string[];
  readonly nodes: readonly string[];
  readonly layers: readonly string[];
  readonly apiPort: string;
  readonly vipPort: string;
  readonly kubeletPort: string;
  readonly vxlanPort: string;
  readonly hasCilium: boolean;
  readonly hasMetallb: boolean;
  /** `30000-32767`. */
  readonly nodePorts: string;
  readonly podCidr: string;
  readonly serviceCidr: string;
  readonly platform: PlatformNetwork;
}

/** The same for the platform's parts. A part that is not in use has no hosts. */
interface PlatformNetwork {
  readonly cephs: readonly string[];
  readonly registries: readonly string[];
  /** The hosts that share the VIP of the ingress. */
  readonly ingresses: readonly string[];
  readonly monitored: readonly string[];
  readonly metricsServers: readonly string[];
  readonly registryPort: string;
  readonly registryPeerPort: string;
  readonly ingressPorts: readonly string[];
  /** Of Prometheus and Alertmanager. */
  readonly metricsPorts: readonly string[];
  readonly gossipPort: string;
  readonly exporterPort: string;
}

/** Traffic that a host must accept. */
export interface Opening {
  readonly protocol: 'tcp' | 'udp' | 'vrrp';
  /** A port or a range, `30000-32767`; empty for VRRP. */
  readonly ports: string;
  /** The addresses that may send it; undefined: any. */
  readonly peers?: readonly number[];
}

/** Traffic between hosts, by their inventory names. */
interface Flow extends Omit<Opening, 'peers'> {
  readonly to: readonly string[];
  /** Undefined: from anywhere. */
  readonly from?: readonly string[];
}

/** The monitors' two protocols, and the range from which OSDs, managers and metadata servers choose. */
const CEPH_PORTS = ['3300', '6789', '6800-7568'];

/** Where MetalLB's speakers detect that a node is down. */
const MEMBERLIST_PORT = '7946';

/** Where Cilium's agents probe one another. */
const CILIUM_HEALTH_PORT = '4240';

const addressOf = (host: string, { addresses }: ClusterNetwork): number => {
  const address = addresses[host] ?? host;
  if (isIPv4(address)) return addressNumber(address);
  throw new KplayError(
    'E_INVENTORY',
    `firewall rules need the IPv4 address of ${host}, which is "${address}": set node_address for it, or host_firewall=keep`,
  );
};

const runsPods = (host: string, { masters, nodes }: ClusterNetwork): boolean => masters.includes(host) || nodes.includes(host);

const vrrpAmong = (hosts: readonly string[]): readonly Flow[] =>
  hosts.length > 1 ? [{ to: hosts, protocol: 'vrrp', ports: '', from: hosts }] : [];

const clusterFlows = (cluster: ClusterNetwork): readonly Flow[] => {
  const { etcds, masters, nodes, layers } = cluster;
  const kubelets = [...masters, ...nodes];
  const balancers = layers.includes('loadbalancer') ? masters : [];
  const amongNodes = (isUsed: boolean, protocol: Flow['protocol'], ports: string): readonly Flow[] =>
    isUsed ? [{ to: kubelets, protocol, ports, from: kubelets }] : [];
  return [
    { to: etcds, protocol: 'tcp', ports: '2379', from: [...etcds, ...masters] },
    { to: etcds, protocol: 'tcp', ports: '2380', from: etcds },
    { to: masters, protocol: 'tcp', ports: cluster.apiPort },
    { to: balancers, protocol: 'tcp', ports: cluster.vipPort },
    ...vrrpAmong(balancers),
    // A pod that calls the kubelet of another node, as metrics-server does, arrives with its own node's address.
    { to: kubelets, protocol: 'tcp', ports: cluster.kubeletPort, from: kubelets },
    { to: kubelets, protocol: 'tcp', ports: cluster.nodePorts },
    { to: kubelets, protocol: 'udp', ports: cluster.nodePorts },
    ...amongNodes(layers.includes('network'), 'udp', cluster.vxlanPort),
    ...amongNodes(cluster.hasCilium, 'tcp', CILIUM_HEALTH_PORT),
    ...amongNodes(cluster.hasMetallb, 'tcp', MEMBERLIST_PORT),
    ...amongNodes(cluster.hasMetallb, 'udp', MEMBERLIST_PORT),
  ];
};

const platformFlows = ({ masters, nodes, platform }: ClusterNetwork): readonly Flow[] => {
  const { cephs, registries, ingresses, monitored, metricsServers } = platform;
  return [
    ...CEPH_PORTS.map((ports): Flow => ({ to: cephs, protocol: 'tcp', ports, from: [...cephs, ...masters, ...nodes] })),
    { to: registries, protocol: 'tcp', ports: platform.registryPort },
    { to: registries, protocol: 'tcp', ports: platform.registryPeerPort, from: registries },
    ...vrrpAmong(registries),
    ...platform.ingressPorts.map((ports): Flow => ({ to: ingresses, protocol: 'tcp', ports })),
    ...vrrpAmong(ingresses),
    ...platform.metricsPorts.map((ports): Flow => ({ to: metricsServers, protocol: 'tcp', ports, from: monitored })),
    { to: metricsServers, protocol: 'tcp', ports: platform.gossipPort, from: metricsServers },
    { to: metricsServers, protocol: 'udp', ports: platform.gossipPort, from: metricsServers },
    { to: monitored, protocol: 'tcp', ports: platform.exporterPort, from: metricsServers },
  ];
};

/** The ports of a host, by its groups. Each has one opening, also VRRP on a host with several VIPs. */
export const openingsOf = (host: string, cluster: ClusterNetwork): readonly Opening[] => {
  const flows = [...clusterFlows(cluster), ...platformFlows(cluster)].filter(({ to }) => to.includes(host));
  return Array.from(Map.groupBy(flows, ({ protocol, ports }) => `${protocol} ${ports}`).values(), same => {
    const { protocol, ports } = same[0]!;
    if (same.some(({ from }) => from === undefined)) return { protocol, ports };
    return { protocol, ports, peers: Array.from(new Set(same.flatMap(({ from = [] }) => from)), name => addressOf(name, cluster)) };
  });
};

/** The networks whose traffic a host accepts and forwards. */
export const trustedNetworksOf = (host: string, cluster: ClusterNetwork): readonly string[] =>
  runsPods(host, cluster) ? [cluster.podCidr, cluster.serviceCidr] : [];
