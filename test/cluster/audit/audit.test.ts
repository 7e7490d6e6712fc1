import { describe, expect, test } from 'vitest';
import { audit, type AuditedHost, CONTROLS } from '../../../src/cluster/audit/audit.ts';
import { type ComponentName, parseInspection } from '../../../src/cluster/audit/inspection.ts';
import { auditLines } from '../../../src/cluster/audit/render.ts';
import { inspection, KUBELET_CONFIG, type Process, type Processes } from './_inspection.ts';

const host = (changes: Processes, more: Partial<AuditedHost> = {}): AuditedHost => ({
  name: 'a',
  groups: ['etcds', 'masters'],
  isAdopted: false,
  isHardened: true,
  components: parseInspection(inspection(changes)),
  error: undefined,
  ...more,
});
const failures = (changes: Processes): readonly string[] =>
  audit([host(changes)]).controls.flatMap(({ id, status }) => (status === 'fail' ? id : []));
const componentOf = (id: string): ComponentName => CONTROLS.find(control => control.id === id)!.component;

const flags = (given: Process['flags']): Process => ({ flags: { ...given } });
const without = (name: string): Process => flags({ [name]: null });
const readable = (kind: string): Process => ({ files: { [`${kind} /${kind}`]: '640 0 0' } });
const foreign = (kind: string): Process => ({ files: { [`${kind} /${kind}`]: '600 0 5' } });
const kubelet = (fields: object): Process => ({ contents: { config: { ...KUBELET_CONFIG, ...fields } } });
const encrypted = (resources: readonly string[], ...providers: readonly string[]): Process => ({
  contents: { 'encryption-provider-config': { resources: [{ resources, providers: providers.map(name => ({ [name]: {} })) }] } },
});

