import { isIP } from 'node:net';
import { type Cluster, controlPlaneOf, hasFloatingVip, type InspectedHost, installsUpstream, isAdopted, isNewCluster } from './cluster.ts';
import { errorUnlessSettled, finding, type HostCheck, isSettled } from './finding.ts';
import { type Cidr, covers, formatCidr, hasAddress, overlaps, parseCidr } from '../ipv4.ts';
import { deviceWith, networksOf, routeTo } from './report.ts';

/** As role cluster finds it (tasks/interface.yml). */
const interfaceOf = ({ settings, report, address }: InspectedHost, { defaults }: Cluster): string | undefined =>
  settings.nodeInterface || (defaults < 2 && report.interfaces.includes('eth0') ? 'eth0' : deviceWith(report, address));

const nodeAddress: HostCheck = (host, cluster) => {
  const { address, report } = host;
  if (!report.hasIpCommand || deviceWith(report, address) !== undefined) return [];
  // With defaults 1 names and NAT work in part, if the interface is known. But an API server cannot advertise a name.
  const worksInPart = cluster.defaults < 2 && interfaceOf(host, cluster) !== undefined && !(host.isControlPlane && isIP(address) === 0);
  const own = report.addresses.map(one => `${one.address} (${one.device})`).join(', ');
  return finding(
    'node-address',
    worksInPart || isAdopted(cluster) ? 'warning' : errorUnlessSettled(host, cluster),
    `node_address ${address} is not an IPv4 address of the host`,
    own === '' ? 'give the host an IPv4 address' : `set node_address for this host to one of ${own}`,
  );
};

const interfaces: HostCheck = (host, cluster) => {
  const { report, settings } = host;
  const named = [
    ['node_interface', host.isNode ? settings.nodeInterface : ''],
    ['etcd_interface', host.isEtcd ? settings.etcdInterface : ''],
  ] as const;
  return named.flatMap(([variable, name]) =>
    name === '' || report.interfaces.includes(name)
      ? []
      : finding(
          'interface',
          errorUnlessSettled(host, cluster),
          `${variable} is ${name}, but the host has no such interface`,
          `remove ${variable} to use the interface that has node_address`,
        ),
  );
};

const portsInUse: HostCheck = ({ report, settings }) => {
  const taken = report.isMember ? [] : settings.ports.filter(port => report.listeningPorts.includes(port));
  return taken.length === 0
    ? []
    : finding(
        'port-in-use',
        'error',
        `port ${taken.join(', ')} is already in use`,
        'stop the process that listens on it (find it with ss -ltnp)',
      );
};

/** Whether the host reaches the VIP without a router, on the interface that keepalived will use. */
export const isVipOnLink = (host: InspectedHost, cluster: Cluster): boolean => {
  const { vip } = cluster;
  const device = interfaceOf(host, cluster);
  const route = routeTo(host.report, vip);
  return (
    deviceWith(host.report, vip) !== undefined ||
    host.report.addresses.some(own => own.device === device && hasAddress(own.network, vip)) ||
    (route !== undefined && !route.hasGateway && route.device === (device ?? route.device))
  );
};

const vipNetwork: HostCheck = (host, cluster) => {
  if (!host.isControlPlane || !hasFloatingVip(cluster) || !host.report.hasIpCommand || isVipOnLink(host, cluster)) return [];
  const alone = installsUpstream(cluster) ? errorUnlessSettled(host, cluster) : 'warning';
  return finding(
    'vip',
    controlPlaneOf(cluster).length > 1 ? 'error' : alone,
    `kube_vip ${cluster.vip} is not in the network of ${interfaceOf(host, cluster) ?? 'any interface'}`,
    'choose a free address in the subnet that the control plane nodes share, or correct node_address or node_interface',
  );
};

const vipInUse: HostCheck = (host, cluster) => {
  const { vip } = cluster;
  const remedy = 'choose a free address for kube_vip';
  const holder = host.connectivity?.vipHolder;
  if (holder !== undefined)
    return finding('vip-in-use', 'error', `kube_vip ${vip} is in use: ${holder} answers ARP requests for it`, remedy);
  const device = deviceWith(host.report, vip);
  return device !== undefined && host.address !== vip && hasFloatingVip(cluster) && isNewCluster(cluster)
    ? finding('vip-in-use', 'error', `kube_vip ${vip} is already assigned to ${device}`, `${remedy}, or remove it from the interface`)
    : [];
};

/** With defaults 1 keepalived comes from an image and can run beside the distribution's. */
const ownKeepalived: HostCheck = (host, cluster) => {
  const config = host.report.keepalivedConfigs.find(file => file.startsWith('/etc/keepalived/'));
  if (config === undefined || !host.isControlPlane || !hasFloatingVip(cluster) || isSettled(host, cluster)) return [];
  return finding(
    'keepalived',
    installsUpstream(cluster) ? 'error' : 'warning',
    `keepalived already runs with ${config}`,
    'stop and disable it, or keep your own load balancer and remove loadbalancer from kube_layers',
  );
};

const overlapOf = (variable: string, range: Cidr, host: InspectedHost, cluster: Cluster): ReturnType<HostCheck> => {
  const overlapping = networksOf(host.report).filter(({ network }) => overlaps(network, range));
  // On a member, routes within the range are those of its network plugin or kube-proxy, whatever they are called.
  const foreign = host.report.isMember ? overlapping.filter(({ network }) => hasAddress(network, host.address)) : overlapping;
  // A wider route through a gateway only loses the part that the cluster takes, which may be unused.
  const conflict = foreign.find(({ network, hasGateway }) => !hasGateway || covers(range, network));
  const found = conflict ?? (host.report.isMember ? undefined : foreign[0]);
  if (found === undefined) return [];
  const isFatal = conflict !== undefined && !host.report.isMember && (installsUpstream(cluster) || hasAddress(range, host.address));
  return finding(
    'cidr',
    isFatal ? 'error' : 'warning',
    `${variable} ${formatCidr(range)} overlaps the host's network ${formatCidr(found.network)} on ${found.device}`,
    isNewCluster(cluster) ? `set ${variable} to a range that your network does not use` : 'move the host or that network out of the range',
  );
};

const cidrOverlap: HostCheck = (host, cluster) =>
  Object.entries({ kube_pod_cidr: cluster.podCidr, kube_service_cidr: cluster.serviceCidr }).flatMap(([variable, text]) => {
    const range = parseCidr(text);
    return range === undefined || !host.isNode ? [] : overlapOf(variable, range, host, cluster);
  });

export const NETWORK_CHECKS: readonly HostCheck[] = [nodeAddress, interfaces, portsInUse, vipNetwork, vipInUse, ownKeepalived, cidrOverlap];
