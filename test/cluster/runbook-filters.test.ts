import { describe, expect, test } from 'vitest';
import { toPlain } from '../../src/ansible/value/plain.ts';
import type { Plain } from '../../src/model/module.ts';
import { plainScope, templar } from '../ansible/template/_templar.ts';

const engine = templar();
/** `input | kplay.cluster.NAME(args…)`. */
const filter = (name: string, input: Plain, ...args: readonly Plain[]): Plain =>
  toPlain(engine.resolve(`{{ input | kplay.cluster.${name}(*args) }}`, plainScope({ input, args }, engine)));

describe('with_flags', () => {
  const argv = ['program', '--a=1', '--ab=2', '--c', '-d'];
  test.for<[string, Plain, readonly string[]]>([
    ['no flags change nothing', {}, argv],
    ['a flag that has its value keeps its position', { a: 1 }, argv],
    ['a changed flag moves to the end, and a longer name is another flag', { a: 3 }, ['program', '--ab=2', '--c', '-d', '--a=3']],
    ['new flags are appended in order', { z: true, y: 'k=v' }, [...argv, '--z=True', '--y=k=v']],
    ['null removes a flag, with or without a value', { a: null, c: null, d: null }, ['program', '--ab=2', '-d']],
    ['a name is no regular expression', { 'a.': null }, argv],
  ])('%s', ([, flags, expected]) => {
    expect(filter('with_flags', argv, flags)).toEqual(expected);
  });

  test('flags that are no dictionary are an error', () => {
    expect(() => filter('with_flags', argv, ['--a=1'])).toThrow('kube_flags of a component must be a dictionary, not list');
  });
});

describe('bootstrap_refusal', () => {
  const [registered, started] = [(name: string) => ({ name }), (name: string) => ({ name, clientURLs: ['http://x:2379'] })];
  const listing = (item: string, ...members: readonly Plain[]): Plain => ({ item, rc: 0, stdout: ` ${JSON.stringify(members)}` });
  const refusal = (...results: readonly Plain[]): Plain => filter('bootstrap_refusal', results, ['a', 'b', 'c'], '/data', 'start it');

  test('an interrupted bootstrap resumes', () => {
    expect(refusal(listing('a', started('a'), registered('b'), registered('c')))).toBe('');
  });

  test('a member that has run and lost its data is replaced while a quorum remains, even if only one peer has seen it', () => {
    const results = [listing('a', started('a'), started('b'), registered('c')), listing('b', started('a'), started('b'), started('c'))];
    expect(refusal(...results)).toMatch(/^c has no data in \/data while a, b has: .*etcd-replace\.yaml -e member=c/);
  });

  test('without a quorum, only a restore helps', () => {
    expect(refusal(listing('a', started('a'), started('b'), registered('c')))).toMatch(/^b, c has no data.*etcd-restore\.yaml/);
  });

  test('a host that is not registered has to join', () => {
    expect(refusal(listing('a', started('a'), started('b'), { id: 3 }), listing('b', started('a')))).toContain('scale-out.yaml');
  });

  test('nothing is decided while a member with data does not respond', () => {
    const results = [listing('a', started('a'), started('b'), registered('c')), { item: 'b', rc: 7, stdout: '' }];
    expect(refusal(...results)).toMatch(/etcd on b does not respond.*\(start it\)/);
  });
});

test('a member is unlisted if the inventory has neither its name nor its address', () => {
  const member = (name: string, host: string): Plain => ({ name, peer_urls: [`https://${host}:2380`] });
  const members = [member('h1', '10.0.0.9'), member('etcd2', '10.0.0.2'), member('', '10.0.0.7'), member('h4', '10.0.0.4')];
  expect(filter('unlisted_members', members, ['h1', 'h2'], ['10.0.0.1', '10.0.0.2'])).toEqual(['h4']);
});

describe('readiness', () => {
  const object = (name: string, ready?: string, kind = 'DaemonSet'): Plain => ({
    metadata: { name, ownerReferences: [{ kind }] },
    status: ready === undefined ? {} : { conditions: [{ type: 'Ready', status: ready }] },
  });
  const objects = [object('up', 'True'), object('down', 'False'), object('lost', 'Unknown', 'Job'), object('new')];

  test('a host is down if its Node reports that it is not Ready', () => {
    expect(filter('hosts_down', objects, { up: '', h2: 'down', lost: '', new: '', absent: '' })).toEqual(['h2', 'lost']);
  });
  test('a Node is stale if it is unknown and not Ready', () => {
    expect(filter('stale_nodes', objects, ['down'])).toEqual(['lost', 'new']);
  });
  test('only the pods of DaemonSets are waited for', () => {
    expect(filter('unready_daemonset_pods', objects)).toEqual(['down', 'new']);
  });
  test('a list of other things is an error', () => {
    expect(() => filter('stale_nodes', ['h1'], [])).toThrow('expected a list of Nodes or Pods');
  });
});

test('an upgrade removes the requested APIs whose last release is not after the target', () => {
  const sample = (group: string, resource: string, removed: string): string =>
    `group="${group}",removed_release="${removed}",resource="${resource}",subresource="",version="v1beta1"`;
  const samples = [
    sample('policy', 'gone', '1.34'),
    sample('', 'endpoints', ''),
    sample('apps', 'later', '1.35'),
    sample('', 'old', '1.9'),
  ];
  expect(filter('removed_apis', samples, '1.34.0-rc.1')).toEqual(['policy/v1beta1/gone', 'v1beta1/old']);
});

