import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { folder, kplay } from '../cli/_kplay.ts';

const ROLE = resolve('playbooks/roles/logs');
const FILES = {
  hosts: '[masters]\na\n[nodes]\nb node_name=bee\nc\n[log_brokers]\nb\n[log_stores]\nc\n[all:vars]\nansible_connection=local\nregistry=r\n',
  'render.yml': `- hosts: a
  gather_facts: false
  tasks:
    - include_role: {name: logs, tasks_from: validate, public: true}
    - template: {src: logs.yaml.j2, dest: "{{ playbook_dir }}/objects"}
`,
};

const run = async (vars: object) => {
  const here = folder(FILES);
  symlinkSync(join(ROLE, '..'), join(here, 'roles'));
  for (const name of ['files', 'templates']) symlinkSync(join(ROLE, name), join(here, name));
  return { here, ...(await kplay(here, ['run', '-i', 'hosts', 'render.yml', '-e', JSON.stringify(vars)])) };
};
/** By `Kind name`. */
const objects = async (vars: object) => {
  const { here, code, stdout } = await run(vars);
  expect(code, stdout).toBe(0);
  const all = parseAllDocuments(readFileSync(join(here, 'objects'), 'utf8')).map(document => document.toJS());
  return Object.fromEntries(all.map(one => [`${one.kind} ${one.metadata.name}`, one]));
};
const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString();

