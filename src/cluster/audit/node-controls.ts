import type { Plain } from '../../model/json.ts';
import { CIPHER_SUITES } from '../hardening/settings.ts';
import {
  areStrongCiphers,
  at,
  type Check,
  controlsOf,
  flagOf,
  isLoopback,
  isTrue,
  modeAtMost,
  notApplicable,
  ownedByRoot,
  shownFlag,
  verdict,
} from './control.ts';
import type { Component } from './inspection.ts';

/** The kubelet and kube-proxy, whose settings are flags or fields of a configuration file. */

interface Setting {
  readonly flag: string;
  readonly field: string;
  readonly byDefault: string;
  /** The default without a configuration file, where it differs. */
  readonly withoutFile?: string;
}

/** A flag overrides the file. Undefined if the file cannot be read. */
const read = (component: Component, { flag, field, byDefault, withoutFile = byDefault }: Setting) => {
  const given = flagOf(component, flag);
  if (given !== undefined || flagOf(component, 'config') === undefined)
    return { value: given ?? withoutFile, evidence: shownFlag(component, flag) };
  const config = component.configs.get('config');
  if (config === undefined) return undefined;
  const value = String(at(config, field) ?? '');
  return value === '' ? { value: byDefault, evidence: `${field} is not set` } : { value, evidence: `${field}: ${value}` };
};

const setting = (which: Setting, passes: (value: string) => boolean, value: Plain): Check => ({
  test(component) {
    const found = read(component, which);
    return found === undefined
      ? verdict(false, `the file of ${shownFlag(component, 'config')} cannot be read`)
      : verdict(passes(found.value), found.evidence);
  },
  fix: { field: which.field, value },
});
const isSet = (value: string): boolean => value !== '';
const path = (flag: string, field: string, example: string): Check => setting({ flag, field, byDefault: '' }, isSet, example);

const ROTATION = setting({ flag: 'rotate-certificates', field: 'rotateCertificates', byDefault: 'false' }, isTrue, true);
/** Only a kubelet that gets its certificate from the API can rotate it. */
const rotation: Check = {
  ...ROTATION,
  test(component) {
    const found = ROTATION.test(component);
    const isExternal = found.status === 'fail' && flagOf(component, 'bootstrap-kubeconfig') === undefined;
    return isExternal ? notApplicable('the certificate is issued outside the cluster: renew.yaml renews it') : found;
  },
};

const SERVING = path('tls-cert-file', 'tlsCertFile', '/etc/kubernetes/pki/kubelet.crt');
const BOOTSTRAPPED = setting({ flag: 'rotate-server-certificates', field: 'serverTLSBootstrap', byDefault: 'false' }, isTrue, true);
const servingCertificate: Check = {
  ...BOOTSTRAPPED,
  test: component => [BOOTSTRAPPED.test(component)].find(({ status }) => status === 'pass') ?? SERVING.test(component),
};

export const KUBELET_CONTROLS = controlsOf('kubelet', [
  ['1.1.9', 'Only root reads the CNI configuration', modeAtMost('cni', 0o600), 'hardening'],
  ['1.1.10', 'Root owns the CNI configuration', ownedByRoot('cni')],
  ['4.1.1', "Only root reads the kubelet's unit", modeAtMost('unit', 0o600), 'hardening'],
  ['4.1.2', "Root owns the kubelet's unit", ownedByRoot('unit')],
  ['4.1.5', "Only root reads the kubelet's kubeconfig", modeAtMost('kubeconfig', 0o600)],
  ['4.1.6', "Root owns the kubelet's kubeconfig", ownedByRoot('kubeconfig')],
  ['4.1.7', "Only root writes the kubelet's client CA", modeAtMost('ca', 0o644)],
  ['4.1.8', "Root owns the kubelet's client CA", ownedByRoot('ca')],
  ['4.1.9', "Only root reads the kubelet's configuration", modeAtMost('config', 0o600), 'hardening'],
  ['4.1.10', "Root owns the kubelet's configuration", ownedByRoot('config')],
  [
    '4.2.1',
    'The kubelet refuses anonymous requests',
    setting(
      { flag: 'anonymous-auth', field: 'authentication.anonymous.enabled', byDefault: 'false', withoutFile: 'true' },
      value => !isTrue(value),
      false,
    ),
  ],
  [
    '4.2.2',
    'The kubelet authorizes requests',
    setting(
      { flag: 'authorization-mode', field: 'authorization.mode', byDefault: 'Webhook', withoutFile: 'AlwaysAllow' },
      mode => mode === 'Webhook',
      'Webhook',
    ),
  ],
  [
    '4.2.3',
    'The kubelet verifies client certificates',
    path('client-ca-file', 'authentication.x509.clientCAFile', '/etc/kubernetes/pki/ca.crt'),
  ],
  [
    '4.2.4',
    "The kubelet's read-only port is closed",
    setting({ flag: 'read-only-port', field: 'readOnlyPort', byDefault: '0', withoutFile: '10255' }, port => port === '0', 0),
  ],
  [
    '4.2.6',
    'The kubelet manages its iptables chains',
    setting({ flag: 'make-iptables-util-chains', field: 'makeIPTablesUtilChains', byDefault: 'true' }, isTrue, true),
  ],
  ['4.2.9', "The kubelet's serving certificate is not self-signed", servingCertificate],
  ['4.2.10', 'The kubelet rotates its client certificate', rotation],
  [
    '4.2.12',
    'The kubelet offers only strong ciphers',
    setting(
      { flag: 'tls-cipher-suites', field: 'tlsCipherSuites', byDefault: '' },
      suites => areStrongCiphers(suites.split(',')),
      CIPHER_SUITES,
    ),
    'hardening',
  ],
  [
    '4.2.13',
    'Pods have a PID limit',
    setting({ flag: 'pod-max-pids', field: 'podPidsLimit', byDefault: '-1' }, limit => Number(limit) > 0, 4096),
    'hardening',
  ],
  [
    '4.2.14',
    'Pods get a seccomp profile by default',
    setting({ flag: 'seccomp-default', field: 'seccompDefault', byDefault: 'false' }, isTrue, true),
    'hardening',
  ],
]);

const METRICS = setting(
  { flag: 'metrics-bind-address', field: 'metricsBindAddress', byDefault: '127.0.0.1' },
  isLoopback,
  '127.0.0.1:10249',
);
/** Unlike the kubelet, kube-proxy ignores flags if it has a configuration file. */
const proxyMetrics: Check = {
  ...METRICS,
  test(component) {
    const config = component.flags.get('config');
    return METRICS.test(config === undefined ? component : { ...component, flags: new Map([['config', config]]) });
  },
};

export const PROXY_CONTROLS = controlsOf('kube-proxy', [
  ['4.1.3', "Only root reads kube-proxy's kubeconfig", modeAtMost('kubeconfig', 0o600)],
  ['4.1.4', "Root owns kube-proxy's kubeconfig", ownedByRoot('kubeconfig')],
  ['4.3.1', 'kube-proxy serves metrics on loopback', proxyMetrics],
]);
