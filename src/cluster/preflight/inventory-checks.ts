import type { Severity } from '../finding.ts';
import { type Cluster, controlPlaneOf, hasFloatingVip, type InventoryHost, isAdopted } from './cluster.ts';
import { type ClusterCheck, finding } from './finding.ts';
import { overlaps, parseCidr } from '../ipv4.ts';

const PATTERNS = ['docker', 'systemd', 'systemd-docker', 'static-pods', 'self-hosted', 'adopted'];
export const NODE_NAME = /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/;
/** kube-controller-manager's default for --node-cidr-mask-size. */
export const NODE_PREFIX = 24;

const hasNewHost = ({ hosts }: Cluster): boolean => hosts.some(({ report }) => !report.isMember);
/** A cluster that runs despite the problem can still be repaired, but not extended. */
const errorForNewHosts = (cluster: Cluster): Severity => (hasNewHost(cluster) ? 'error' : 'warning');
const errorUnlessRunning = ({ hosts, operation }: Cluster): Severity =>
  operation === 'bootstrap' && hosts.every(({ report }) => !report.isMember) ? 'error' : 'warning';

const sharing = (hosts: readonly InventoryHost[], key: (host: InventoryHost) => string): readonly (readonly [string, string])[] =>
  [...Map.groupBy(hosts, key)]
    .filter(([, same]) => same.length > 1)
    .map(([value, same]) => [value, same.map(({ name }) => name).join(' and ')]);

const pattern: ClusterCheck = cluster =>
  PATTERNS.includes(cluster.pattern)
    ? []
    : finding(
        'pattern',
        'error',
        `kube_pattern is docker, systemd, systemd-docker, static-pods or self-hosted, and not ${cluster.pattern}`,
        'correct kube_pattern',
      );

const nodeNames: ClusterCheck = ({ inventory }) => {
  const nodes = inventory.filter(host => host.isNode);
  return [
    ...sharing(nodes, host => host.nodeName).map(([name, hosts]) => `${hosts} are both called ${name}`),
    ...nodes.filter(({ nodeName }) => !NODE_NAME.test(nodeName)).map(({ nodeName }) => `${nodeName} is not valid`),
  ].flatMap(what =>
    finding(
      'node-name',
      'error',
      `nodes need names of their own, of lower-case letters, digits, dashes and dots: ${what}`,
      'set node_name',
    ),
  );
};

const addresses: ClusterCheck = cluster =>
  sharing(cluster.inventory, host => host.address).flatMap(([address, hosts]) =>
    finding(
      'node-address',
      errorForNewHosts(cluster),
      `${hosts} have the same node_address ${address}`,
      'list each host once, with its own address',
    ),
  );

const vip: ClusterCheck = cluster => {
  const owner = cluster.inventory.find(({ address, nodeName }) => cluster.vip === address || cluster.vip === nodeName);
  if (owner === undefined || !hasFloatingVip(cluster)) return [];
  return finding(
    'vip',
    owner.isControlPlane ? 'error' : errorForNewHosts(cluster),
    `kube_vip ${cluster.vip} is a ${owner.isControlPlane ? 'control plane node' : 'host'}'s own address (${owner.name})`,
    `set kube_vip to a free address: the VIP moves between the ${controlPlaneOf(cluster).length} control plane nodes`,
  );
};

const cidrs: ClusterCheck = cluster => {
  const [pods, services] = [parseCidr(cluster.podCidr), parseCidr(cluster.serviceCidr)];
  if (pods === undefined || services === undefined || !overlaps(pods, services)) return [];
  const problem = `kube_pod_cidr ${cluster.podCidr} overlaps kube_service_cidr ${cluster.serviceCidr}`;
  return finding('cidr', errorUnlessRunning(cluster), problem, 'choose separate ranges');
};

const podCapacity: ClusterCheck = cluster => {
  const pods = parseCidr(cluster.podCidr);
  const nodes = cluster.inventory.filter(host => host.isNode).length;
  if (pods === undefined || !cluster.layers.includes('network')) return [];
  const capacity = Math.floor(2 ** (cluster.nodePrefix - pods.prefix));
  const problem = `kube_pod_cidr ${cluster.podCidr} has a /${cluster.nodePrefix} for ${capacity} nodes, but there are ${nodes}`;
  return nodes <= capacity ? [] : finding('cidr', errorForNewHosts(cluster), problem, 'choose a larger range');
};

const etcdCount: ClusterCheck = ({ operation, inventory, hosts }) => {
  const count = inventory.filter(host => host.isEtcd).length;
  const empty = hosts.filter(host => host.isEtcd && !host.report.hasEtcdData).length;
  if (operation !== 'bootstrap' || count === 0 || count % 2 === 1 || empty < count) return [];
  return finding(
    'etcd-count',
    'error',
    `cannot bootstrap etcd with ${count} members: they tolerate no more failures than ${count - 1}`,
    'use an odd number of hosts in [etcds]',
  );
};

const etcdTls: ClusterCheck = cluster => {
  const differing = cluster.hosts.filter(({ isEtcd, address, report }) => {
    const own = [address, ...report.addresses.map(one => one.address)];
    // Other addresses are those of an etcd in a user's pod.
    const url = report.etcdUrls.find(one => own.some(host => one.endsWith(`//${host}:2379`)));
    return isEtcd && report.hasEtcdData && url !== undefined && url.startsWith('https:') !== cluster.etcdTls;
  });
  if (differing.length > 0 && !cluster.migrates) {
    const problem = `etcd runs ${cluster.etcdTls ? 'without' : 'with'} TLS, but etcd_tls is ${cluster.etcdTls}`;
    return differing.map(({ name }) => ({
      host: name,
      check: 'etcd-tls',
      severity: 'error',
      message: problem,
      remedy: `set etcd_tls=${!cluster.etcdTls}`,
    }));
  }
  if (cluster.etcdTls || !cluster.inventory.some(host => host.isEtcd)) return [];
  return finding(
    'etcd-tls',
    'warning',
    'etcd uses plain HTTP: any client that reaches port 2379 can read all Secrets',
    'set etcd_tls=true for a new cluster; restrict ports 2379 and 2380 for an existing one',
  );
};

const registry: ClusterCheck = cluster => {
  if (cluster.defaults >= 2 || isAdopted(cluster)) return [];
  if (cluster.registry === '')
    return finding(
      'registry',
      errorForNewHosts(cluster),
      'neither kube_defaults nor registry is set, so there is no source of images',
      "create the inventory with kplay init, or set kube_defaults=2 to use upstream's images",
    );
  return cluster.isRegistryPlainHttp && hasNewHost(cluster)
    ? finding('registry', 'warning', `images are pulled from ${cluster.registry} without verified TLS`, 'set runtime_registry_scheme=https')
    : [];
};

export const INVENTORY_CHECKS: readonly ClusterCheck[] = [
  pattern,
  nodeNames,
  addresses,
  vip,
  cidrs,
  podCapacity,
  etcdCount,
  etcdTls,
  registry,
];
