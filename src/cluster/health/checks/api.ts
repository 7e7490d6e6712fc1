import { clusterCheck } from '../check.ts';
import { ping, showLogs } from '../commands.ts';
import type { ClusterSpec } from '../spec.ts';
import { type ClusterState, type Component, componentOf, hostNames, includesAll, isApiReady } from '../state.ts';

const unprobedControlPlane = (state: ClusterState): readonly string[] =>
  hostNames(state, ({ spec, probe }) => spec.isControlPlane && probe !== 'ok');

export const apiAvailable = clusterCheck('api-available', (state, { controlPlaneHosts }) => {
  const mayBeInstalled = state.hosts.some(host => host.probe !== 'ok' || componentOf(host, 'kube-apiserver') !== undefined);
  if (controlPlaneHosts.length === 0 || !includesAll(state, controlPlaneHosts)) return undefined;
  if (!mayBeInstalled || state.hosts.some(isApiReady)) return undefined;
  const unprobed = unprobedControlPlane(state);
  return {
    severity: 'critical',
    message: 'no API server is ready',
    command: unprobed.length > 0 ? ping(unprobed.join(',')) : 'run k8s.yaml --tags etcd,masters',
  };
});

const keepalivedKind = ({ units, deploymentMode }: ClusterSpec): Component['kind'] => {
  if (units.includes('keepalived')) return 'unit';
  if (deploymentMode === 'static-pods') return 'pod';
  return deploymentMode === 'docker' ? 'container' : 'unit';
};

export const vipAssigned = clusterCheck('vip', (state, spec) => {
  if (spec.controlPlaneHosts.length < 2 || !state.hosts.some(host => componentOf(host, 'keepalived'))) return undefined;
  const holders = hostNames(state, ({ holdsVip }) => holdsVip);
  const command = showLogs({ name: 'keepalived', kind: keepalivedKind(spec) })('masters');
  if (holders.length > 1)
    return { severity: 'critical', message: `the VIP ${spec.vip} is assigned to several hosts: ${holders.join(', ')}`, command };
  // A host that was not probed may have the VIP.
  if (holders.length === 1 || !includesAll(state, spec.controlPlaneHosts) || unprobedControlPlane(state).length > 0) return undefined;
  return { severity: 'critical', message: `the VIP ${spec.vip} is not assigned to any host`, command };
});
