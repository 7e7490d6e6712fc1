import type { Fields } from '../../model/json.ts';
import { CIPHER_SUITES } from '../hardening/settings.ts';
import {
  areStrongCiphers,
  at,
  booleanFlag,
  type Check,
  controlsOf,
  ETCD_TLS,
  flag,
  flagAtLeast,
  flagOf,
  flagsSet,
  isTrue,
  itemsOf,
  listFlag,
  listOf,
  modeAtMost,
  ownedByRoot,
  shownFlag,
  type Verdict,
  verdict,
} from './control.ts';
import type { Component } from './inspection.ts';

/** Undefined if the flag that names the file is not set. */
const inConfig = (component: Component, name: string, test: (config: Fields) => Verdict | undefined): Verdict | undefined => {
  if (flagOf(component, name) === undefined) return undefined;
  const config = component.configs.get(name);
  return config === undefined ? verdict(false, `the file of ${shownFlag(component, name)} cannot be read`) : test(config);
};

const anonymous: Check = {
  test: component =>
    inConfig(component, 'authentication-config', config => {
      if (at(config, 'anonymous') === undefined) return undefined;
      if (at(config, 'anonymous.enabled') !== true) return verdict(true, 'anonymous requests are disabled');
      const paths = itemsOf(at(config, 'anonymous.conditions')).map(condition => String(at(condition, 'path')));
      const isHealthOnly = paths.length > 0 && paths.every(path => /^\/(?:healthz|livez|readyz)(?:\/|$)/.test(path));
      return verdict(isHealthOnly, `anonymous requests reach ${paths.join(', ') || 'every path'}`);
    }) ?? verdict(!isTrue(flagOf(component, 'anonymous-auth') ?? 'true'), shownFlag(component, 'anonymous-auth')),
  fix: { flag: 'anonymous-auth', value: 'false' },
};

const authorizers = (passes: (modes: readonly string[]) => boolean): Check => ({
  test(component) {
    const modes = listOf(component, 'authorization-mode');
    return (
      inConfig(component, 'authorization-config', config => {
        const types = itemsOf(at(config, 'authorizers')).map(authorizer => String(at(authorizer, 'type')));
        return verdict(passes(types), `the authorizers are ${types.join(', ')}`);
      }) ?? verdict(passes(modes.length > 0 ? modes : ['AlwaysAllow']), shownFlag(component, 'authorization-mode'))
    );
  },
  fix: { flag: 'authorization-mode', value: 'Node,RBAC' },
});

const ENCRYPT = 'kplay run encrypt.yaml';
/** The first entry that covers Secrets applies, and its first provider writes. */
const encryption: Check = {
  test: component =>
    inConfig(component, 'encryption-provider-config', config => {
      const entry = itemsOf(at(config, 'resources')).find(one =>
        itemsOf(at(one, 'resources')).some(resource => ['secrets', '*.', '*.*'].includes(String(resource))),
      );
      const [first] = itemsOf(at(entry, 'providers'));
      const provider = ['aescbc', 'aesgcm', 'kms', 'secretbox'].find(name => at(first, name) !== undefined) ?? 'identity';
      return verdict(provider !== 'identity' && provider !== 'aesgcm', `Secrets are written with the provider ${provider}`);
    }) ?? verdict(false, shownFlag(component, 'encryption-provider-config')),
  fix: ENCRYPT,
};

const notDisabled = (plugin: string): Check => listFlag('disable-admission-plugins', plugins => !plugins.includes(plugin), null);
const enabledPlugins = (passes: (plugins: readonly string[]) => boolean): Check =>
  listFlag('enable-admission-plugins', passes, 'NodeRestriction');

