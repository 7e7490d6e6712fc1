export interface DiscoveredNode {
  readonly name: string;
  /** Its InternalIP. */
  readonly address: string;
  readonly labels: readonly string[];
}

export interface AdoptedHost {
  readonly name: string;
  readonly address: string;
  readonly groups: readonly string[];
}

const CONTROL_PLANE_LABELS: ReadonlySet<string> = new Set(['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master']);
const LOOPBACK: ReadonlySet<string> = new Set(['127.0.0.1', '::1', 'localhost']);

/**
 * The inventory of a running cluster: its Nodes, then the hosts that run only etcd. An etcd endpoint on the loopback means stacked etcd:
 * each control plane node has a member.
 */
export const adoptedHosts = (nodes: readonly DiscoveredNode[], etcdAddresses: readonly string[]): readonly AdoptedHost[] => {
  const isStacked = etcdAddresses.some(address => LOOPBACK.has(address));
  const registered = nodes.map(({ name, address, labels }) => {
    const isControlPlane = labels.some(label => CONTROL_PLANE_LABELS.has(label));
    const hasMember = etcdAddresses.includes(address) || (isControlPlane && isStacked);
    return { name, address, groups: [isControlPlane ? 'masters' : 'nodes', ...(hasMember ? ['etcds'] : [])] };
  });
  const external = etcdAddresses.filter(address => !LOOPBACK.has(address) && !nodes.some(node => node.address === address));
  return [...registered, ...external.map(address => ({ name: address, address, groups: ['etcds'] }))];
};
