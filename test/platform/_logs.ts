import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import type { Line } from '../../src/cluster/logs/line.ts';
import { sh } from '../../src/hosts/shell/sh.ts';
import { type Host, LAB, on } from '../cluster/_cluster.ts';
import { eventually } from './_objects.ts';

/** The duration of an outage of Kafka or OpenSearch. */
export const AWAY_SECONDS = Number(process.env['KPLAY_LOGS_AWAY'] ?? 70);

export const FRUGAL_LOGS = {
  logs_broker_memory: '512Mi',
  logs_store_memory: '1Gi',
  logs_java_options: ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  // The disk is the machine's, however full.
  logs_store_settings: { 'cluster.routing.allocation.disk.threshold_enabled': false },
};

export const linesIn = (stdout: string): readonly Line[] =>
  stdout
    .split('\n')
    .slice(0, -1)
    .map(line => JSON.parse(line) as Line);
/** A line with a rotation in its middle is stored as two, and the second holds only blanks. */
export const numbersIn = (lines: readonly Line[]): readonly number[] =>
  lines.filter(({ message }) => message.trim() !== '').map(({ message }) => Number.parseInt(message));
export const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);

export const kill = (host: Host, container: string): Promise<string> =>
  on(
    host,
    `ctr -n k8s.io containers ls -q 'labels."io.kubernetes.container.name"==${container}' >/run/named
    ctr -n k8s.io tasks kill -s KILL "$(ctr -n k8s.io tasks ls -q | grep -m 1 -f /run/named)"`,
  );

const COUNT = String.raw`n=0; until [ -e /stop ]; do printf '%-200s\n' $(seq $((n + 1)) $((n + 50))); n=$((n + 50)); sleep 1; done; echo $n >/count`;

interface Cluster {
  readonly inventory: string;
  readonly kubectl: (args: string) => Promise<string>;
  /** An image with a shell. */
  readonly image: string;
}

/** What the tests do with the logs of a cluster. */
export const logsOf = ({ inventory, kubectl, image }: Cluster) => {
  const logs = (...args: readonly string[]) =>
    promisify(execFile)('bin/kplay', ['logs', '-i', inventory, '--timeout', '60', '--json', ...args], { maxBuffer: 1 << 28 });

  /** Without a warning no host was asked. */
  const stored = async (...args: readonly string[]): Promise<readonly Line[]> => {
    const { stdout, stderr } = await logs(...args);
    expect(stderr).toBe('');
    return linesIn(stdout);
  };

  /** Runs a script on h1 as a new application, and gives its name. */
  const application = async (script: string): Promise<string> => {
    const app = `app${Date.now()}`;
    const overrides = JSON.stringify({ spec: { nodeName: 'h1', terminationGracePeriodSeconds: 1 } });
    await kubectl(sh`run ${app}-0 --image ${image} -l app.kubernetes.io/name=${app} --overrides ${overrides} \
      --command -- sh -c ${`${script}; sleep 1d`}`);
    onTestFinished(async () => void (await kubectl(`delete pod ${app}-0 --wait=false`)));
    await kubectl(`wait --for condition=Ready --timeout 5m pod/${app}-0`);
    return app;
  };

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

  /** The store's HTTP status for a client with that certificate. */
  const statusFor = async (who: string | undefined, method: string, path: string): Promise<string> => {
    const address = await kubectl('-n kplay-logs get service store -o jsonpath={.spec.clusterIP}');
    const pem = who && ['crt', 'key'].map(ending => readFileSync(join(LAB, `pki/logs-${who}.${ending}`), 'utf8')).join('');
    return on(
      'h1',
      sh`printf %s ${pem ?? ''} >/run/who.pem
      curl -sk -o /dev/null -w '%{http_code}' -X ${method} ${pem ? ['--cert', '/run/who.pem'] : []} https://${address}:9200${path}; rm /run/who.pem`,
    );
  };

  /** Odd lines, components and the journal. `node` is another node than h1. */
  const expectSameLinesAsHosts = async (node: Host): Promise<void> => {
    const app = await application(String.raw`printf '\033[2J "a\\b" \377 é\n\n%040000d\n' 7`);
    await on(node, `systemd-run --unit ${app}-unit sh -c 'echo "a (unit)"; sleep 30'`);
    for (const [args, expected] of [
      [[app, '-n', 'default'], ['\u001B[2J "a\\b" \uFFFD é', '', '7'.padStart(40_000, '0')].map(message => ({ message }))],
      [[app, '--grep', 'é'], [{ host: 'h1', source: `default/${app}-0/${app}-0` }]],
      [[node, '--grep', 'a (unit)', '--since', '10m', '--tail', '1'], [{ source: `${app}-unit` }]],
      [['kubelet', '--grep', '"Started kubelet"', '--limit', node, '--tail', '1'], [{ host: node, source: 'kubelet' }]],
      [['kube-apiserver', '--grep', 'Serving securely on', '--tail', '1'], [{ host: 'h1' }]],
    ] as const) {
      await eventually(async () => expect(await stored(...args)).toMatchObject(expected));
      expect(linesIn((await logs(...args, '--from-hosts')).stdout)).toEqual(await stored(...args));
    }
    expect((await logs(app, '-n', 'other')).stdout).toBe('');
  };

  return { logs, stored, counted, scale, statusFor, expectSameLinesAsHosts };
};
