import { isIPv4 } from 'node:net';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { type Cluster, type Connectivity, hasFloatingVip, type InspectedHost, type InventoryHost, isNewCluster } from './cluster.ts';
import { SBIN_PATH } from './inspection.ts';
import { type ClusterCheck, type Finding, finding } from './finding.ts';
import { isVipOnLink } from './network-checks.ts';
import { deviceWith } from './report.ts';

/** What one host is to probe. Targets are `ADDRESS:PORT`. */
export interface ProbePlan {
  readonly targets: readonly string[];
  /** The VIP with its port, if this host is to check that it is free. */
  readonly vip?: string;
}

const [ETCD_CLIENT_PORT, ETCD_PEER_PORT, KUBELET_PORT] = [2379, 2380, 10250];

const serverPorts = (from: InventoryHost, to: InventoryHost, cluster: Cluster): readonly number[] => [
  ...(to.isEtcd && from.isControlPlane ? [ETCD_CLIENT_PORT] : []),
  ...(to.isEtcd && from.isEtcd ? [ETCD_PEER_PORT] : []),
  ...(to.isControlPlane && from.isNode ? [cluster.apiPort] : []),
  ...(to.isControlPlane && from.isNode && cluster.layers.includes('loadbalancer') ? [cluster.vipPort] : []),
];

/**
 * The probes of each host that has any. Every host probes the few control plane and etcd nodes, and each kubelet is probed by one control
 * plane node, so the number grows linearly. Two members do not probe each other, which keeps a converged run fast.
 */
export const planProbes = (cluster: Cluster): ReadonlyMap<string, ProbePlan> => {
  if (cluster.operation === 'upgrade') return new Map();
  const inspected = new Map(cluster.hosts.map(host => [host.name, host]));
  const isNew = ({ name }: InventoryHost): boolean => inspected.get(name)?.report.isMember === false;
  // An address that the host does not have may be a stranger's, and is reported as such.
  const isTarget = ({ name, address }: InventoryHost): boolean => {
    const report = inspected.get(name)?.report;
    return report === undefined ? isIPv4(address) : deviceWith(report, address) !== undefined;
  };
  const servers = cluster.inventory.filter(host => (host.isEtcd || host.isControlPlane) && isTarget(host));
  const controlPlane = cluster.hosts.filter(host => host.isControlPlane);
  const kubelets = cluster.hosts.filter(host => host.isNode && isTarget(host));
  const isVipOwned = cluster.hosts.some(({ report }) => deviceWith(report, cluster.vip) !== undefined);
  const checksVip = hasFloatingVip(cluster) && isNewCluster(cluster) && isIPv4(cluster.vip) && !isVipOwned;
  const vipProber = checksVip ? controlPlane.find(host => isVipOnLink(host, cluster)) : undefined;

  const planOf = (from: InspectedHost): ProbePlan => {
    const share = from.isControlPlane ? kubelets.filter((_, i) => controlPlane[(i + 1) % controlPlane.length] === from) : [];
    const targets = [
      ...servers.flatMap(to => serverPorts(from, to, cluster).map(port => ({ to, port }))),
      ...share.map(to => ({ to, port: KUBELET_PORT })),
    ]
      .filter(({ to }) => to.name !== from.name && (isNew(from) || isNew(to)))
      .map(({ to, port }) => `${to.address}:${port}`);
    return { targets, ...(from === vipProber && { vip: `${cluster.vip}:${cluster.vipPort}` }) };
  };
  const plans = cluster.hosts.map(host => [host.name, planOf(host)] as const);
  return new Map(plans.filter(([, { targets, vip }]) => targets.length > 0 || vip !== undefined));
};

/** Five seconds allow for two lost SYNs. A refused connection got through to the host, where nothing listens yet. */
const CONNECT = String.raw`connect() {
  error=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$(echo "$1" | cut -d: -f1)" "$(echo "$1" | cut -d: -f2)" 2>&1) && return
  case $error in
    *refused*) ;;
    *'No route'* | *unreachable* | *'not permitted'* | *denied*) echo "blocked $1 rejected or unreachable" ;;
    *) echo "blocked $1 timed out" ;;
  esac
}`;

/** A host answers ARP whatever its firewall drops. The neighbour cache is flushed first, as it may remember a holder that is gone. */
const vipScript = (vip: string): string => sh`{
  address=${vip.replace(/:.*/, '')}
  ip neigh flush to "$address"
  connect ${vip} >/dev/null
  ip neigh show to "$address" | sed -n 's/.* lladdr \([^ ]*\) .*REACHABLE.*/vip-holder \1/p'
} &`;

/** Prints what `parseConnectivity` reads. */
export const connectivityScript = ({ targets, vip }: ProbePlan): string => sh`(
${raw(SBIN_PATH)}
command -v bash >/dev/null && command -v timeout >/dev/null || { echo unchecked; exit; }
${raw(CONNECT)}
${raw(vip === undefined ? '' : vipScript(vip))}
started=0
for target in ${targets}; do
  connect "$target" &
  started=$((started + 1))
  [ $((started % 32)) != 0 ] || wait
done
wait
) 2>/dev/null </dev/null`;

export const parseConnectivity = (output: string): Connectivity => ({
  blocked: [...output.matchAll(/^blocked ([\d.]+):(\d+) (.*)$/gm)].map(([, address = '', port, why = '']) => ({
    address,
    port: Number(port),
    why,
  })),
  vipHolder: /^vip-holder (\S+)$/m.exec(output)?.[1],
  isUnchecked: /^unchecked$/m.test(output),
});

/** One finding for each pair of hosts; `findingLines` merges those that name the same target. */
export const blockedPorts: ClusterCheck = cluster => {
  const names = new Map(cluster.inventory.map(({ address, name }) => [address, name]));
  const inspected = new Map(cluster.hosts.map(host => [host.address, host]));
  const findingsOf = ({ connectivity }: InspectedHost): readonly Finding[] => {
    if (connectivity?.isUnchecked)
      return finding('port-blocked', 'warning', 'ports and the VIP were not probed', 'install bash and coreutils');
    return [...Map.groupBy(connectivity?.blocked ?? [], ({ address }) => address)].flatMap(([address, blocked]) => {
      const target = inspected.get(address);
      if (target?.report.firewall !== undefined && target.settings.opensFirewall) return [];
      const ports = blocked.map(({ port }) => port).toSorted((one, other) => one - other);
      const reasons = [...new Set(blocked.map(({ why }) => why))].toSorted().join(', ');
      const firewall = target?.report.firewall;
      return finding(
        'port-blocked',
        // A host outside this run may be down, which is no reason to refuse the others.
        target === undefined ? 'warning' : 'error',
        `cannot connect to ${names.get(address)} (${address}) on TCP port ${ports.join(', ')}: ${reasons}`,
        firewall === undefined
          ? 'allow it in the firewalls on and between the hosts'
          : `allow it in ${firewall}, or set host_firewall=open`,
      );
    });
  };
  return cluster.hosts.flatMap(host => findingsOf(host).map(one => ({ ...one, host: host.name })));
};
