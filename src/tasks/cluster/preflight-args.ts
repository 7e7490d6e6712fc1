import * as z from 'zod';
import type { Cluster, InspectedHost, InventoryHost } from '../../cluster/preflight/cluster.ts';
import { parseReport } from '../../cluster/preflight/report.ts';
import { bool, choice, int, list, listOf, str } from '../arguments/args.ts';

const inventoryHost = () => z.strictObject({ name: str, node_name: str, node_address: str });

const inspectedHost = () =>
  inventoryHost().extend({
    inspection: str,
    clock_offset: int,
    node_interface: str,
    etcd_interface: str,
    node_address_ipv6: str,
    host_swap: choice('keep', 'off'),
    host_selinux: choice('keep', 'permissive'),
    host_firewall: choice('keep', 'open'),
    fail_swap_on: bool,
    fail_cgroup_v1: bool,
    ports: listOf(int),
    min_free_mb: int,
    max_clock_skew: int,
    artifact_problems: z.array(z.object({ problem: str, remedy: str })),
  });

/** The variable `preflight_cluster` of role preflight. */
export const clusterArg = () =>
  z
    .strictObject({
      operation: choice('bootstrap', 'join', 'upgrade'),
      migrates: bool,
      defaults: int,
      pattern: str,
      layers: list,
      kube_version: str,
      containerd_version: str,
      vip: str,
      vip_port: int,
      api_port: int,
      pod_cidr: str,
      node_cidr_mask_size: int,
      service_cidr: str,
      pod_cidr_ipv6: str,
      service_cidr_ipv6: str,
      network: str,
      has_tenants: bool,
      metallb_addresses: list,
      etcd_tls: bool,
      registry: str,
      registry_scheme: str,
      etcds: list,
      masters: list,
      nodes: list,
      inventory: z.array(inventoryHost()),
      hosts: z.array(inspectedHost()),
    })
    .describe("The cluster's variables and its inspected hosts, as role preflight collects them in `preflight_cluster`.");
type ClusterArg = z.output<ReturnType<typeof clusterArg>>;

export const clusterOf = (given: ClusterArg): Cluster => {
  const [etcds, masters, nodes] = [new Set(given.etcds), new Set(given.masters), new Set(given.nodes)];
  const described = ({ name, node_name, node_address }: ClusterArg['inventory'][number]): InventoryHost => ({
    name,
    nodeName: node_name,
    address: node_address,
    isEtcd: etcds.has(name),
    isControlPlane: masters.has(name),
    isNode: masters.has(name) || nodes.has(name),
  });
  // kplay does not prepare the operating system of an adopted cluster.
  const preparesHosts = given.pattern !== 'adopted';
  const hosts = given.hosts.map((host): InspectedHost => ({
    ...described(host),
    report: parseReport(host.inspection),
    clockOffset: host.clock_offset,
    artifactProblems: host.artifact_problems,
    settings: {
      nodeInterface: host.node_interface,
      etcdInterface: host.etcd_interface,
      addressIpv6: host.node_address_ipv6,
      turnsSwapOff: preparesHosts && host.host_swap === 'off',
      makesSelinuxPermissive: preparesHosts && host.host_selinux === 'permissive',
      opensFirewall: preparesHosts && host.host_firewall === 'open',
      failSwapOn: host.fail_swap_on,
      failCgroupV1: host.fail_cgroup_v1,
      ports: host.ports,
      minFreeMb: host.min_free_mb,
      maxClockSkew: host.max_clock_skew,
    },
  }));
  // A host of the play also sees the play's variables, which hostvars lacks.
  const inspected = new Map(hosts.map(host => [host.name, host]));
  return {
    operation: given.operation,
    migrates: given.migrates,
    defaults: given.defaults,
    pattern: given.pattern,
    layers: given.layers,
    kubeVersion: given.kube_version,
    containerdVersion: given.containerd_version,
    vip: given.vip,
    vipPort: given.vip_port,
    apiPort: given.api_port,
    podCidr: given.pod_cidr,
    nodePrefix: given.node_cidr_mask_size,
    serviceCidr: given.service_cidr,
    podCidrIpv6: given.pod_cidr_ipv6,
    serviceCidrIpv6: given.service_cidr_ipv6,
    network: given.network,
    hasTenants: given.has_tenants,
    loadBalancerPool: given.metallb_addresses,
    etcdTls: given.etcd_tls,
    registry: given.registry,
    isRegistryPlainHttp: given.registry_scheme === 'http',
    inventory: given.inventory.map(host => inspected.get(host.name) ?? described(host)),
    hosts,
  };
};
