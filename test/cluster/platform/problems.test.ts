import { expect, test } from 'vitest';
import { addonProblems } from '../../../src/cluster/platform/addons.ts';
import * as applications from '../../../src/cluster/platform/applications.ts';
import { ingressProblems } from '../../../src/cluster/platform/ingress.ts';
import { logsProblems, metricsProblems } from '../../../src/cluster/platform/observability.ts';
import { platformProblems } from '../../../src/cluster/platform/parts.ts';
import { imageCopyProblems, isRegistryV2, registryHostProblems, registryProblems } from '../../../src/cluster/platform/registry.ts';
import { type Problems, settingProblems, type Settings } from '../../../src/cluster/platform/settings.ts';
import { cephProblems, storageProblems } from '../../../src/cluster/platform/storage.ts';
import { testClusterProblems } from '../../../src/cluster/platform/test-cluster.ts';
import { trafficProblems } from '../../../src/cluster/platform/traffic.ts';
import { mistakeIn, UNKNOWN } from '../../../src/cluster/variables/check.ts';
import { variableSchema } from '../../../src/cluster/variables/schema.ts';

/** A change to a valid input, and a part of the one problem that it causes. Without that, it causes none. */
type Case<Input> = readonly [change: Partial<Input>, problem?: string];

const cases = <Input>(name: string, check: (input: Input) => Problems, valid: NoInfer<Input>, all: readonly Case<NoInfer<Input>>[]): void =>
  test.for<Case<Input>>([[{}], ...all])(`${name} with %j`, ([change, problem]) => {
    expect(check({ ...valid, ...change })).toEqual(problem === undefined ? [] : [expect.stringContaining(problem)]);
  });

/** Settings have snake-case names, and facts do not. */
const split =
  <Facts>(check: (settings: Settings, facts: Facts) => Problems) =>
  (input: Facts & Settings): Problems =>
    check(Object.fromEntries(Object.entries(input).filter(([name]) => /_|^(?:addons|state|nodes)$/.test(name))), input);

cases('settings', settingProblems, {}, [
  [{ logs_days: '7', registry_users: { józef: 1234 }, delivery_keys: { ann: 'ssh-ed25519 AAAA ann\n' }, registry_s3: null }],
  [{ delivery_keys: { ann: 'ssh-ed25519 AAAA\nssh-ed25519 BBBB' } }, 'one SSH public key'],
  [{ ceph_devices: '/dev/sdb' }, 'ceph_devices must be a list'],
  [{ ceph_files: { '/dev/osd': '20G' } }, 'ceph_files must be'],
  [{ logs_store_memory: '767Mi' }, '768Mi or more'],
  [{ storage_rbd_images: { plugin: 'a' } }, 'an image for each of'],
  [{ platform_parts: ['log'] }, 'did you mean "logs"?'],
]);

test('a setting outside the schema is an error in the role', () => {
  expect(() => settingProblems({ logs_dais: 1 })).toThrow('logs_dais is not a variable');
});

test.for([
  ['registry_users', { ann: UNKNOWN }],
  ['registry_s3', { secret_key: UNKNOWN }],
  ['registry_mirrors', { 'docker.io': { url: UNKNOWN } }],
  ['traffic_clusters', { blue: { hosts: UNKNOWN }, green: UNKNOWN }],
  ['delivery_keys', { ann: UNKNOWN }],
  ['apps', { shop: UNKNOWN }],
] as const)('a template or a vaulted string in %s passes the validation before a run', ([name, value]) => {
  expect(mistakeIn(name, variableSchema().get(name)!.type, value)).toBeUndefined();
});

cases('platform', split(platformProblems), { platform_parts: ['logs'], removed: ['metrics'] }, [
  [{ removed: ['log'] }, 'Cannot remove log:'],
  [{ removed: ['logs'] }, 'Take logs out of platform_parts'],
]);

cases(
  'add-ons',
  split(addonProblems),
  { addons: ['metrics-server'], kubeVersion: '1.31.0-rc.1', versions: { 'metrics-server': '0.8.1' }, minimums: {}, dashboardImage: '' },
  [
    [{ kubeVersion: '1.9.40' }, 'needs Kubernetes 1.31 or newer'],
    [{ kubeVersion: '1.30.0', addons: [] }],
    [{ versions: { 'metrics-server': '0.10.0' } }, '0.10 is not known'],
    [{ versions: { 'metrics-server': '0.10.0' }, minimums: { 'metrics-server': { '0.10': 1.31 } } }],
    [{ addons: ['dashboard'] }, 'Set addons_dashboard_image'],
  ],
);

const NETWORK = { hosts: ['a'], usedAddresses: ['', '10.0.0.1'], tlsFiles: [] };

