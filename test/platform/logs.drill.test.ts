import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Line } from '../../src/cluster/logs/line.ts';
import { sh } from '../../src/hosts/shell/sh.ts';
import { changedBy, everywhere, type Host, kubectl, LAB, NETWORK, on, type Run, SCRATCH, told } from '../cluster/_cluster.ts';
import { eventually } from './_objects.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';

/** For how long broker and store are away. */
const AWAY_SECONDS = Number(process.env['KPLAY_LOGS_AWAY'] ?? 70);
const ALL = ['h1', 'h4', 'h5'] as const;
const OLD = { logs_kafka_image: '{{ registry }}/other/kafka:4.4.0', logs_opensearch_image: '{{ registry }}/other/opensearch:2.19.6' };
const THREE = { logs_brokers: ALL, logs_stores: ALL };
const REMOVE = { platform_parts: [], remove: 'logs' };
const VARS = {
  platform_parts: ['logs'],
  logs_broker_memory: '512Mi',
  logs_store_memory: '1Gi',
  logs_java_options: ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  // The disk is the machine's, however full.
  logs_store_settings: { 'cluster.routing.allocation.disk.threshold_enabled': false },
  node_kubelet_config: {
    failSwapOn: false,
    localStorageCapacityIsolation: false,
    imageGCHighThresholdPercent: 100,
    evictionHard: { 'memory.available': '50Mi' },
    containerLogMaxSize: '200Ki',
    containerLogMaxFiles: 4,
  },
};

const logs = (...args: readonly string[]) =>
  promisify(execFile)('bin/kplay', ['logs', '-i', join(SCRATCH, 'hosts'), '--timeout', '60', '--json', ...args], { maxBuffer: 1 << 28 });
const linesIn = (stdout: string): readonly Line[] =>
  stdout
    .split('\n')
    .slice(0, -1)
    .map(line => JSON.parse(line) as Line);
/** A line with a rotation in its middle is stored as two, and the second holds only blanks. */
const numbersIn = (lines: readonly Line[]): readonly number[] =>
  lines.filter(({ message }) => message.trim() !== '').map(({ message }) => Number.parseInt(message));
const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);
/** Without a warning no host was asked. */
const stored = async (...args: readonly string[]): Promise<readonly Line[]> => {
  const { stdout, stderr } = await logs(...args);
  expect(stderr).toBe('');
  return linesIn(stdout);
};

/** Runs a script as a new application, and gives its name. */
const application = async (script: string): Promise<string> => {
  const app = `app${Date.now()}`;
  const overrides = JSON.stringify({ spec: { nodeName: 'h1', terminationGracePeriodSeconds: 1 } });
  await kubectl(sh`run ${app}-0 --image ${NETWORK}.1:10500/root/web:1 -l app.kubernetes.io/name=${app} --overrides ${overrides} \
    --command -- sh -c ${`${script}; sleep 1d`}`);
  onTestFinished(async () => void (await kubectl(`delete pod ${app}-0 --wait=false`)));
  await kubectl(`wait --for condition=Ready --timeout 5m pod/${app}-0`);
  return app;
};

const COUNT = String.raw`n=0; until [ -e /stop ]; do printf '%-200s\n' $(seq $((n + 1)) $((n + 50))); n=$((n + 50)); sleep 1; done; echo $n >/count`;
/** Fifty numbered lines a second are written meanwhile; afterwards the store has each once. */
const counted = async (what: string, meanwhile: (app: string) => Promise<unknown>): Promise<void> => {
  const app = await application(COUNT);
  await meanwhile(app);
  const count = Number(await kubectl(`exec ${app}-0 -- sh -c 'touch /stop; until [ -s /count ]; do sleep 1; done; cat /count'`));
  const ended = performance.now();
  await eventually(async () => expect(numbersIn(await stored(app, '--tail', '1'))).toEqual([count]));
  const seconds = (performance.now() - ended) / 1000;
  await eventually(async () => expect(numbersIn(await stored(app, '--tail', '1000000'))).toEqual(upTo(count)));
  console.log(`${what}: ${count} lines written, each stored once, the last after ${seconds.toFixed(0)} s`);
};

const scale = (name: string, replicas: number): Promise<string> =>
  kubectl(`-n kplay-logs scale statefulset ${name} --replicas ${replicas}`);
const kill = (host: Host, container: string): Promise<string> =>
  on(
    host,
    `ctr -n k8s.io containers ls -q 'labels."io.kubernetes.container.name"==${container}' >/run/named
    ctr -n k8s.io tasks kill -s KILL "$(ctr -n k8s.io tasks ls -q | grep -m 1 -f /run/named)"`,
  );

/** Python in a collector's or an indexer's pod. */
const python = (workload: string, program: string): Promise<string> =>
  kubectl(sh`-n kplay-logs exec ${workload} -- env PYTHONPATH=/etc/logs python3 -c ${`from service import setting\n${program}`}`);
/** What the store answers to one who has that certificate. */
const statusFor = async (who: string | undefined, method: string, path: string): Promise<string> => {
  const address = await kubectl('-n kplay-logs get service store -o jsonpath={.spec.clusterIP}');
  const pem = who && ['crt', 'key'].map(ending => readFileSync(join(LAB, `pki/logs-${who}.${ending}`), 'utf8')).join('');
  return on(
    'h1',
    sh`printf %s ${pem ?? ''} >/run/who.pem
    curl -sk -o /dev/null -w '%{http_code}' -X ${method} ${pem ? ['--cert', '/run/who.pem'] : []} https://${address}:9200${path}; rm /run/who.pem`,
  );
};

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

  test('store and hosts have the same lines: odd ones, components, the journal', async () => {
    const app = await application(String.raw`printf '\033[2J "a\\b" \377 é\n\n%040000d\n' 7`);
    await on('h4', `systemd-run --unit ${app}-unit sh -c 'echo "a (unit)"; sleep 30'`);
    for (const [args, expected] of [
      [[app, '-n', 'default'], ['\u001B[2J "a\\b" \uFFFD é', '', '7'.padStart(40_000, '0')].map(message => ({ message }))],
      [[app, '--grep', 'é'], [{ host: 'h1', source: `default/${app}-0/${app}-0` }]],
      [['h4', '--grep', 'a (unit)', '--since', '10m', '--tail', '1'], [{ source: `${app}-unit` }]],
      [['kubelet', '--grep', '"Started kubelet"', '--limit', 'h5', '--tail', '1'], [{ host: 'h5', source: 'kubelet' }]],
    ] as const) {
      await eventually(async () => expect(await stored(...args)).toMatchObject(expected));
      expect(linesIn((await logs(...args, '--from-hosts')).stdout)).toEqual(await stored(...args));
    }
    expect((await logs(app, '-n', 'other')).stdout).toBe('');
  });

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
