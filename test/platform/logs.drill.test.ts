import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sh } from '../../src/hosts/shell/sh.ts';
import { changedBy, everywhere, type Host, kubectl, LAB, on, type Run, SCRATCH, told } from '../cluster/_cluster.ts';
import { AWAY_SECONDS, FRUGAL_LOGS, kill, linesIn, logsOf, numbersIn, upTo } from './_logs.ts';
import { eventually, REGISTRY } from './_objects.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';

const ALL = ['h1', 'h4', 'h5'] as const;
const OLD = { logs_kafka_image: '{{ registry }}/other/kafka:4.4.0', logs_opensearch_image: '{{ registry }}/other/opensearch:2.19.6' };
const THREE = { logs_brokers: ALL, logs_stores: ALL };
const REMOVE = { platform_parts: [], remove: 'logs' };
const VARS = {
  platform_parts: ['logs'],
  ...FRUGAL_LOGS,
  node_kubelet_config: {
    failSwapOn: false,
    localStorageCapacityIsolation: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'memory.available': '50Mi' },
    containerLogMaxSize: '200Ki',
    containerLogMaxFiles: 4,
  },
};

const { logs, stored, counted, scale, statusFor, expectSameLinesAsHosts } = logsOf({
  inventory: join(SCRATCH, 'hosts'),
  kubectl,
  image: `${REGISTRY}/root/web:1`,
});

/** Python in a collector's or an indexer's pod. */
const python = (workload: string, program: string): Promise<string> =>
  kubectl(sh`-n kplay-logs exec ${workload} -- env PYTHONPATH=/etc/logs python3 -c ${`from service import setting\n${program}`}`);

