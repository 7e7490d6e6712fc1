import { covers, parseCidr } from '../ipv4.ts';
import { isInPool } from '../network/metallb.ts';
import { isBefore } from '../versions/version.ts';
import { installsUpstream } from './cluster.ts';
import { type ClusterCheck, errorUnlessSettled, finding, type HostCheck } from './finding.ts';
import { deviceWith } from './report.ts';

const upstreamOnly: ClusterCheck = cluster => {
  const used = {
    'kube_network=flannel': cluster.network === 'flannel',
    'kube_network=cilium': cluster.network === 'cilium',
    metallb_addresses: cluster.loadBalancerPool.length > 0,
    kube_pod_cidr_ipv6: cluster.podCidrIpv6 !== '',
  };
  return Object.entries(used).flatMap(([setting, isUsed]) =>
    isUsed && !installsUpstream(cluster)
      ? finding(
          'network',
          'error',
          `${setting} needs kube_defaults=2 and a cluster that kplay installed`,
          'remove it, or run migrate.yaml first',
        )
      : [],
  );
};

const networkLayer: ClusterCheck = ({ network, layers, hasTenants }) => {
  if (!layers.includes('network')) return [];
  if (network === 'none')
    return finding('network', 'error', 'kube_network is none, but kube_layers has network', 'remove network from kube_layers');
  return hasTenants && network === ''
    ? finding('network', 'error', 'kube_tenants is set, but the cluster enforces no NetworkPolicy', 'set kube_network=flannel')
    : [];
};

const bothCidrs: ClusterCheck = ({ podCidrIpv6, serviceCidrIpv6 }) =>
  (podCidrIpv6 === '') === (serviceCidrIpv6 === '')
    ? []
    : finding('dual-stack', 'error', 'dual stack needs both kube_pod_cidr_ipv6 and kube_service_cidr_ipv6', 'set both, or neither');

const pool: ClusterCheck = ({ loadBalancerPool, vip, inventory, hosts }) =>
  [{ name: 'kube_vip', address: vip }, ...inventory, ...hosts.map(({ name, settings }) => ({ name, address: settings.addressIpv6 }))]
    .filter(({ address }) => isInPool(address, loadBalancerPool))
    .flatMap(({ name, address }) =>
      finding('metallb', 'error', `metallb_addresses contains ${address}, the address of ${name}`, 'list only unused addresses'),
    );

/** Running pods would keep the addresses and routes of the previous plugin, and both use the same VXLAN port. */
const networkChange: HostCheck = ({ report: { isMember, podNetwork } }, { network, layers }) =>
  !isMember || podNetwork === undefined || !layers.includes('network') || podNetwork === (network || 'flannel')
    ? []
    : finding(
        'network-change',
        'error',
        `kube_network cannot change in a running cluster: the node has ${podNetwork}`,
        `set kube_network=${podNetwork}, or create a new cluster`,
      );

const CILIUM_OLDEST_KERNEL = '5.10';
const ciliumKernel: HostCheck = (host, cluster) =>
  cluster.network === 'cilium' && host.isNode && isBefore(host.report.kernel, CILIUM_OLDEST_KERNEL)
    ? finding(
        'kernel',
        errorUnlessSettled(host, cluster),
        `kernel ${host.report.kernel} is older than ${CILIUM_OLDEST_KERNEL}, which Cilium needs`,
        'upgrade the kernel, or use kube_network=flannel',
      )
    : [];

/** A node keeps its pod subnets for life. An IPv4 range can still grow around them. */
const podCidrChange: HostCheck = ({ report }, { podCidr, podCidrIpv6, layers }) => {
  const [ipv4, ipv6 = ''] = report.podCidrs;
  if (ipv4 === undefined || !report.isMember || !layers.includes('network')) return [];
  const [running, wanted] = [parseCidr(ipv4), parseCidr(podCidr)];
  const changed = [
    ...(running !== undefined && wanted !== undefined && !covers(wanted, running) ? [['kube_pod_cidr', ipv4]] : []),
    ...(ipv6 === podCidrIpv6 ? [] : [['kube_pod_cidr_ipv6', ipv6]]),
  ];
  return changed.flatMap(([variable, value]) =>
    finding(
      'cidr-change',
      'error',
      `${variable} cannot change in a running cluster: the node has ${value || 'none'}`,
      value === '' ? `remove ${variable}, or create a new cluster` : `set ${variable}=${value}, or create a new cluster`,
    ),
  );
};

const ipv6Address: HostCheck = ({ isNode, address, report, settings: { addressIpv6 } }, { podCidrIpv6 }) => {
  if (podCidrIpv6 === '' || !isNode || !report.hasIpCommand) return [];
  const device = deviceWith(report, address);
  const own = report.ipv6Addresses.filter(one => one.device === device).map(one => one.address);
  return isInPool(addressIpv6, own)
    ? []
    : finding(
        'dual-stack',
        'error',
        `node_address_ipv6 ${addressIpv6 === '' ? 'is not set' : `${addressIpv6} is not an address of ${device}`}`,
        own.length === 0 ? `give ${device} a static IPv6 address` : `set node_address_ipv6 for this host to one of ${own.join(', ')}`,
      );
};

const ipv6Firewall: HostCheck = ({ isNode, report }, { podCidrIpv6 }) =>
  podCidrIpv6 === '' || !isNode || report.firewall === undefined
    ? []
    : finding(
        'dual-stack',
        'warning',
        `kplay opens ${report.firewall} for IPv4 only`,
        'allow VXLAN between the IPv6 addresses of the nodes, and the IPv6 pod and Service CIDRs',
      );

export const POD_NETWORK_CHECKS: readonly ClusterCheck[] = [upstreamOnly, networkLayer, bothCidrs, pool];
export const POD_NETWORK_HOST_CHECKS: readonly HostCheck[] = [networkChange, ciliumKernel, podCidrChange, ipv6Address, ipv6Firewall];
