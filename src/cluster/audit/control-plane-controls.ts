import {
  booleanFlag,
  type Check,
  controlsOf,
  ETCD_TLS,
  flag,
  flagsSet,
  isLoopback,
  listFlag,
  modeAtMost,
  ownedByProcess,
  ownedByRoot,
} from './control.ts';

/** etcd, the controller manager and the scheduler. */

const withTls = (check: Check): Check => ({ ...check, fix: ETCD_TLS });

export const ETCD_CONTROLS = controlsOf('etcd', [
  ['1.1.7', "Only root reads etcd's manifest", modeAtMost('manifest', 0o600)],
  ['1.1.8', "Root owns etcd's manifest", ownedByRoot('manifest')],
  ['1.1.11', "Only its owner enters etcd's data directory", modeAtMost('data', 0o700)],
  ['1.1.12', "etcd's user owns its data directory", ownedByProcess('data')],
  ['2.1', 'etcd serves clients over TLS', withTls(flagsSet('cert-file', 'key-file'))],
  ['2.2', 'etcd requires client certificates', withTls(booleanFlag('client-cert-auth', true, false))],
  ['2.3', 'etcd has no self-signed certificate for clients', booleanFlag('auto-tls', false, false)],
  ['2.4', 'etcd serves peers over TLS', withTls(flagsSet('peer-cert-file', 'peer-key-file'))],
  ['2.5', 'etcd requires certificates of peers', withTls(booleanFlag('peer-client-cert-auth', true, false))],
  ['2.6', 'etcd has no self-signed certificate for peers', booleanFlag('peer-auto-tls', false, false)],
]);

/** Without the flag they listen on every address. */
const onLoopback = flag('bind-address', value => isLoopback(value ?? ''), '127.0.0.1');
const keepsRotation = (gates: readonly string[]): boolean => !gates.some(gate => /^RotateKubeletServerCertificate=(?:0|f)/i.test(gate));

export const CONTROLLER_MANAGER_CONTROLS = controlsOf('kube-controller-manager', [
  ['1.1.3', "Only root reads the controller manager's manifest", modeAtMost('manifest', 0o600), 'hardening'],
  ['1.1.4', "Root owns the controller manager's manifest", ownedByRoot('manifest')],
  ['1.1.17', "Only root reads the controller manager's kubeconfig", modeAtMost('kubeconfig', 0o600)],
  ['1.1.18', "Root owns the controller manager's kubeconfig", ownedByRoot('kubeconfig')],
  ['1.3.2', "The controller manager's profiling is off", booleanFlag('profiling', false, true), 'hardening'],
  ['1.3.3', 'Each controller has its own service account', booleanFlag('use-service-account-credentials', true, false)],
  ['1.3.4', 'The controller manager has the service account key', flagsSet('service-account-private-key-file')],
  ['1.3.5', "Pods get the cluster's CA", flagsSet('root-ca-file')],
  ['1.3.6', 'Rotation of kubelet serving certificates is not disabled', listFlag('feature-gates', keepsRotation, null)],
  ['1.3.7', 'The controller manager listens on loopback', onLoopback, 'hardening'],
]);

export const SCHEDULER_CONTROLS = controlsOf('kube-scheduler', [
  ['1.1.5', "Only root reads the scheduler's manifest", modeAtMost('manifest', 0o600), 'hardening'],
  ['1.1.6', "Root owns the scheduler's manifest", ownedByRoot('manifest')],
  ['1.1.15', "Only root reads the scheduler's kubeconfig", modeAtMost('kubeconfig', 0o600)],
  ['1.1.16', "Root owns the scheduler's kubeconfig", ownedByRoot('kubeconfig')],
  ['1.4.1', "The scheduler's profiling is off", booleanFlag('profiling', false, true), 'hardening'],
  ['1.4.2', 'The scheduler listens on loopback', onLoopback, 'hardening'],
]);
