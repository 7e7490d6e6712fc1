import { CIPHER_SUITES } from '../../../src/cluster/hardening/settings.ts';
import type { ComponentName } from '../../../src/cluster/audit/inspection.ts';

/** A host that passes every control, as inspect.sh reports it. */

export interface Process {
  /** Null removes a flag. */
  readonly flags?: Readonly<Record<string, string | null>>;
  /** Arguments as they are, after the flags. */
  readonly args?: readonly string[];
  readonly contents?: Readonly<Record<string, string | object | null>>;
  /** `MODE UID GID` by `KIND PATH`. */
  readonly files?: Readonly<Record<string, string>>;
}
export type Processes = Readonly<Partial<Record<ComponentName, Process>>>;

const set = (names: string): Record<string, string> => Object.fromEntries(names.split(' ').map(name => [name, `/pki/${name}`]));
const privateFiles = (...kinds: readonly string[]): Record<string, string> =>
  Object.fromEntries(kinds.map(kind => [`${kind} /${kind}`, '600 0 0']));
const CONTROLLER = { profiling: 'false', 'bind-address': '127.0.0.1' };

export const KUBELET_CONFIG = {
  authentication: { x509: { clientCAFile: '/ca' } },
  tlsCertFile: '/kubelet.crt',
  rotateCertificates: true,
  tlsCipherSuites: CIPHER_SUITES,
  podPidsLimit: 4096,
  seccompDefault: true,
};

const SECURE: Required<Processes> = {
  etcd: {
    flags: { ...set('cert-file key-file peer-cert-file peer-key-file'), 'client-cert-auth': 'true', 'peer-client-cert-auth': 'true' },
    files: { ...privateFiles('manifest'), 'data /data': '700 0 0' },
  },
  'kube-apiserver': {
    flags: {
      ...set('kubelet-client-certificate kubelet-client-key kubelet-certificate-authority service-account-key-file client-ca-file'),
      ...set('etcd-certfile etcd-keyfile etcd-cafile tls-cert-file tls-private-key-file audit-log-path audit-policy-file'),
      ...set('authentication-config encryption-provider-config'),
      'authorization-mode': 'Node,RBAC',
      'enable-admission-plugins': 'NodeRestriction',
      profiling: 'false',
      'audit-log-maxage': '30',
      'audit-log-maxbackup': '10',
      'audit-log-maxsize': '100',
      'tls-cipher-suites': CIPHER_SUITES.join(','),
      'service-account-extend-token-expiration': 'false',
    },
    contents: {
      'authentication-config': { anonymous: { enabled: true, conditions: [{ path: '/readyz' }] } },
      'encryption-provider-config': { resources: [{ resources: ['secrets'], providers: [{ secretbox: {} }, { identity: {} }] }] },
    },
    files: { ...privateFiles('manifest', 'admin'), 'pki /pki/': '755 0 0', 'pki /pki/a b.crt': '644 0 0', 'pki /pki/a b.key': '600 0 0' },
  },
  'kube-controller-manager': {
    flags: { ...CONTROLLER, ...set('service-account-private-key-file root-ca-file'), 'use-service-account-credentials': 'true' },
    files: privateFiles('manifest', 'kubeconfig'),
  },
  'kube-scheduler': { flags: CONTROLLER, files: privateFiles('manifest', 'kubeconfig') },
  kubelet: {
    flags: set('config bootstrap-kubeconfig'),
    contents: { config: KUBELET_CONFIG },
    files: privateFiles('cni', 'unit', 'kubeconfig', 'ca', 'config'),
  },
  'kube-proxy': { flags: set('config'), contents: { config: { mode: 'iptables' } }, files: privateFiles('kubeconfig') },
};

/** The output for that host, with these changes. */
export const inspection = (changes: Processes = {}): string =>
  Object.entries(SECURE)
    .flatMap(([name, secure]) => {
      const change = changes[name as ComponentName] ?? {};
      const flags = Object.entries({ ...secure.flags, ...change.flags }).flatMap(([flag, value]) =>
        value === null ? [] : `--${flag}=${value}`,
      );
      return [
        `process ${name} 0 ${btoa([name, ...flags, ...(change.args ?? []), ''].join('\0'))}`,
        ...Object.entries({ ...secure.contents, ...change.contents }).flatMap(([kind, content]) =>
          content === null ? [] : `content ${name} ${kind} ${btoa(typeof content === 'string' ? content : JSON.stringify(content))}`,
        ),
        ...Object.entries({ ...secure.files, ...change.files }).map(([file, stat]) => `file ${name} ${file.replace(' ', ` ${stat} `)}`),
      ];
    })
    .join('\n');
