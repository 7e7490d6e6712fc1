// Measures installing a cluster and upgrading it by one minor version, with this kplay and with an older one. See bench/README.md.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { sh } from '../src/hosts/shell/sh.ts';
import type { Event } from '../src/model/event.ts';
import { type Ran, timed } from './timed.ts';

const { values: flags } = parseArgs({
  options: {
    /** The directory of another kplay that is built. */
    other: { type: 'string' },
    /** A file for the events of this kplay's upgrade, as NDJSON. */
    events: { type: 'string' },
    dir: { type: 'string', default: '/var/lib/kplay-bench' },
    network: { type: 'string', default: '10.89.4' },
  },
});
const MASTERS = ['h1', 'h2', 'h3'];
const HOSTS = [...MASTERS, 'h4', 'h5', 'h6'];
const TARGET = ['-e', 'kube_version=1.34.3', '-e', 'etcd_version=3.6.16'];
const home = join(import.meta.dirname, '..');
const scratch = mkdtempSync(join(tmpdir(), 'kplay-upgrade-'));
const inventory = join(scratch, 'site');
const env = { KPLAY_LAB_DIR: flags.dir, KPLAY_LAB_NETWORK: `${flags.network}.0/24` };
const lab = (...args: readonly string[]): Promise<Ran> => timed({ argv: [join(home, 'bin/kplay'), 'lab', ...args], env });
const on = async (host: string, script: string): Promise<string> => (await lab('ssh', host, '--', script)).stdout;

const freshHosts = async (): Promise<void> => {
  await lab('down');
  await lab('up', String(HOSTS.length), '--docker');
  await lab('images', 'kubernetes');
  // The hosts share one disk, where etcd's would be its own.
  for (const host of MASTERS) await on(host, 'mkdir /var/etcd && mount -t tmpfs etcd /var/etcd');
  rmSync(join(scratch, 'pki'), { recursive: true, force: true });
};

/** Starts a client of the tests, which runs until the returned function asks for its report. */
const client = <Report>(file: string, args: readonly string[], variables: object = {}): (() => Promise<Report>) => {
  const child = spawn(process.execPath, [join(home, 'test/cluster', file), ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { ...process.env, ...variables },
  });
  const printed = child.stdout.setEncoding('utf8').toArray();
  return async () => {
    child.stdin.end();
    return JSON.parse((await printed).join('')) as Report;
  };
};

const playSeconds = (stdout: string): string => {
  const events = stdout
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as Event);
  const plays = events.flatMap(event => (event.type === 'play-start' ? [{ name: event.name, at: Date.parse(event.time) }] : []));
  const end = Date.parse(events.at(-1)!.time);
  const seconds = new Map<string, number>();
  for (const [i, { name, at }] of plays.entries()) seconds.set(name, (seconds.get(name) ?? 0) + ((plays[i + 1]?.at ?? end) - at) / 1000);
  return [...seconds].map(([name, took]) => `${name} ${took.toFixed(0)} s`).join(', ');
};

const measure = async (directory: string): Promise<{ readonly seconds: number; readonly row: string }> => {
  const own = ['-e', `pki_dir=${join(scratch, 'pki')}`, '-e', `etcd_backup_to=${scratch}`];
  const play = (...args: readonly string[]): Promise<Ran> =>
    timed({ argv: [join(directory, 'bin/kplay'), 'run', '--json', '-i', inventory, ...own, ...args], env, cwd: directory });
  await freshHosts();
  const install = await play('site.yaml');
  const requests = client<{ asked: number; failed: string[] }>('probe.ts', [`https://${flags.network}.100:8443/readyz`]);
  const writes = client<{ acknowledged: number; lost: unknown[] }>(
    'etcd/load.ts',
    MASTERS.map((_, i) => `https://${flags.network}.${11 + i}:2379`),
    // At its usual rate the client takes a third of a core from the hosts.
    { LOAD_TICK_MS: '500', LOAD_TLS: join(flags.dir, 'hosts/h3/root/etc/kubernetes/pki/etcd') },
  );
  const [upgrade] = await Promise.allSettled([play('upgrade.yaml', ...TARGET)]);
  const [{ asked, failed }, { acknowledged, lost }] = [await requests(), await writes()];
  if (upgrade.status === 'rejected') throw upgrade.reason;
  const { seconds, stdout } = upgrade.value;
  if (flags.events && directory === home) writeFileSync(flags.events, stdout);
  process.stderr.write(`${directory}: ${playSeconds(stdout)}\n${failed.join('\n')}\n`);
  const cells = [install.seconds.toFixed(0), seconds.toFixed(0), `${failed.length} of ${asked}`, `${lost.length} of ${acknowledged}`];
  return { seconds, row: `| ${directory === home ? 'this' : 'other'} | ${cells.join(' | ')} |` };
};

const ETCD_TLS = '--cert /etc/kubernetes/pki/apiserver-etcd-client.crt --key /etc/kubernetes/pki/apiserver-etcd-client.key';
/** The containers that an upgrade restarts one after another: their hosts, and the arguments of curl for their health checks. */
const COMPONENTS = [
  ['etcd', MASTERS, `${ETCD_TLS} https://127.0.0.1:2379/health`],
  ['kube-apiserver', MASTERS, 'https://127.0.0.1:6443/readyz'],
  ['kube-controller-manager', MASTERS, 'https://127.0.0.1:10257/healthz'],
  ['kube-scheduler', MASTERS, 'https://127.0.0.1:10259/healthz'],
  ['kubelet', HOSTS, 'http://127.0.0.1:10248/healthz'],
  ['kube-proxy', HOSTS, 'http://127.0.0.1:10256/healthz'],
] as const;

/** The sum of the times from starting each container until it is healthy. */
const floorSeconds = async (): Promise<number> => {
  let sum = 0;
  for (const [name, hosts, check] of COMPONENTS)
    for (const host of hosts) {
      const script = sh`set -e; docker stop -t 1 ${name} >/dev/null; began=$(date +%s%N); docker start ${name} >/dev/null
timeout 120 sh -c ${`until curl -skf -o /dev/null ${check}; do sleep 0.1; done`}
echo $(($(date +%s%N) - began))`;
      sum += Number(await on(host, script)) / 1e9;
    }
  return sum;
};

const lines = [
  `${cpus().length} cores, shared by ${HOSTS.length} hosts and the controller`,
  '',
  '| kplay | install, s | upgrade, s | failed requests | lost writes |',
  '| --- | ---: | ---: | ---: | ---: |',
];
try {
  const text = readFileSync(join(home, 'inventories/lab-cluster'), 'utf8');
  writeFileSync(inventory, text.replaceAll('10.89.0', flags.network).replaceAll('/var/lib/kplay-lab', flags.dir));
  const other = flags.other === undefined ? undefined : await measure(resolve(flags.other));
  const own = await measure(home);
  lines.push(...(other ? [other.row] : []), own.row, '');
  if (other) lines.push(`- the upgrade takes **${(own.seconds / other.seconds).toFixed(2)} ×** the other kplay's time`);
  lines.push(`- the components' own start times add up to ${(await floorSeconds()).toFixed(0)} s`);
} finally {
  process.stdout.write(`${lines.join('\n')}\n`);
  await lab('down');
  rmSync(scratch, { recursive: true, force: true });
}
