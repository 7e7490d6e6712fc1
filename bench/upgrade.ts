// Measures installing a cluster and upgrading it by one minor version, with this kplay, another kplay and kubespray. See bench/README.md.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { sh } from '../src/hosts/shell/sh.ts';
import type { Report } from '../test/cluster/etcd/load.ts';
import type { Seen } from '../test/cluster/probe.ts';
import { clusterLab, formatPhases, HOME, HOSTS, LAB_OPTIONS, MASTERS, type Played, playSeconds } from './site/lab.ts';
import { type Contender, report, type Result, row } from './upgrade/report.ts';

const { values: flags } = parseArgs({
  options: {
    /** The directory of another kplay that is built. */
    other: { type: 'string' },
    /** A clone of kubespray at v2.31.0. */
    kubespray: { type: 'string' },
    /** A file for the events of this kplay's upgrade, as NDJSON. */
    events: { type: 'string' },
    /** Leave the lab up, unless kubespray runs. */
    keep: { type: 'boolean', default: false },
    ...LAB_OPTIONS,
  },
});
const { other, kubespray } = flags;
// A wrong path would otherwise show only after the first contender.
if (other !== undefined) accessSync(join(other, 'dist/cli/main.js'));
if (kubespray !== undefined) accessSync(join(kubespray, 'upgrade-cluster.yml'));

const TARGET = ['-e', 'kube_version=1.34.3', '-e', 'etcd_version=3.6.16'];
const { env, lab, freshHosts, writeInventory, play } = clusterLab(flags);
const on = (host: string, script: string): Promise<string> => lab('ssh', host, '--', script);
const progress = (line: string): void => void process.stderr.write(`${line}\n`);

/** Adds to the result of the contender that is being measured. */
type Recorder = (part: Result) => void;

/** Starts a client of the tests, which runs until the returned function asks for its report. */
const client = <Printed>(file: string, args: readonly string[], variables: object = {}): (() => Promise<Printed>) => {
  const child = spawn(process.execPath, [join(HOME, 'test/cluster', file), ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { ...process.env, ...variables },
  });
  const printed = child.stdout.setEncoding('utf8').toArray();
  return async () => {
    child.stdin.end();
    return JSON.parse((await printed).join('')) as Printed;
  };
};

/** Installs and upgrades a cluster with the kplay in a directory, and returns the upgrade's run. */
const measureKplay = async (record: Recorder, directory: string, ...variables: readonly string[]): Promise<Played> => {
  // kubespray installs the container runtime, so kplay has to as well.
  await freshHosts('--bare', '--registry');
  writeInventory(`runtime_repository=${await lab('packages')}`, 'runtime_repository_trusted=true', ...variables);
  // The hosts share one disk, where etcd's would be its own.
  for (const host of MASTERS) await on(host, sh`mkdir /var/etcd && mount -t tmpfs etcd /var/etcd`);
  const step = async (name: 'install' | 'upgrade', ...args: readonly string[]): Promise<Played> => {
    const played = await play(directory, ...args);
    progress(`${name}, seconds by play: ${formatPhases(playSeconds(played.events))}`);
    record({ [name]: played.seconds });
    return played;
  };
  await step('install', 'site.yaml');
  const requests = client<Seen>('probe.ts', [`https://${flags.network}.100:8443/readyz`]);
  const writes = client<Report>(
    'etcd/load.ts',
    MASTERS.map((_, i) => `https://${flags.network}.${11 + i}:2379`),
    // At its usual rate the client takes a third of a core from the hosts.
    { LOAD_TICK_MS: '500', LOAD_TLS: join(flags.dir, 'hosts/h3/root/etc/kubernetes/pki/etcd') },
  );
  const [upgrade] = await Promise.allSettled([step('upgrade', 'upgrade.yaml', ...TARGET)]);
  const reports = Promise.all([requests(), writes()]);
  // After a failed upgrade the clients may fail too, which must not hide the cause.
  if (upgrade.status === 'rejected') {
    await Promise.allSettled([reports]);
    throw upgrade.reason;
  }
  const [{ asked, failed }, { acknowledged, lost }] = await reports;
  for (const line of [...failed, ...lost]) progress(line);
  record({ requests: { count: failed.length, of: asked }, writes: { count: lost.length, of: acknowledged } });
  return upgrade.value;
};

/** bench/kubespray/run boots its own hosts, and prints a line with the seconds of each step. */
const measureKubespray = async (record: Recorder, directory: string): Promise<void> => {
  const layout = { HOSTS: String(HOSTS.length), MASTERS: String(MASTERS.length), STEPS: 'cluster upgrade' };
  const child = spawn(join(HOME, 'bench/kubespray/run'), [directory, 'ansible'], {
    stdio: ['ignore', 'pipe', 'inherit'],
    // With its default of five forks, Ansible would run every task in two rounds.
    env: { ...process.env, ...env, ...layout, ANSIBLE_FORKS: '20' },
  });
  createInterface(child.stdout).on('line', line => {
    const [, step, seconds] = /^ansible, (cluster|upgrade): (\d+) s/.exec(line) ?? [];
    if (step === undefined) progress(line);
    else record({ [step === 'cluster' ? 'install' : 'upgrade']: Number(seconds) });
  });
  const [code, signal] = await once(child, 'close');
  if (code !== 0) throw new Error(`bench/kubespray/run exited with ${code ?? signal}; its logs are in bench/kubespray/logs`);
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

const results = new Map<Contender, Result>();
/** A contender takes many minutes, so the failure of one keeps its partial result and does not stop the others. */
const measure = async (contender: Contender, run: (record: Recorder) => Promise<unknown>): Promise<void> => {
  progress(`measuring ${contender}`);
  try {
    await run(part => {
      const result = { ...results.get(contender), ...part };
      results.set(contender, result);
      progress(part.floor === undefined ? row(contender, result) : `floor: ${part.floor.toFixed(0)} s`);
    });
  } catch (error) {
    progress(`${contender} failed: ${String(error)}`);
    process.exitCode = 1;
  }
};

await measure('this kplay', async record => {
  const upgrade = await measureKplay(record, HOME, 'kube_hardening=true', 'kube_control_plane_taint=true');
  if (flags.events) writeFileSync(flags.events, upgrade.stdout);
  record({ floor: await floorSeconds() });
});
if (other !== undefined) await measure('other kplay', record => measureKplay(record, resolve(other)));
if (kubespray !== undefined) await measure('kubespray', record => measureKubespray(record, kubespray));

const machine = `${cpus().length} cores, shared by ${HOSTS.length} hosts and the controller`;
process.stdout.write([machine, '', ...report(results), ''].join('\n'));
if (!flags.keep) await lab('down');