export const API_SERVER_CONTROLS = controlsOf('kube-apiserver', [
  ['1.1.1', "Only root reads the API server's manifest", modeAtMost('manifest', 0o600), 'hardening'],
  ['1.1.2', "Root owns the API server's manifest", ownedByRoot('manifest')],
  ['1.1.13', 'Only root reads the admin kubeconfig', modeAtMost('admin', 0o600)],
  ['1.1.14', 'Root owns the admin kubeconfig', ownedByRoot('admin')],
  ['1.1.19', 'Root owns the PKI directory', ownedByRoot('pki')],
  ['1.1.20', 'Only root writes certificates', modeAtMost('pki', 0o644, '.crt')],
  ['1.1.21', 'Only root reads private keys', modeAtMost('pki', 0o600, '.key')],
  ['1.2.1', 'Anonymous requests reach only health endpoints', anonymous, 'hardening'],
  ['1.2.2', 'There are no static tokens', flag('token-auth-file', value => value === undefined, null)],
  ['1.2.4', 'The API server authenticates to kubelets', flagsSet('kubelet-client-certificate', 'kubelet-client-key')],
  ['1.2.5', "The API server verifies kubelets' certificates", flagsSet('kubelet-certificate-authority')],
  ['1.2.6', 'Requests are authorized', authorizers(modes => !modes.includes('AlwaysAllow'))],
  ['1.2.7', 'Kubelets are authorized by node', authorizers(modes => modes.includes('Node'))],
  ['1.2.8', 'RBAC is on', authorizers(modes => modes.includes('RBAC'))],
  ['1.2.10', 'The admission plugin AlwaysAdmit is off', enabledPlugins(plugins => !plugins.includes('AlwaysAdmit'))],
  ['1.2.12', 'The admission plugin ServiceAccount is on', notDisabled('ServiceAccount')],
  ['1.2.13', 'The admission plugin NamespaceLifecycle is on', notDisabled('NamespaceLifecycle')],
  ['1.2.14', 'The admission plugin NodeRestriction is on', enabledPlugins(plugins => plugins.includes('NodeRestriction'))],
  ['1.2.15', "The API server's profiling is off", booleanFlag('profiling', false, true), 'hardening'],
  ['1.2.16', 'An audit log is written', flagsSet('audit-log-path'), 'hardening'],
  ['1.2.17', 'Audit logs are kept for 30 days', flagAtLeast('audit-log-maxage', 30), 'hardening'],
  ['1.2.18', 'Ten audit log files are kept', flagAtLeast('audit-log-maxbackup', 10), 'hardening'],
  ['1.2.19', 'An audit log file holds 100 MB', flagAtLeast('audit-log-maxsize', 100), 'hardening'],
  ['1.2.21', 'Deleted service account tokens are refused', booleanFlag('service-account-lookup', true, true)],
  ['1.2.22', 'Service account tokens have a key of their own', flagsSet('service-account-key-file')],
  ['1.2.23', 'The API server authenticates to etcd', { ...flagsSet('etcd-certfile', 'etcd-keyfile'), fix: ETCD_TLS }],
  ['1.2.24', 'The API server has a serving certificate', flagsSet('tls-cert-file', 'tls-private-key-file')],
  ['1.2.25', 'Client certificates are verified', flagsSet('client-ca-file')],
  ['1.2.26', "The API server verifies etcd's certificate", { ...flagsSet('etcd-cafile'), fix: ETCD_TLS }],
  ['1.2.27', 'Encryption at rest is configured', { ...flagsSet('encryption-provider-config'), fix: ENCRYPT }],
  ['1.2.28', 'Secrets are written encrypted', encryption],
  [
    '1.2.29',
    'The API server offers only strong ciphers',
    listFlag('tls-cipher-suites', areStrongCiphers, CIPHER_SUITES.join(',')),
    'hardening',
  ],
  ['1.2.30', 'Service account tokens expire on time', booleanFlag('service-account-extend-token-expiration', false, true), 'hardening'],
  ['3.2.1', 'There is an audit policy', flagsSet('audit-policy-file'), 'hardening'],
]);
