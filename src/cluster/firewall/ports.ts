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
}

/** Traffic that a host must accept. */
export interface Opening {
  readonly protocol: 'tcp' | 'udp' | 'vrrp';
  /** A port or a range, `30000-32767`; empty for VRRP. */
  readonly ports: string;
  /** The addresses that may send it; undefined: any. */
  readonly peers?: readonly number[];
}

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

/** The ports of a host, by its groups. */
export const openingsOf = (host: string, cluster: ClusterNetwork): readonly Opening[] => {
  const { etcds, masters, nodes, layers } = cluster;
  const peers = (...hosts: readonly string[]): readonly number[] => [...new Set(hosts)].map(name => addressOf(name, cluster));
  const openings: Opening[] = [];
  if (etcds.includes(host))
    openings.push(
      { protocol: 'tcp', ports: '2379', peers: peers(...etcds, ...masters) },
      { protocol: 'tcp', ports: '2380', peers: peers(...etcds) },
    );
  if (masters.includes(host)) {
    openings.push({ protocol: 'tcp', ports: cluster.apiPort });
    if (layers.includes('loadbalancer')) {
      openings.push({ protocol: 'tcp', ports: cluster.vipPort });
      if (masters.length > 1) openings.push({ protocol: 'vrrp', ports: '', peers: peers(...masters) });
    }
  }
  if (runsPods(host, cluster)) {
    // A pod that calls the kubelet of another node, as metrics-server does, arrives with its own node's address.
    const kubelets = peers(...masters, ...nodes);
    openings.push(
      { protocol: 'tcp', ports: cluster.kubeletPort, peers: kubelets },
      { protocol: 'tcp', ports: cluster.nodePorts },
      { protocol: 'udp', ports: cluster.nodePorts },
    );
    if (layers.includes('network')) openings.push({ protocol: 'udp', ports: cluster.vxlanPort, peers: kubelets });
    if (cluster.hasCilium) openings.push({ protocol: 'tcp', ports: CILIUM_HEALTH_PORT, peers: kubelets });
    if (cluster.hasMetallb)
      openings.push(
        { protocol: 'tcp', ports: MEMBERLIST_PORT, peers: kubelets },
        { protocol: 'udp', ports: MEMBERLIST_PORT, peers: kubelets },
      );
  }
  return openings;
};

/** The networks whose traffic a host accepts and forwards. */
export const trustedNetworksOf = (host: string, cluster: ClusterNetwork): readonly string[] =>
  runsPods(host, cluster) ? [cluster.podCidr, cluster.serviceCidr] : [];
