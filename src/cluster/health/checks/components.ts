import type { Severity } from '../../finding.ts';
import { type HealthCheck, hostCheck, type Problem } from '../check.ts';
import { REPAIR_ETCD, showLogs } from '../commands.ts';
import { type Component, componentOf, type HostState, isApiReady, isBlank } from '../state.ts';

const CRASH_LOOP_RESTARTS = 3;

/** A component that is stopped or crash-looping. */
const notRunning = (component: Component, { spec }: HostState, severity: Severity): Problem | undefined => {
  const { name, kind, state, restarts, uptimeSeconds } = component;
  const hasJustRestarted = state === 'running' && restarts >= CRASH_LOOP_RESTARTS && uptimeSeconds < spec.settledSeconds;
  if (state === 'restarting' || hasJustRestarted) return { severity, message: `${name} is crash-looping`, command: showLogs(component) };
  if (state === 'running') return undefined;
  const start = (hosts: string): string => `exec ${hosts} -a '${kind === 'container' ? 'docker' : 'systemctl'} start ${name}'`;
  // Only the kubelet can start a pod.
  return { severity, message: `${name} is not running (${state})`, command: kind === 'pod' ? showLogs(component) : start };
};

/** The probe found no components, but the host is not blank: it lacked root, Docker is down, or the components have other names. */
const hasHiddenComponents = (host: HostState): boolean => host.probe === 'ok' && host.components.length === 0 && !isBlank(host);

export const componentsInstalled = hostCheck('components-installed', host => {
  const missing = host.spec.components.filter(name => componentOf(host, name) === undefined);
  if (host.components.length === 0 || missing.length === 0) return undefined;
  return {
    severity: missing.includes('etcd') ? 'critical' : 'error',
    message: `components are missing: ${missing.join(', ')}`,
    command: missing.join() === 'etcd' ? REPAIR_ETCD : 'run site.yaml',
  };
});

export const etcdRunning = hostCheck('etcd-running', host => {
  const severity = 'critical';
  const component = componentOf(host, 'etcd');
  const isSilent = host.spec.isEtcd && host.etcd === undefined;
  if (component === undefined)
    return isSilent && hasHiddenComponents(host) ? { severity, message: 'etcd is not responding', command: REPAIR_ETCD } : undefined;
  // Started without its data, a member panics, or rejoins without the record of its votes.
  if (isSilent && host.isEtcdDataMissing)
    return { severity, message: 'the etcd data directory is empty: do not start etcd manually', command: REPAIR_ETCD };
  return (
    notRunning(component, host, severity) ??
    (isSilent ? { severity, message: 'etcd is running but not responding', command: showLogs(component) } : undefined)
  );
});

export const apiServerRunning = hostCheck('apiserver-running', host => {
  const severity = 'error';
  const component = componentOf(host, 'kube-apiserver');
  if (component === undefined) {
    const isDown = host.spec.isControlPlane && !isApiReady(host) && hasHiddenComponents(host);
    return isDown ? { severity, message: 'the API server is not ready', command: 'run site.yaml' } : undefined;
  }
  const stopped = notRunning(component, host, severity);
  if (stopped !== undefined || isApiReady(host)) return stopped;
  const command = showLogs(component);
  if (host.apiServer === undefined) return { severity, message: 'the API server is running but not responding', command };
  const { readyStatus, failedChecks } = host.apiServer;
  const failed = failedChecks.length > 0 ? ` (failed: ${failedChecks.join(', ')})` : '';
  return { severity, message: `the API server is not ready: /readyz returns ${readyStatus}${failed}`, command };
});

const running = (check: string, names: readonly string[]): HealthCheck =>
  hostCheck(check, host => names.flatMap(name => componentOf(host, name) ?? []).flatMap(one => notRunning(one, host, 'error') ?? []));

export const loadBalancerRunning = running('loadbalancer-running', ['haproxy', 'keepalived']);
export const controllersRunning = running('controllers-running', ['kube-controller-manager', 'kube-scheduler']);
export const kubeletRunning = running('kubelet-running', ['kubelet']);
export const networkRunning = running('network-running', ['kube-proxy', 'flannel', 'cilium-agent']);
