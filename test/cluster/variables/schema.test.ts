import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { roleVariables, variablesDocs } from '../../../scripts/variables-docs.ts';
import { checkable, coerce } from '../../../src/app/variables/coerce.ts';
import { intendedName, mistakeIn } from '../../../src/cluster/variables/check.ts';
import { variableSchema, variableSections } from '../../../src/cluster/variables/schema.ts';
import { KEY_TYPES } from '../../../src/tasks/certificates/keys.ts';
import { toJson } from '../../../src/ansible/value/json.ts';
import { fromPlain, type Value } from '../../../src/ansible/value/value.ts';
import { VaultedText } from '../../../src/ansible/value/vaulted.ts';

const schema = variableSchema();
const withArguments = variableSchema(['build.yaml', 'deploy.yaml']);
const defaults = roleVariables('defaults');
const typeOf = (name: string) => schema.get(name)!.type;
const mistake = (name: string, value: Value) => mistakeIn(name, typeOf(name), checkable(coerce(typeOf(name), value)));

/** The registry's derived endpoint, which cluster roles read too, and the arguments of the roles artifacts and status. */
const OUTSIDE_SCHEMA = `registry_endpoint artifacts_images artifacts_files
  status_certificates status_etcd_url status_kubeconfig status_options`.split(/\s+/);

test('the defaults of the cluster roles are settings of the schema: internal variables belong in vars/', () => {
  expect([...defaults.keys()].filter(name => !withArguments.has(name) && !OUTSIDE_SCHEMA.includes(name))).toEqual([]);
});

test('no setting is in vars/, where it would override the inventory', () => {
  expect([...roleVariables('vars').keys()].filter(name => schema.has(name))).toEqual([]);
});

test('the defaults of the roles have the types of the schema', () => {
  const known = [...defaults].filter(([name]) => schema.has(name));
  expect(known.length).toBeGreaterThan(80);
  expect(known.flatMap(([name, value]) => mistakeIn(name, typeOf(name), checkable(value)) ?? [])).toEqual([]);
});

test('no variable is in two sections', () => {
  const names = Object.values(variableSections()).flatMap(section => Object.keys(section));
  expect(new Set(names).size).toBe(names.length);
});

test('pki_key_type has the choices of the certificate module', () => {
  expect(typeOf('pki_key_type').choices).toEqual(KEY_TYPES);
});

test('docs/reference/variables.md is what `npm run docs` generates', () => {
  expect(readFileSync('docs/reference/variables.md', 'utf8')).toBe(variablesDocs());
});

test.for([
  ['preflight_max_clock_skew', '120', 120],
  ['loadbalancer_advert_seconds', '0.25', 0.25],
  ['etcd_anew', 'false', false],
  ['etcd_tls', 'yes', true],
  ['etcd_tls', 'True', true],
  ['etcd_tls', 1, true],
  ['host_swap', false, 'off'],
  ['kube_layers', '["proxy"]', ['proxy']],
  ['kube_layers', '[proxy, dns]', ['proxy', 'dns']],
  ['kube_layers', 'proxy, dns', ['proxy', 'dns']],
  ['kube_layers', '', []],
  ['preflight_ports', '80,443', [80, 443]],
  ['backup_on', '007,b', ['007', 'b']],
  ['node_kubelet_config', '{"failSwapOn": false, "a": None}', { failSwapOn: false, a: null }],
  ['etcd_version', 'v3.5.16-0', 'v3.5.16-0'],
  ['etcd_version', 'broken', 'broken'],
  ['kube_vip', '', ''],
  ['kube_cluster', '2024', '2024'],
  ['kube_pattern', 'adopted', 'adopted'],
  ['kube_service_cidr', '10.96.0.0/12,fd00::/108', '10.96.0.0/12,fd00::/108'],
  ['upgrade_batch', '25%', '25%'],
  ['pki_days', '{{ days }}', '{{ days }}'],
] as const)('%s=%j is valid, as %j', ([name, given, typed]) => {
  expect(JSON.parse(toJson(coerce(typeOf(name), given)))).toEqual(typed);
  expect(mistake(name, given)).toBeUndefined();
});