test('collector and indexer pass their own tests', () => {
  const { status, stderr } = spawnSync('/usr/bin/python3', ['-B', '-m', 'unittest', 'discover', '-s', 'test/platform/logs'], {
    env: { PYTHONPATH: join(ROLE, 'files/python') },
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  expect(stderr).toMatch(/^Ran [1-9]/m);
});

test('of three brokers two must have a line, and nothing stops a drain', async () => {
  const all = await objects({ logs_brokers: ['a', 'b', 'c'], logs_broker_settings: { 'num.io.threads': 2 } });
  expect(all['ConfigMap broker'].data['server.properties']).toMatch(/factor=3\nmin.insync.replicas=2\n.*\nnum.io.threads=2\n$/s);
  expect(all).toHaveProperty('PersistentVolume logs-broker-bee');
  expect(JSON.stringify(all)).not.toMatch(/emptyDir|PodDisruptionBudget|hostPort|hostNetwork/);
});

test("with a Kafka, an OpenSearch and a collector of the user's, their texts are in Secrets, as they are", async () => {
  const password = 'hush "\'\\: #é\n---';
  const all = await objects({
    logs_brokers: [],
    logs_stores: [],
    logs_kafka: { 'bootstrap.servers': 'kafka:9092', 'sasl.password': password },
    logs_opensearch: { url: 'https://search', user: 'logs', password },
    logs_collector: { image: 'fluentd', env: [{ name: 'A', value: 'b' }] },
    logs_collector_files: { 'fluent.conf': password },
  });
  expect(JSON.stringify(all)).not.toMatch(/hush|StatefulSet|PersistentVolume|collector\.py/);
  expect(JSON.parse(decoded(all['Secret indexer'].data['kafka.json']))).toMatchObject({ 'sasl.password': password });
  expect(JSON.parse(decoded(all['Secret reader'].data['store.json']))).toMatchObject({ password, inCluster: false, hasPulse: false });
  expect(decoded(all['Secret collector'].data['fluent.conf'])).toBe(password);
  expect(all['DaemonSet collector'].spec.template.spec.containers).toMatchObject([
    { image: 'fluentd', env: [{ name: 'NODE_NAME' }, { name: 'A' }] },
  ]);
});

test('all that cannot work is refused at once', async () => {
  const { code, stdout } = await run({
    logs_brokers: ['a', 'stranger'],
    logs_opensearch: { url: 'https://me:hush@search' },
    logs_days: 0,
    logs_spool_size: 'much',
    logs_store_memory: '100Mi',
    logs_name: '*',
    logs_under: '',
    logs_collector: { args: [] },
  });
  expect(code).toBe(2);
  expect(stdout).toMatch(/one host or three.*without credentials.*\[nodes\]: stranger.*logs_collector needs an image.*Nothing was changed/);
  expect(stdout.match(/logs_\w+(?= must be)/g)).toEqual(['logs_days', 'logs_spool_size', 'logs_store_memory', 'logs_name', 'logs_under']);
  expect(stdout).not.toContain('hush');
});

test('it does nothing until it is asked for', async () => {
  const ran = await kplay(folder({ hosts: 'a ansible_connection=local\n' }), ['run', '-i', 'hosts', 'platform-logs.yaml']);
  expect(ran).toMatchObject({ code: 0, stderr: '', stdout: expect.stringContaining('ok=0') });
});

const UPSTREAM = { kube_defaults: 2 };
const configOf = (secret: { data: Record<string, string> }) => parse(decoded(secret.data['config.yaml']!), { merge: true });

test("with upstream's images and no Kafka, collectors send to the indexers", async () => {
  const all = await objects({ ...UPSTREAM, logs_brokers: [] });
  expect(configOf(all['Secret collector']).exporters).toMatchObject({
    otlp_grpc: { endpoint: 'indexer.kplay-logs.svc.cluster.local:4317' },
  });
  expect(Object.keys(configOf(all['Secret indexer']).receivers)).toEqual(['otlp']);
  expect(all).toHaveProperty('Service indexer');
  expect(JSON.stringify(all)).not.toMatch(/\.py|broker|root\/|docker"/);
});

test("the OpenTelemetry Collector gets the user's Kafka and OpenSearch, and expands nothing in their passwords", async () => {
  const password = 'hush ${env:HOME} "\'\\: #é\n---';
  const all = await objects({
    ...UPSTREAM,
    logs_brokers: [],
    logs_stores: [],
    logs_kafka: {
      'bootstrap.servers': 'a:9093, b:9093',
      'security.protocol': 'SASL_SSL',
      'ssl.ca.pem': 'CA',
      'sasl.mechanisms': 'SCRAM-SHA-512',
      'sasl.username': 'logs',
      'sasl.password': password,
    },
    logs_opensearch: { url: 'https://search/os', ca: 'its CA', user: 'a', password: 'b' },
  });
  const kafka = {
    brokers: ['a:9093', 'b:9093'],
    tls: { ca_pem: 'CA' },
    auth: { sasl: { mechanism: 'SCRAM-SHA-512', username: 'logs', password: password.replace('$', '$$$$') } },
  };
  expect(configOf(all['Secret collector']).exporters.kafka).toMatchObject(kafka);
  expect(configOf(all['Secret indexer'])).toMatchObject({
    receivers: { 'kafka/otlp': kafka, 'kafka/json': kafka },
    exporters: {
      opensearch: { http: { endpoint: 'https://search/os', tls: { ca_pem: 'its CA' }, headers: { Authorization: 'Basic YTpi' } } },
    },
  });
  expect(decoded(all['Secret indexer'].data['curl.conf'])).toBe(
    'cacert = /etc/logs/curl-cacert.pem\nheader = "Authorization: Basic YTpi"\n',
  );
  expect(JSON.stringify(all)).not.toMatch(/hush|YTpi"/);
});

test.for([
  [{ logs_brokers: [], logs_kafka: { 'bootstrap.servers': 'a', 'linger.ms': 5 } }, 'Remove linger.ms'],
  [{ logs_brokers: [], logs_kafka: { 'bootstrap.servers': 'a', 'security.protocol': 'sasl_ssl' } }, 'must be one of PLAIN'],
  [{ logs_brokers: [], logs_collector: { image: 'fluentd' } }, 'one host or three. For'],
] as const)("with upstream's images, %j is refused", async ([vars, why]) => {
  expect(await run({ ...UPSTREAM, ...vars })).toMatchObject({ code: 2, stdout: expect.stringContaining(why) });
});
