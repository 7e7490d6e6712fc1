import type { HealthCheck } from '../check.ts';
import * as api from './api.ts';
import * as certificates from './certificates.ts';
import * as components from './components.ts';
import * as etcd from './etcd.ts';
import * as hosts from './hosts.ts';
import * as nodes from './nodes.ts';
import * as versions from './versions.ts';

/**
 * All health checks. Findings of the same severity are printed in this order, so a cause comes before its symptoms.
 *
 * CONTRIBUTING.md describes how to add one.
 */
export const HEALTH_CHECKS: readonly HealthCheck[] = [
  etcd.etcdClusterId,
  etcd.etcdLeader,
  etcd.etcdQuorum,
  etcd.etcdAlarms,
  api.apiAvailable,
  versions.etcdKnownIssues,
  api.vipAssigned,
  etcd.etcdFailureTolerance,
  certificates.certificatesValid,
  certificates.certificatesPresent,
  nodes.nodeReinstalled,
  hosts.hostReachable,
  hosts.dockerResponding,
  hosts.diskSpace,
  hosts.clusterInstalled,
  components.componentsInstalled,
  components.etcdRunning,
  components.apiServerRunning,
  components.loadBalancerRunning,
  components.controllersRunning,
  components.kubeletRunning,
  nodes.nodeReady,
  components.networkRunning,
  nodes.nodeRegistered,
  hosts.curlInstalled,
  nodes.nodeListReadable,
  etcd.etcdLearner,
  certificates.certificatesExpiring,
  nodes.nodeCordoned,
  versions.etcdVersion,
  versions.kubernetesVersion,
  versions.kubeletVersion,
  hosts.probedAsRoot,
];
