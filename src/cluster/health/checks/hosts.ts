import { clusterCheck, criticalOnEtcd, hostCheck } from '../check.ts';
import { ping, REPAIR_ETCD } from '../commands.ts';
import { hostNames, isBlank } from '../state.ts';

export const hostReachable = hostCheck('host-reachable', host => {
  if (host.probe === 'ok') return undefined;
  const message = host.probe === 'unreachable' ? 'unreachable over SSH' : 'SSH connects, but the status probe failed or timed out';
  return { severity: criticalOnEtcd(host), message, command: ping };
});

export const dockerResponding = hostCheck('docker', host => {
  // Docker refuses an unprivileged user even when it is healthy.
  if (!host.isDockerUnresponsive || host.unprivilegedUser !== undefined) return undefined;
  return {
    severity: criticalOnEtcd(host),
    message: 'Docker is not responding, so the state of its containers is unknown',
    command: hosts => `exec ${hosts} -a 'systemctl status docker'`,
  };
});

export const diskSpace = hostCheck('disk-space', host => {
  const { disk, spec } = host;
  if (disk === undefined || disk.usedPercent < spec.maxDiskPercent) return undefined;
  return {
    severity: criticalOnEtcd(host),
    message: `${disk.mount} is ${disk.usedPercent}% full`,
    command: hosts => `exec ${hosts} -m shell -a 'du -xh ${disk.mount} | sort -h | tail'`,
  };
});

/** With a list of Nodes, the check node-registered reports blank hosts more precisely. */
export const clusterInstalled = clusterCheck('cluster-installed', (state, { controlPlaneHosts }) => {
  const blank = hostNames(state, isBlank);
  if (blank.length === 0 || state.hasNodeList) return undefined;
  return {
    severity: 'error',
    message: `no cluster components are installed on ${blank.join(', ')}`,
    command: controlPlaneHosts.length > 0 ? 'run site.yaml' : REPAIR_ETCD,
  };
});

export const curlInstalled = hostCheck('curl', ({ lacksCurl }) => {
  if (!lacksCurl) return undefined;
  return {
    severity: 'error',
    message: 'curl is not installed, so etcd and the API server cannot be probed',
    command: 'run k8s.yaml --tags runtime',
  };
});

export const probedAsRoot = hostCheck('root', ({ unprivilegedUser }) => {
  if (unprivilegedUser === undefined) return undefined;
  return {
    severity: 'warning',
    message: `probed as ${unprivilegedUser}, not root, so the status is incomplete`,
    command: 'status --become',
  };
});
