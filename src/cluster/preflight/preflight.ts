import type { Cluster } from './cluster.ts';
import { blockedPorts } from './connectivity.ts';
import type { CheckName, Finding } from './finding.ts';
import { INVENTORY_CHECKS } from './inventory-checks.ts';
import { NETWORK_CHECKS } from './network-checks.ts';
import { POD_NETWORK_CHECKS, POD_NETWORK_HOST_CHECKS } from './pod-network-checks.ts';
import { SYSTEM_CHECKS, UPGRADE_CHECKS } from './system-checks.ts';

/** Every problem of the inventory and of every inspected host. Errors of `ignored` checks become warnings. */
export const preflight = (cluster: Cluster, ignored: readonly CheckName[] = []): readonly Finding[] => {
  const isUpgrade = cluster.operation === 'upgrade';
  const hostChecks = isUpgrade ? UPGRADE_CHECKS : [...SYSTEM_CHECKS, ...NETWORK_CHECKS, ...POD_NETWORK_HOST_CHECKS];
  const clusterChecks = isUpgrade ? [] : [...INVENTORY_CHECKS, ...POD_NETWORK_CHECKS, blockedPorts];
  return [
    ...clusterChecks.flatMap(check => check(cluster)),
    ...cluster.hosts.flatMap(host => hostChecks.flatMap(check => check(host, cluster)).map(one => ({ ...one, host: host.name }))),
  ].map(one => (ignored.includes(one.check) ? { ...one, severity: 'warning' } : one));
};