describe('logs', { timeout: 30 * MINUTES }, () => {
  const kplay = smallCluster(['logs'], { groups: { log_brokers: ['h4'], log_stores: ['h5'] }, vars: VARS });
  const platform = (vars = {}, ...args: readonly string[]): Promise<Run> =>
    kplay('platform.yaml', '--tags', 'logs', ...withVars(vars), ...args);
  const expectNothing = async (): Promise<void> => {
    expect(await kubectl('get namespaces,pv,clusterroles,clusterrolebindings,configmaps -A -o name')).not.toMatch(/logs/);
    expect((await everywhere(ALL, 'ls /var/lib')).join()).not.toMatch(/kplay-logs/);
    expect(readdirSync(join(LAB, 'pki')).join()).not.toMatch(/logs/);
  };

  test('before it is there, --check changes nothing and the hosts are asked', async () => {
    const run = await platform({}, '--check', '--diff');
    expect(told(run)).toBe('');
    expect(run.stdout).toContain('StatefulSet');
    await expectNothing();
    const { stdout, stderr } = await logs('kube-apiserver', '--tail', '3');
    expect(stderr).toContain('the log store is not installed');
    expect(linesIn(stdout).map(({ host }) => host)).toEqual(['h1', 'h1', 'h1']);
  });

  test('first run, second run', () => twice('first run', () => platform(OLD)));

  test('upgrade', () =>
    counted('upgrade', async () => {
      await twice('upgrade', platform);
      expect(await kubectl('-n kplay-logs get pods -o jsonpath={..spec..image}')).toMatch(/root\/kafka.*root\/opensearch/);
    }));

  test('store and hosts have the same lines', () => expectSameLinesAsHosts('h4'));

  test('who may do what', async () => {
    expect(await statusFor('reader', 'GET', '/_search')).toBe('200');
    expect(await statusFor('reader', 'PUT', '/other')).toBe('403');
    expect(await statusFor('collector', 'GET', '/_search')).toBe('403');
    expect(await statusFor(undefined, 'GET', '/_search')).toBe('000');
    const read = `from confluent_kafka import Consumer, TopicPartition
consumer = Consumer({**setting('kafka'), 'group.id': 'other', 'enable.auto.commit': False})
consumer.assign([TopicPartition('kplay-logs', 0, 0)])
print(*(record.error() for record in consumer.consume(2, 20)))`;
    expect(await python('daemonset/collector', read)).toContain('TOPIC_AUTHORIZATION_FAILED');
  });

  test('old days are deleted', async () => {
    expect(await statusFor('indexer', 'PUT', '/kplay-logs-2020.01.01')).toBe('200');
    await eventually(async () => expect(await statusFor('reader', 'GET', '/kplay-logs-2020.01.01')).toBe('404'));
  });

  test('store and broker are away, and the others are killed meanwhile', () =>
    counted(`away for ${AWAY_SECONDS} s`, async app => {
      const following = logs(app, '--follow', '--tail', '1000000');
      const ended = following.catch((error: { stdout: string }) => error);
      onTestFinished(() => void following.child.kill());
      let printed = '';
      following.child.stdout!.on('data', (text: string) => (printed += text));
      const more = (count = linesIn(printed).length): Promise<void> =>
        eventually(async () => expect(linesIn(printed).length).toBeGreaterThan(count + 200));
      const away = async (name: string): Promise<void> => {
        await scale(name, 0);
        await setTimeout(AWAY_SECONDS * 1000);
        await scale(name, 1);
      };
      await more();
      await more();
      await kill('h5', 'opensearch');
      const store = away('store');
      await more();
      await more();
      following.child.kill('SIGINT');
      expect(await ended).toMatchObject({ code: 130, stderr: expect.stringContaining('the log store is not responding') });
      expect(numbersIn(linesIn(printed))).toEqual(upTo(linesIn(printed).length));

      const indexers = await kubectl('-n kplay-logs get pods -l app.kubernetes.io/name=logs-indexer -o jsonpath={..spec.nodeName}');
      for (const host of indexers.split(' ')) await kill(host as Host, 'indexer');
      await kill('h4', 'kafka');
      await Promise.all([store, away('broker'), setTimeout(AWAY_SECONDS * 500).then(() => kill('h1', 'collector'))]);
      // The host has rotated the first lines away by now.
      await eventually(async () =>
        expect(numbersIn(linesIn((await logs(app, '--from-hosts', '--tail', '1000000')).stdout))[0]).toBeGreaterThan(1),
      );
    }));

  test('refusals, --limit and --check change nothing', async () => {
    expectRefusal(await platform({ logs_store_memory: '4000Gi' }), 'too little memory');
    expectRefusal(await platform({ logs_stores: ['h4'] }), "The stores' data is on h5");
    expectRefusal(await platform({ logs_brokers: ALL }), "The brokers' data is on h4");
    expectRefusal(await platform(REMOVE, '--limit', 'h4'), 'leaves out h1, h5');
    const run = await platform({}, '--limit', 'h4', '--check', '--diff', '-vvv');
    expect([told(run), changedBy(run)]).toEqual(['', []]);
    expect(run.stdout).not.toMatch(/PRIVATE KEY|LS0tLS1CRUdJTi/);
  });

  test('a drain gets through, and one store becomes three', () =>
    counted('drain and more stores', async () => {
      for (const playbook of ['drain.yaml', 'uncordon.yaml']) expect(told(await kplay(playbook, '--limit', 'h4'))).toBe('');
      await twice('more stores', () => platform({ logs_stores: ALL }));
      expect(await statusFor('reader', 'GET', '/_cluster/health?wait_for_nodes=3&wait_for_status=green&timeout=2m')).toBe('200');
    }));

  test('removal leaves nothing', async () => {
    await twice('removal', () => platform(REMOVE));
    await expectNothing();
  });

  test('with three of each, lines arrive while one of each is lost', async () => {
    await twice('three of each', () => platform(THREE));
    await counted('one of three lost', async app => {
      await eventually(() => stored(app));
      // Nothing starts them again there.
      await on('h5', 'docker pause kubelet');
      for (const container of ['kafka', 'opensearch']) await kill('h5', container);
    });
    await on('h5', 'docker unpause kubelet');
    expect(told(await platform(REMOVE))).toBe('');
  });
});