test.for([
  ['kube_pod_cidr', '10.244.0.0', 'invalid value: kube_pod_cidr is a network'],
  ['kube_pod_cidr', '10.244.0.0/33', 'CIDR'],
  ['kube_vip', '10.0.0.300', 'an IP address'],
  ['kube_vip', '10.0.0.3/24', 'an IP address'],
  ['kube_version', 1.34, 'a version such as'],
  ['kube_api_port', '70000', 'a port number'],
  ['etcd_tls', 'y', 'true or false'],
  ['kube_layers', '[proxy', 'a list of'],
  ['kube_layers', ['{{ a }}', 'dsn'], 'at kube_layers.1:'],
  ['artifact_versions', { pause: 3.1, containred: '2.4.2' }, 'at artifact_versions.pause, artifact_versions.containred:'],
  ['kube_flags', { 'audit-log-maxage': 30 }, 'at kube_flags.audit-log-maxage:'],
] as const)('%s=%j is invalid', ([name, given, message]) => {
  expect(mistake(name, fromPlain(given))?.message).toContain(message);
});

test('a vaulted string is not decrypted, wherever it is', () => {
  const vaulted = new VaultedText('', () => expect.unreachable());
  const login = new Map<Value, Value>([['username', 'a']]).set('password', vaulted);
  expect([mistake('pki_days', vaulted), mistake('artifact_logins', new Map([['r.example', login]]))]).toEqual([undefined, undefined]);
});

test('any value is either made valid or left as it is, once and for all', () => {
  const text = fc.oneof(fc.string(), fc.json(), fc.integer().map(String), fc.stringMatching(/^[[{][\w,:"' *&![\]{}-]*$/));
  const values = fc.oneof(
    text,
    fc.json().map(json => fromPlain(JSON.parse(json))),
  );
  fc.assert(
    fc.property(fc.constantFrom(...schema.keys()), values, (name, value) => {
      const typed = coerce(typeOf(name), value);
      expect(typed === value || mistakeIn(name, typeOf(name), checkable(typed)) === undefined).toBe(true);
      expect(coerce(typeOf(name), typed)).toBe(typed);
    }),
    { numRuns: 500 },
  );
});

test('a letter that is dropped, doubled or swapped with the next is recognised in every name', () => {
  const typos = [...schema.keys()].flatMap(name =>
    Array.from(name, (letter, at) => [
      name.slice(0, at) + name.slice(at + 1),
      name.slice(0, at) + letter + name.slice(at),
      name.slice(0, at) + name.slice(at + 1, at + 2) + letter + name.slice(at + 2),
    ]).flat(),
  );
  // An appended digit counts as deliberate, as in registry2.
  expect(typos.filter(typo => !schema.has(typo) && intendedName(typo, schema) === undefined)).toEqual([
    'kube_pod_cidr_ipv66',
    'kube_service_cidr_ipv66',
    'node_address_ipv66',
    'registry_s33',
  ]);
  expect(intendedName('kube_pod_cdir', schema)).toBe('kube_pod_cidr');
});

test("kubespray's variables and other ordinary names are no typos", () => {
  const names = `kube_pods_subnet kube_service_addresses kube_network_plugin kube_image_repo kube_config_dir kube_cert_dir kube_log_dir
    kube_vip_address kube_vip_enabled kube_vip_version kube_api_pwd kube_apiserver_port kube_owner kube_proxy_mode etcd_image_tag etcd_cert_dir
    etcd_config_dir etcd_member_name etcd_access_address etcd_metrics_port etcd_events_data_dir etcd_backup_prefix etcd_deployment_type
    node_labels node_taints node_ip coredns_version coredns_image_tag flannel_version flannel_interface flannel_backend_port
    loadbalancer_apiserver_port registry_host registry_enabled registries cluster_name dns_domain ip access_ip backup_user host_name
    kube_vip6 registry2 registry_2 _kube_vip ansible_host`.split(/\s+/);
  expect(names.filter(name => intendedName(name, schema) !== undefined)).toEqual([]);
});
