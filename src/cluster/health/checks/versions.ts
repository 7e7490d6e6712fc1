import { knownIssuesOf } from '../../versions/upgrade-policy.ts';
import { isBefore, versionIn } from '../../versions/version.ts';
import { hostCheck, type Problem } from '../check.ts';
import { isBlank } from '../state.ts';

const UPGRADE = 'run upgrade.yaml';

/** The cluster was upgraded with `-e`, and the inventory still has the previous version. */
const staleInventory = (subject: string, running: string, variable: string, wanted: string): Problem => ({
  severity: 'warning',
  message: `${subject} runs ${running}, but the inventory has the older ${wanted}: set ${variable}=${running} in the inventory`,
  command: `status -e ${variable}=${running}`,
});

const drift = (subject: string, running: string, wanted: string, command: string): Problem => ({
  severity: 'warning',
  message: `${subject} runs ${running}, but the inventory has ${wanted}`,
  command,
});

export const etcdKnownIssues = hostCheck('etcd-known-issues', ({ etcd }) => {
  if (etcd === undefined) return undefined;
  return knownIssuesOf('etcd', etcd.version).map(({ isRefused, why, hint }) => ({
    severity: isRefused ? 'critical' : 'warning',
    message: `etcd ${etcd.version} has a known issue: ${why}; ${hint}`,
    command: `${UPGRADE} --limit etcds -e etcd_version=VERSION`,
  }));
});

export const etcdVersion = hostCheck('etcd-version', ({ etcd, spec: { etcdVersion: wanted } }) => {
  if (etcd === undefined || wanted === '' || etcd.version === wanted) return undefined;
  if (versionIn(wanted) !== undefined && isBefore(wanted, etcd.version))
    return staleInventory('etcd', etcd.version, 'etcd_version', wanted);
  return drift('etcd', etcd.version, wanted, `${UPGRADE} --limit etcds --check`);
});

export const kubernetesVersion = hostCheck('kubernetes-version', ({ apiServerVersion, node, spec: { kubeVersion: wanted } }) => {
  const running = apiServerVersion ?? node?.version ?? '';
  if (wanted === '' || running === '') return undefined;
  if (isBefore(wanted, running)) return staleInventory('Kubernetes', running, 'kube_version', wanted);
  if (apiServerVersion === undefined || apiServerVersion === wanted) return undefined;
  return drift('the API server', apiServerVersion, wanted, `${UPGRADE} --check`);
});

export const kubeletVersion = hostCheck('kubelet-version', host => {
  const { node, spec } = host;
  // The version of a Node that is down may be out of date.
  if (node?.isReady !== true || isBlank(host) || spec.kubeVersion === '' || !isBefore(node.version, spec.kubeVersion)) return undefined;
  return drift('the kubelet', node.version, spec.kubeVersion, `${UPGRADE} --check`);
});