/** The controls that fail, and a change to the component of the first. */
const VIOLATIONS: readonly (readonly [ids: string, change: Process])[] = [
  ...['1.1.1', '1.1.3', '1.1.5', '1.1.7'].map(id => [id, readable('manifest')] as const),
  ...['1.1.2', '1.1.4', '1.1.6', '1.1.8'].map(id => [id, foreign('manifest')] as const),
  ...['1.1.15', '1.1.17', '4.1.3', '4.1.5'].map(id => [id, readable('kubeconfig')] as const),
  ...['1.1.16', '1.1.18', '4.1.4', '4.1.6'].map(id => [id, foreign('kubeconfig')] as const),
  ['1.1.9', readable('cni')],
  ['1.1.10', foreign('cni')],
  ['1.1.11', { files: { 'data /data': '701 0 0' } }],
  ['1.1.12', { files: { 'data /data': '700 5 0' } }],
  ['1.1.13', readable('admin')],
  ['1.1.14', foreign('admin')],
  ['1.1.19', { files: { 'pki /pki/': '755 5 0' } }],
  ['1.1.20', { files: { 'pki /pki/a b.crt': '446 0 0' } }],
  ['1.1.21', { files: { 'pki /pki/a b.key': '404 0 0' } }],
  ['1.2.1', without('authentication-config')],
  ['1.2.1', { contents: { 'authentication-config': { jwt: [] } } }],
  ['1.2.1', { contents: { 'authentication-config': { anonymous: { enabled: true } } } }],
  [
    '1.2.1',
    { contents: { 'authentication-config': { anonymous: { enabled: true, conditions: [{ path: '/livez' }, { path: '/api' }] } } } },
  ],
  ['1.2.1', { contents: { 'authentication-config': 'a: [' } }],
  ['1.2.2', { args: ['--token-auth-file', '/tokens'] }],
  ['1.2.4', without('kubelet-client-key')],
  ['1.2.5', flags({ 'kubelet-certificate-authority': '' })],
  ['1.2.6', { args: ['--authorization-mode=AlwaysAllow'] }],
  ['1.2.6 1.2.7 1.2.8', without('authorization-mode')],
  ['1.2.7', flags({ 'authorization-mode': 'RBAC' })],
  ['1.2.8', { flags: { 'authorization-config': '/a' }, contents: { 'authorization-config': { authorizers: [{ type: 'Node' }] } } }],
  ['1.2.10', { args: ['--enable-admission-plugins=AlwaysAdmit'] }],
  ['1.2.12', flags({ 'disable-admission-plugins': 'A,ServiceAccount' })],
  ['1.2.13', flags({ 'disable-admission-plugins': 'NamespaceLifecycle' })],
  ['1.2.14', without('enable-admission-plugins')],
  ...['1.2.15', '1.3.2', '1.4.1'].flatMap(id => [[id, without('profiling')] as const, [id, { args: ['--profiling'] }] as const]),
  ['1.2.16', without('audit-log-path')],
  ['1.2.17', flags({ 'audit-log-maxage': '4' })],
  ['1.2.18', without('audit-log-maxbackup')],
  ['1.2.19', flags({ 'audit-log-maxsize': '99' })],
  ['1.2.21', flags({ 'service-account-lookup': 'False' })],
  ['1.2.22', without('service-account-key-file')],
  ['1.2.23', without('etcd-keyfile')],
  ['1.2.24', without('tls-cert-file')],
  ['1.2.25', without('client-ca-file')],
  ['1.2.26', without('etcd-cafile')],
  ['1.2.27 1.2.28', without('encryption-provider-config')],
  ['1.2.28', encrypted(['secrets'], 'identity', 'secretbox')],
  ['1.2.28', encrypted(['configmaps'], 'secretbox')],
  ['1.2.28', { contents: { 'encryption-provider-config': null } }],
  ['1.2.29', without('tls-cipher-suites')],
  ['1.2.29', { args: ['--tls-cipher-suites=TLS_RSA_WITH_AES_128_GCM_SHA256'] }],
  ['1.2.30', without('service-account-extend-token-expiration')],
  ['1.3.3', without('use-service-account-credentials')],
  ['1.3.4', without('service-account-private-key-file')],
  ['1.3.5', without('root-ca-file')],
  ['1.3.6', flags({ 'feature-gates': 'A=true,RotateKubeletServerCertificate=false' })],
  ['1.3.7', without('bind-address')],
  ['1.4.2', flags({ 'bind-address': '::' })],
  ['2.1', without('key-file')],
  ['2.2', without('client-cert-auth')],
  ['2.3', { args: ['-auto-tls', '-name', 'a'] }],
  ['2.4', without('peer-cert-file')],
  ['2.5', flags({ 'peer-client-cert-auth': 'false' })],
  ['2.6', { contents: { environment: 'ETCD_PEER_AUTO_TLS=true' } }],
  [
    '2.2 2.4 2.5',
    { flags: { 'config-file': '/a' }, contents: { 'config-file': 'client-transport-security: {cert-file: a, key-file: b}' } },
  ],
  ['3.2.1', without('audit-policy-file')],
  ['4.1.1', readable('unit')],
  ['4.1.2', foreign('unit')],
  ['4.1.7', { files: { 'ca /ca': '664 0 0' } }],
  ['4.1.8', foreign('ca')],
  ['4.1.9', readable('config')],
  ['4.1.10', foreign('config')],
  ['4.2.1', flags({ 'anonymous-auth': 'true' })],
  ['4.2.1 4.2.2 4.2.3 4.2.4 4.2.9 4.2.10 4.2.12 4.2.13 4.2.14', without('config')],
  ['4.2.2', kubelet({ authorization: { mode: 'AlwaysAllow' } })],
  ['4.2.3', kubelet({ authentication: {} })],
  ['4.2.4', kubelet({ readOnlyPort: 10255 })],
  ['4.2.6', kubelet({ makeIPTablesUtilChains: false })],
  ['4.2.9', kubelet({ tlsCertFile: '' })],
  ['4.2.10', kubelet({ rotateCertificates: false })],
  ['4.2.12', kubelet({ tlsCipherSuites: ['TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA'] })],
  ['4.2.13', kubelet({ podPidsLimit: -1 })],
  ['4.2.14', kubelet({ seccompDefault: null })],
  ['4.3.1', { flags: { 'metrics-bind-address': '127.0.0.1' }, contents: { config: { metricsBindAddress: '0.0.0.0:10249' } } }],
];