cases(
  'ingress',
  split(ingressProblems),
  {
    ...NETWORK,
    ingress_address: '10.0.0.2',
    ingress_domain: 'a.test',
    clusterHosts: ['a'],
    usesMetallb: false,
    apiPorts: [6443],
    tlsPaths: [],
  },
  [
    [{ ingress_address: '' }, 'Set ingress_address'],
    [{ ingress_address: '10.0.0.1' }, 'already used'],
    [{ ingress_domain: '' }, 'Set ingress_domain'],
    [{ hosts: ['b'] }, '[masters] or [nodes]: b'],
    [{ ingress_tcp: { 6443: 30_001 } }, 'reserved ports'],
    [{ ingress_tcp: { 5432: 30_001 }, usesMetallb: true }, 'the type LoadBalancer'],
    [{ tlsPaths: ['/a'], tlsFiles: ['/a'] }, 'must both be files'],
  ],
);

const S3 = { endpoint: 'https://s3.test', bucket: 'b', access_key: 'a', secret_key: 1 };
cases('registry', split(registryProblems), { ...NETWORK, registry_address: '10.0.0.2', registry_s3: S3, endpoint: 'r:1' }, [
  [{ hosts: [] }, '[registries]'],
  [{ registry_volume: '/mnt' }, 'exactly one storage backend'],
  [{ registry_s3: { ...S3, secret_key: '' } }, 'registry_s3 needs'],
  [{ registry_tls: { cert: '/a' } }, 'registry_tls needs'],
  [{ registry_mirrors: { 'r:1': { url: 'https://r' } } }, 'cannot mirror itself'],
]);

const HEALTHY = { lacksDocker: false, lacksVolume: false, arePushesBlocked: false, isMoveConfirmed: false, hasLimit: true };
cases(
  'registry host',
  registryHostProblems,
  { ...HEALTHY, memoryMb: 384, redisMb: 64, mirrors: 1, volumeMarker: '/a/m', store: '/a', existingStores: ['/a'] },
  [
    [{ mirrors: 2 }, 'need 448 MB'],
    [{ lacksDocker: true }, 'needs Docker'],
    [{ arePushesBlocked: true }, 'read-only'],
    [{ lacksVolume: true }, 'mount the volume'],
    [{ store: '/b' }, 'The images are in /a, not in /b'],
    [{ store: '/b', isMoveConfirmed: true }, 'without --limit'],
    [{ store: '/b', isMoveConfirmed: true, hasLimit: false }],
  ],
);

test('the version of the registry may be any tag', () => {
  expect(['2', '2.8.3', '3.0.0', 'latest'].map(isRegistryV2)).toEqual([true, true, false, false]);
});

cases('image copy', imageCopyProblems, { from: '/bundle', to: 'localhost:5000/a', images: ['shop/cart:7'] }, [
  [{ to: '/other' }, 'Pass -e from='],
  [{ from: 'bundle' }, 'Pass -e from='],
  [{ images: ['-a'] }, 'images must be'],
]);

cases('storage', split(storageProblems), { cephHosts: [], monitors: ['10.0.0.1'], keyring: { users: 1, keys: 1 } }, [
  [{ cephHosts: ['a'] }, 'exactly one Ceph cluster'],
  [{ monitors: [] }, 'exactly one Ceph cluster'],
  [{ monitors: '10.0.0.1' }, 'storage_monitors must be a list'],
  [{ keyring: { users: 2, keys: 2 } }, 'exactly one user'],
]);

const BARE = { fsids: [], release: 0, hasAnother: false };
const MONITOR = { ...BARE, fsids: ['ours'], release: 16 };
const RUNNING = { states: { a: MONITOR }, existingMonitors: ['a'], adminHost: 'a' };
cases(
  'Ceph',
  cephProblems,
  {
    hosts: ['a', 'b'],
    playHosts: ['a', 'b'],
    states: { a: BARE, b: BARE },
    existingMonitors: [],
    adminHost: '',
    adminKeyring: 'admin.keyring',
    version: '18.2.7',
    isVersionChosen: true,
    monitors: ['a'],
    managers: ['b'],
    disks: [
      [['/dev/x'], {}],
      [[], { '/osd': '1G' }],
    ],
    copies: 2,
    pools: { p: null },
    users: [],
    osdMemoryBytes: 2 ** 30,
  },
  [
    [RUNNING],
    [{ states: { a: BARE, b: MONITOR }, existingMonitors: ['b'], adminHost: 'b' }],
    [{ states: { a: BARE } }, 'Bootstrapping Ceph needs all hosts of [cephs], but this run leaves out b'],
    [{ playHosts: ['b'] }, 'leaves out a'],
    [{ states: { a: BARE, b: BARE, master: { ...BARE, fsids: ['ours'] } } }, 'already bootstrapped'],
    [{ ...RUNNING, states: { a: MONITOR, b: { ...MONITOR, fsids: ['theirs'] } } }, 'more than one Ceph cluster'],
    [{ ...RUNNING, adminHost: '' }, 'No reachable host has admin.keyring'],
    [{ states: { a: { ...BARE, hasAnother: true }, b: BARE } }, 'a has a monitor of another Ceph cluster'],
    [{ ...RUNNING, version: '19.2.0' }, 'at most two releases'],
    [{ ...RUNNING, isVersionChosen: false }, 'Set ceph_version to the running version, or to 18.2.7'],
    [{ isVersionChosen: false }],
    [{ ...RUNNING, version: '15.2.0' }, 'cannot be downgraded'],
    [{ ...RUNNING, playHosts: ['a'] }, 'A Ceph upgrade needs all hosts of [cephs], but this run leaves out b'],
    [{ ...RUNNING, playHosts: ['a'], version: '16.2.15' }],
    [{ managers: ['c'] }, 'must be lists of hosts'],
    [{ pools: { p: { copies: 3 } } }, 'Cannot keep 3 replicas on the 2 hosts'],
    [{ osdMemoryBytes: 2 ** 29 }, '1G or more'],
    [{ users: ['admin'] }, 'cannot be named admin'],
  ],
);

