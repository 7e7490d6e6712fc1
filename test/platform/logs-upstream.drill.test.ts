import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DEFAULT_VERSIONS, imageOf } from '../../src/cluster/artifacts/table.ts';
import { sh } from '../../src/hosts/shell/sh.ts';
import { changedBy, everywhere, LAB, lab, NEW, on, type Run } from '../cluster/_cluster.ts';
import { INVENTORY, kubectl, MINUTES, set, setJson, succeeds } from '../cluster/_servers.ts';
import { create, HOSTS, LONG } from '../cluster/network/_helpers.ts';
import { startExternalLogServices } from './_external-logs.ts';
import { AWAY_SECONDS, FRUGAL_LOGS, kill, linesIn, logsOf, numbersIn } from './_logs.ts';
import { eventually } from './_objects.ts';
import { twice, withVars } from './_platform.ts';

const { logs, stored, counted, scale, statusFor, expectSameLinesAsHosts } = logsOf({
  inventory: INVENTORY,
  kubectl,
  image: imageOf('busybox', DEFAULT_VERSIONS),
});
const platform = (...args: readonly string[]): Promise<Run> => succeeds('platform.yaml', '--tags', 'logs', ...args);
const remove = (): Promise<Run> => platform(...withVars({ platform_parts: [], remove: 'logs' }));

/** Stops the StatefulSets, and kills a collector and the indexer in the middle of the outage. */
const outage = (...names: readonly string[]): Promise<void> =>
  counted(`${names.join(' and ')} down for ${AWAY_SECONDS} s`, async app => {
    for (const name of names) await scale(name, 0);
    await setTimeout(AWAY_SECONDS * 500);
    await kill('h1', 'collector');
    const node = await kubectl('-n kplay-logs get pods -l app.kubernetes.io/name=logs-indexer -o jsonpath={..spec.nodeName}');
    await kill(
      HOSTS.find(host => host === node)!,
      'indexer',
    );
    await setTimeout(AWAY_SECONDS * 500);
    // Only the spool or Kafka has the first lines now.
    await eventually(async () =>
      expect(numbersIn(linesIn((await logs(app, '--from-hosts', '--tail', '1000000')).stdout))[0]).toBeGreaterThan(1),
    );
    for (const name of names) await scale(name, 1);
  });

/** A console client of Kafka with the collector's certificate. */
const asCollector = (tool: string, options: string, input = ''): Promise<string> => {
  const pem = ['key', 'crt'].map(ending => readFileSync(join(LAB, `pki/logs-collector.${ending}`), 'utf8')).join('');
  const script = sh`printf %s ${pem} >/dev/shm/collector.pem
    sed s,/etc/logs/own.pem,/dev/shm/collector.pem, /dev/shm/client.properties >/dev/shm/collector.properties
    printf %s ${input} | java -Xmx48m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' org.apache.kafka.tools.${tool} \
      --bootstrap-server brokers.kplay-logs.svc.cluster.local:9092 --command-config /dev/shm/collector.properties ${options.split(' ')} 2>&1`;
  return kubectl(sh`-n kplay-logs exec broker-0 -c acls -- sh -c ${`${script} || true`}`);
};

describe.runIf(process.env['KPLAY_LAB'])("logs on upstream's images", () => {
  beforeAll(async () => {
    await create([NEW, 'platform'], ['--kube-version', NEW, '--platform', 'logs'], ['etcd_version=3.6.16', `pki_dir=${LAB}/pki`]);
    const [, kubelet = ''] = /^node_kubelet_config=\{(.*)$/m.exec(readFileSync(INVENTORY, 'utf8')) ?? [];
    set(`node_kubelet_config={"containerLogMaxSize": "200Ki", "containerLogMaxFiles": 4, ${kubelet}`, '[log_stores]', 'h3', '[all:vars]');
    setJson({ ...FRUGAL_LOGS, logs_indexers: 1 });
    await succeeds('site.yaml');
  }, 120 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('are previewed, and installed without Kafka and without Docker', LONG, async () => {
    expect(changedBy(await platform('--check', '--diff'))).not.toEqual([]);
    await twice('without Kafka', platform);
    expect(await everywhere(HOSTS, 'command -v docker || true')).toEqual(['', '', '']);
  });

  test('have the same lines in the store as on the hosts', LONG, () => expectSameLinesAsHosts('h2'));

  test('lose no line in an outage of the store', LONG, () => outage('store'));

  test('lose no line when Kafka is added', LONG, () =>
    counted('Kafka added', async () => {
      set('[log_brokers]', 'h2', '[all:vars]');
      await twice('with Kafka', platform);
    }),
  );

  test('lose no line in an outage of Kafka and the store', LONG, () => outage('broker', 'store'));

  test("take a third-party collector's lines, however malformed, but let it read none", LONG, async () => {
    const lines = [
      'not JSON',
      JSON.stringify({ '@timestamp': 'never', id: 'é'.repeat(400), host: { a: 1 }, app: 'other', message: ['odd'] }),
      JSON.stringify({ '@timestamp': new Date(Date.now() - 5000).toISOString(), host: 'h1', app: 'other', message: 'plain' }),
    ];
    await asCollector('ConsoleProducer', '--topic kplay-logs', lines.join('\n'));
    await eventually(async () => expect((await stored('other')).map(({ message }) => message)).toEqual(['plain', '["odd"]']));
    expect(await asCollector('consumer.ConsoleConsumer', '--topic kplay-logs-otlp --max-messages 1')).toMatch(/AuthorizationException/);
    expect(await statusFor('collector', 'GET', '/_search')).toBe('403');
  });

  test('delete old days', LONG, async () => {
    expect(await statusFor('indexer', 'PUT', '/kplay-logs-2020.01.01')).toBe('200');
    await eventually(async () => expect(await statusFor('reader', 'GET', '/kplay-logs-2020.01.01')).toBe('404'));
  });

  test('go on when the store returns with an empty disk', LONG, async () => {
    await scale('store', 0);
    await kubectl('-n kplay-logs wait --for=delete pod/store-0 --timeout 2m');
    await on('h3', 'rm -r /var/lib/kplay-logs/store/opensearch');
    await counted('empty store', () => scale('store', 1));
  });

  test('are removed', LONG, async () => {
    await twice('removal', remove);
    expect(await kubectl('get namespaces,pv,clusterroles -o name')).not.toMatch(/logs/);
    expect((await everywhere(HOSTS, 'ls /var/lib')).join()).not.toMatch(/kplay-logs/);
  });

  test('arrive while one of three brokers and one of three stores are lost', LONG, async () => {
    await twice('three of each', () => platform(...withVars({ logs_brokers: HOSTS, logs_stores: HOSTS, logs_indexers: 2 })));
    await counted('one of three lost', async app => {
      await eventually(() => stored(app));
      // Nothing restarts them there.
      await on('h3', 'systemctl stop kubelet');
      for (const container of ['kafka', 'opensearch']) await kill('h3', container);
      await setTimeout(10_000);
    });
    await on('h3', 'systemctl start kubelet');
    await remove();
  });

  test('go through an external Kafka to an external OpenSearch', LONG, async () => {
    const external = withVars(await startExternalLogServices());
    await twice('external', () => platform(...external));
    expect(await kubectl('-n kplay-logs get statefulsets -o name')).toBe('');
    await expectSameLinesAsHosts('h2');
  });
});