describe('controls', () => {
  test('all pass on a secure host', () => {
    const { controls, passed } = audit([host({})]);
    expect([passed, controls.map(({ status }) => status)]).toEqual([true, CONTROLS.map(() => 'pass')]);
  });

  test.for(VIOLATIONS)('%s fails with %j', ([ids, change]) => {
    expect(failures({ [componentOf(ids.split(' ')[0]!)]: change })).toEqual(ids.split(' '));
  });

  test('each has a violation above', () => {
    expect(new Set(VIOLATIONS.flatMap(([ids]) => ids.split(' ')))).toEqual(new Set(CONTROLS.map(({ id }) => id)));
  });

  test.for<Processes>([
    { 'kube-apiserver': flags({ 'authentication-config': null, 'anonymous-auth': 'False' }) },
    { 'kube-apiserver': encrypted(['*.*'], 'kms') },
    { etcd: { flags: { 'client-cert-auth': null, 'key-file': null }, args: ['-client-cert-auth', '-key-file', '/a'] } },
    { etcd: { flags: { 'client-cert-auth': null }, contents: { environment: 'ETCD_DATA_DIR=/a\nETCD_CLIENT_CERT_AUTH=true\n' } } },
    { kubelet: kubelet({ tlsCertFile: null, serverTLSBootstrap: true }) },
    { kubelet: { ...kubelet({ rotateCertificates: null }), ...without('bootstrap-kubeconfig') } },
    { kubelet: { ...kubelet({ podPidsLimit: -1 }), ...flags({ 'pod-max-pids': '100' }) } },
  ])('another secure way to configure it passes: %j', changes => {
    expect(failures(changes)).toEqual([]);
  });

  test("the kubelet's drop-ins override its configuration", () => {
    const components = parseInspection(`${inspection()}\ncontent kubelet config ${btoa('seccompDefault: false')}`);
    expect(audit([host({}, { components })]).controls.filter(({ status }) => status === 'fail')).toMatchObject([{ id: '4.2.14' }]);
  });
});

describe('the fix', () => {
  const changes = { 'kube-scheduler': without('profiling'), kubelet: kubelet({ authorization: { mode: 'AlwaysAllow' } }) };
  const [flag, field] = ['kube_flags={"kube-scheduler":{"profiling":"false"}}', '{"authorization":{"mode":"Webhook"}}'];

  test.for([
    [{ isHardened: false }, ['kube_hardening=true', `node_kubelet_config=${field}`]],
    [{ isHardened: true }, [flag, `node_kubelet_config=${field}`]],
    [{ isHardened: false, isAdopted: true }, [flag, `add ${field} to the configuration file of kubelet`]],
  ] as const)('suits a cluster with %j', ([more, fixes]) => {
    expect(audit([host(changes, more)]).controls.flatMap(({ observations }) => observations.flatMap(({ fix }) => fix ?? []))).toEqual(
      fixes,
    );
  });
});

describe('the report', () => {
  test('ends with the failures, their hosts and the fix', () => {
    const open = { 'kube-scheduler': flags({ profiling: 'true' }) };
    const lines = auditLines(audit([...'abcdefg'].map(name => host(name === 'b' ? {} : open, { name }))));
    expect(lines.slice(-6)).toEqual([
      "FAIL  1.4.1   The scheduler's profiling is off",
      '              a, c, d, e, f and 1 more: --profiling=true',
      '              Fix: kube_flags={"kube-scheduler":{"profiling":"false"}}',
      '',
      `CIS Kubernetes Benchmark 1.12: ${CONTROLS.length - 1} passed, 1 failed, 0 not applicable.`,
      'Set variables in the inventory, then apply them with: kplay run site.yaml',
    ]);
  });

  test('does not pass what it could not read', () => {
    const none = new Map();
    const result = audit([
      host({}),
      host({}, { name: 'b', groups: ['nodes'], components: none }),
      host({}, { name: 'c', components: none, error: 'timed out' }),
    ]);
    expect(result.passed).toBe(false);
    expect(auditLines(result).filter(line => line.startsWith('ERROR'))).toEqual([
      'ERROR         b: kubelet is not running',
      'ERROR         c: timed out',
    ]);
  });
});