test('a required webhook is unavailable if its Service has no ready endpoint', () => {
  const hook = (name: string, service: string | undefined, failurePolicy = 'Fail'): Plain => ({
    name,
    failurePolicy,
    clientConfig: service === undefined ? { url: 'https://example.org' } : { service: { name: service, namespace: 'a' } },
  });
  const webhooks = [hook('ok', 'up'), hook('down', 'down'), hook('lost', 'none'), hook('lax', 'none', 'Ignore'), hook('url', undefined)];
  const slice = (service: string, conditions: Plain, namespace = 'a'): Plain => ({
    metadata: { namespace, labels: { 'kubernetes.io/service-name': service } },
    endpoints: [{ conditions }],
  });
  const empty = { metadata: { namespace: 'a' }, endpoints: null };
  const slices = [slice('up', {}), slice('down', { ready: false }), slice('none', { ready: true }, 'b'), empty];
  const configurations = [{ metadata: { name: 'policy' }, webhooks }, { metadata: { name: 'empty' } }];
  expect(filter('unavailable_webhooks', configurations, slices)).toEqual(['policy/down', 'policy/lost']);
});

describe('adopted_hosts', () => {
  const node = (name: string, address: string, label: string): Plain => ({
    metadata: { name, labels: { [`node-role.kubernetes.io/${label}`]: '' } },
    status: { addresses: [{ type: 'InternalIP', address }] },
  });
  const nodes = [node('m', '10.0.0.1', 'control-plane'), node('w', '10.0.0.2', 'worker')];

  test('an etcd endpoint on the loopback means a member on each control plane node', () => {
    expect(filter('adopted_hosts', nodes, ['127.0.0.1'])).toEqual([
      { name: 'm', address: '10.0.0.1', groups: ['masters', 'etcds'] },
      { name: 'w', address: '10.0.0.2', groups: ['nodes'] },
    ]);
  });
  test('other endpoints are Nodes, or hosts of their own', () => {
    expect(filter('adopted_hosts', nodes, ['10.0.0.2', '10.0.0.3'])).toEqual([
      { name: 'm', address: '10.0.0.1', groups: ['masters'] },
      { name: 'w', address: '10.0.0.2', groups: ['nodes', 'etcds'] },
      { name: '10.0.0.3', address: '10.0.0.3', groups: ['etcds'] },
    ]);
  });
  test('a Node without an address is an error', () => {
    expect(() => filter('adopted_hosts', [{ metadata: { name: 'n' }, status: {} }], [])).toThrow('the Node n has no InternalIP');
  });
});

test("an adopted host's expiring certificates are reissued with their subjects, if the controller has their CA", () => {
  const usual = {
    ca: false,
    days_left: 89,
    subject: 'O=team, CN=a',
    issuer: 'CN=etcd-ca',
    subject_alt_names: ['h1'],
    usages: ['serverAuth'],
  };
  const found = [
    { ...usual, path: '/k/pki/etcd/peer.crt' },
    { ...usual, path: '/k/admin.conf' },
    { ...usual, path: '/k/pki/fresh.crt', days_left: 90 },
    { ...usual, path: '/k/pki/ca.crt', ca: true },
    { ...usual, path: '/k/pki/third-party.crt', issuer: 'CN=other' },
    { ...usual, path: '/k/pki.old/peer.crt' },
  ];
  const subject = { common_name: 'a', organization: ['team'] };
  expect(filter('due_certificates', found, '90', '/k/pki', [{ file: 'etcd/ca', common_name: 'etcd-ca' }])).toEqual({
    leaves: [{ file: 'etcd/peer', authority: 'etcd/ca', ...subject, names: ['h1'], usages: ['serverAuth'] }],
    kubeconfigs: [{ name: 'admin', ...subject }],
  });
});

test('running versions', () => {
  expect(filter('image', 'envoy', 'v1.2.3')).toBe('docker.io/envoyproxy/envoy:distroless-v1.2.3');
  expect(() => filter('image', 'nginx', '1')).toThrow("nginx is not one of upstream's images");
  expect(filter('image_versions', ['r:5000/etcd:v3.5.16-0', 'r/etcd:latest', 'r:5000/etcd'])).toEqual(['3.5.16']);
  const isNext = (wanted: string): Plain => filter('is_next_minor', wanted, ['1.34.4', '1.33.13']);
  expect(['1.33.14', '1.34.4', '1.35.0'].map(isNext)).toEqual([false, true, false]);
});

describe('etcd_space', () => {
  const status = (mebibytes: number, used: number, leader: string): string =>
    `[{"Status":{"header":{"member_id":10276657743932975437},"leader":${leader},"dbSize":${mebibytes * 2 ** 20},"dbSizeInUse":${used * 2 ** 20}}}]`;

  test.for([
    [200, 100, true],
    [150, 60, false],
    [2000, 1100, false],
  ] as const)('a database of %i MiB that uses %i needs defragmentation: %s', ([size, used, expected]) => {
    expect(filter('etcd_space', status(size, used, '7'), 50, 100)).toEqual({ needs_defrag: expected, is_leader: false });
  });

  test('knows the leader', () => {
    expect(filter('etcd_space', status(1, 1, '10276657743932975437'), 50, 100)).toMatchObject({ is_leader: true });
  });
});
