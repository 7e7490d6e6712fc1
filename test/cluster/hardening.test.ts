import { expect, test } from 'vitest';
import { apiServerConfig, type ApiServerSettings } from '../../src/cluster/hardening/apiserver.ts';

const OIDC = { issuerUrl: 'https://id.example', clientId: 'k', usernameClaim: 'email', groupsClaim: 'groups', prefix: 'oidc:', ca: '' };
const config = (more: Partial<ApiServerSettings>, ...userFlags: readonly string[]) =>
  apiServerConfig({
    version: '1.37.3',
    isAdopted: false,
    isHardened: true,
    userFlags: new Set(userFlags),
    directory: '/config',
    port: 6443,
    podSecurity: 'baseline',
    auditDirectory: '/logs',
    auditPolicy: {},
    oidc: undefined,
    ...more,
  });

test('a cluster that asks for nothing gets nothing, whatever its version and flags', () => {
  const nothing = { flags: [], files: {}, directories: [], container: {} };
  expect(config({ isHardened: false, isAdopted: true, version: '1.20.0' }, 'oidc-issuer-url')).toEqual(nothing);
});

test('OIDC alone leaves anonymous access as it is', () => {
  const { flags, files, container } = config({ isHardened: false, oidc: OIDC });
  expect([flags, container]).toEqual([['--authentication-config=/config/authentication.yaml'], {}]);
  expect(Object.keys(files['/config/authentication.yaml']!)).toEqual(['apiVersion', 'kind', 'jwt']);
});

test('anonymous-auth in kube_flags replaces the anonymous paths, and the probes that need them', () => {
  const { files, container } = config({}, 'anonymous-auth');
  expect(files['/config/authentication.yaml']).not.toHaveProperty('anonymous');
  expect(Object.keys(container)).toEqual(['resources']);
  expect(Object.keys(config({}).container)).toEqual(['resources', 'startupProbe', 'livenessProbe']);
});

test("the user's audit policy replaces kplay's", () => {
  const rules = [{ level: 'None' }];
  expect(config({ auditPolicy: { rules } }).files['/config/audit-policy.yaml']).toEqual({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    rules,
  });
});

test.for<[Partial<ApiServerSettings>, string, string]>([
  [{ isAdopted: true }, '', 'kube_hardening is not supported for an adopted cluster'],
  [{ version: '1.31.9' }, '', 'kube_hardening needs Kubernetes 1.32 or later, not 1.31.9'],
  [{}, 'oidc-issuer-url', 'kube_hardening cannot be combined with oidc-issuer-url'],
  [{ isHardened: false, oidc: OIDC }, 'authentication-config', 'would replace kube_oidc_issuer_url'],
])('%j with the flag "%s" is refused', ([more, flag, message]) => {
  expect(() => config(more, flag)).toThrow(message);
});