cases('metrics', split(metricsProblems), { servers: ['a'], monitoredNodes: ['a'], interval: 30, delay: 60, prometheusBytes: 2 ** 28 }, [
  [{ servers: [] }, 'metrics_servers must be'],
  [{ interval: 0 }, '1 to 120'],
  [{ delay: 59 }, 'at least twice'],
]);

cases('logs', split(logsProblems), { brokers: ['a'], stores: ['b'], maxStores: 1, isUpstream: false, clusterHosts: ['a', 'b'] }, [
  [{ brokers: ['a', 'b'] }, 'one host or three'],
  [{ brokers: [], logs_kafka: { 'bootstrap.servers': 'k:9092' } }],
  [{ logs_kafka: { 'bootstrap.servers': 'k:9092' } }, '[log_brokers] must be empty'],
  [{ stores: ['a', 'b'] }, '1 to 1 hosts'],
  [{ stores: [], logs_opensearch: { url: 'https://me:secret@search' } }, 'without credentials'],
]);

cases(
  'application',
  applications.applicationProblems,
  { name: 'shop', version: null, keys: [], knownKeys: ['port'], source: 'built-in', stack: '', hasStackImage: false, manifestSources: [] },
  [
    [{ version: 1.4 }],
    [{ name: 'Shop' }, 'app must be'],
    [{ keys: ['color'] }, 'the settings are port'],
    [{ source: 'mounted' }, 'needs a stack'],
    [{ manifestSources: ['manifests', 'chart'] }, 'Set only one'],
  ],
);

const CHART = { source: 'chart', path: '/chart', exists: true };
const WORKLOAD = { strategy: 'rolling', autoscale: {}, volume: {}, gate: '', host: '', objects: null };
cases(
  'deployment',
  applications.deploymentProblems,
  { ...WORKLOAD, name: 'shop', namespace: 'n'.repeat(52), state: 'present', hasVersion: true, weight: '100', repository: 'r/shop' },
  [
    [{ namespace: 'n'.repeat(53) }, '56 characters'],
    [{ state: 'absent', hasVersion: false, weight: 'x' }],
    [{ weight: 10, host: 'shop.test' }],
    [{ strategy: 'canary' }, 'rolling or blue-green'],
    [{ volume: { path: '/data' } }, 'volume needs'],
    [{ objects: CHART, weight: 10 }, 'only rolling updates'],
    [{ objects: CHART, gate: '/' }, 'use gate_tasks'],
    [{ objects: { ...CHART, exists: false } }, '/chart does not exist'],
  ],
);

cases('manifests', applications.manifestProblems, { objects: 'image: r/shop:1', image: 'r/shop:1' }, [
  [{ image: 'r/shop:2' }, 'No object uses'],
  [{ objects: 'r/shop:1 "helm.sh/hook": test' }, 'Helm hooks'],
]);

test('manifests must fit into a Secret', () => {
  expect(applications.manifestProblems({ objects: 'a'.repeat(1_000_001), image: 'a' })).toEqual([expect.stringContaining('1 MB')]);
});

cases('delivery', split(applications.deliveryProblems), { apps: ['shop'], executable: '/kplay', hasExecutable: true }, [
  [{ hasExecutable: false }, '/kplay does not exist'],
  [{ apps: ['../shop'] }, 'Rename ../shop'],
]);

const CLUSTERS = { blue: { hosts: ['a'], weight: 1 }, green: { hosts: ['b'] } };
cases('traffic', split(trafficProblems), { traffic_ports: { 80: '30080' }, traffic_clusters: CLUSTERS, weights: null }, [
  [{ weights: 'green:5' }],
  [{ weights: 'blue:0' }, 'All weights are 0'],
  [{ weights: 'red:1' }, 'does not declare red'],
  [{ weights: 'blue' }, 'weights must be'],
  [{ traffic_clusters: { blue: { hosts: ['a'], weight: -1 } } }, 'Each weight in traffic_clusters'],
  [{ traffic_clusters: { blue: { weight: 1 } } }, 'each with hosts'],
  [{ traffic_ports: {} }, 'Set traffic_ports'],
]);

cases('test cluster', split(testClusterProblems), { state: 'present', name: 'try1', hasHostCluster: true, hasImages: true }, [
  [{ hasImages: false }, 'No images are selected'],
  [{ hasImages: false, state: 'absent' }],
]);
