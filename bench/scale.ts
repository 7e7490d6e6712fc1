// Measures a converged run of 50 file tasks on thousands of hosts over SSH. See bench/README.md.
import { mkdirSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { changedInRecap } from './ansible.ts';
import { built } from './embedded/build.ts';
import type { ShardedRun } from './embedded/coordinator.ts';
import { fit, fleetOf, replicate, spreadOf } from './fleet.ts';
import { type Endpoint, startSshd } from './sshd.ts';
import { row, times } from './table.ts';
import { type Ran, timed } from './timed.ts';

const { values: flags } = parseArgs({
  options: {
    hosts: { type: 'string', default: '100,300,1000,5000' },
    forks: { type: 'string', short: 'f', default: '50' },
    /** Compares one process with this many shards, on the largest number of hosts. */
    shards: { type: 'string' },
  },
});
const home = join(import.meta.dirname, '..');
const progress = (line: string): void => void process.stderr.write(`${line}\n`);

const sshd = await startSshd('0.0.0.0');
const trees = join(sshd.dir, 'hosts.d');
const root = `root=${trees}/{{ inventory_hostname }}`;
const playbook = join(home, 'bench/playbooks/files.yml');
const command = (name: 'run' | 'plan', inventory: string, ...more: readonly string[]): Promise<Ran> =>
  timed({ argv: [join(home, 'bin/kplay'), name, playbook, '-i', inventory, '-e', root, '-f', flags.forks, '-T', '60', ...more] });
const kplay = (inventory: string, ...more: readonly string[]): Promise<Ran> => command('run', inventory, ...more);

/**
 * kplay sets up the first host, and the others get a copy of its files, which is much faster. One file contains a number derived from the
 * host name; kplay renders that one for each host over the local connection.
 */
const setUp = async (hosts: readonly Endpoint[], inventory: string): Promise<void> => {
  const [first, ...others] = hosts as readonly [Endpoint, ...Endpoint[]];
  mkdirSync(trees);
  await kplay(inventory, '-l', first.name);
  for (const other of others) replicate(join(trees, first.name), join(trees, other.name), first, other);
  const args = `src=${join(home, 'bench/playbooks/templates/backup.conf.j2')} dest=${trees}/{{inventory_hostname}}/etc/conf.d/backup.conf`;
  const vars = '{"ansible_connection": "local", "ansible_host": "localhost", "workers": 4}';
  await timed({ argv: [join(home, 'bin/kplay'), 'exec', 'all', '-m', 'template', '-a', args, '-i', inventory, '-e', vars] });
};

interface Measured {
  readonly hosts: number;
  readonly seconds: number;
  readonly cpu: number;
  readonly megabytes: number;
  readonly targetCpu: number;
}

const requireConverged = (stdout: string): void => {
  const changed = changedInRecap(stdout);
  if (changed > 0) throw new Error(`a converged run changed ${changed} tasks`);
};

const measure = async (hosts: number, ...args: readonly [inventory: string, ...more: string[]]): Promise<Measured> => {
  const before = sshd.cpu();
  const { seconds, own, stdout } = await kplay(...args);
  requireConverged(stdout);
  return { hosts, seconds, cpu: own.cpu, megabytes: own.peakBytes / 2 ** 20, targetCpu: sshd.cpu() - before };
};

/** Seconds of `kplay plan -o` on the same converged hosts. */
const measurePlan = async (...args: readonly [inventory: string, ...more: string[]]): Promise<number> => {
  const { seconds, stdout } = await command('plan', ...args, '-o', join(sshd.dir, 'plan.json'));
  if (!stdout.startsWith('Nothing to do')) throw new Error(`the plan of converged hosts is not empty:\n${stdout}`);
  return seconds;
};

const printRow = ({ hosts, seconds, cpu, megabytes, targetCpu }: Measured, more: readonly string[]): void => {
  const perHost = (total: number): string => ((total * 1000) / hosts).toFixed(1);
  const cells = [seconds.toFixed(1), cpu.toFixed(1), perHost(cpu), megabytes.toFixed(0), targetCpu.toFixed(1), perHost(targetCpu)];
  console.log(row([hosts, ...cells, ...more]));
};

const printFit = (measured: readonly Measured[]): void => {
  if (measured.length < 2) return;
  const of = (what: (one: Measured) => number): ReturnType<typeof fit> => fit(measured.map(one => [one.hosts, what(one)]));
  const [wall, cpu, memory] = [of(one => one.seconds), of(one => one.cpu), of(one => one.megabytes)];
  const line = ({ base, each }: ReturnType<typeof fit>, unit: string, small: string, times: number): string =>
    `${base.toFixed(1)} ${unit} + ${(each * times).toFixed(1)} ${small} per host`;
  console.log(
    `\nLinear fit: wall ${line(wall, 's', 'ms', 1000)}; CPU ${line(cpu, 's', 'ms', 1000)}; memory ${line(memory, 'MB', 'kB', 1024)}.`,
  );
};

/** Larger inventories get no plan and no profiled run, which would take too long. */
const MAX_PROFILED_HOSTS = 1000;
const HEAD = [
  'hosts',
  'wall s',
  'controller CPU s',
  'ms per host',
  'peak MB',
  'host CPU s',
  'ms per host',
  'median host s',
  'slowest s',
  'requests per host',
  'plan s',
];
const table = async (counts: readonly number[], inventory: string): Promise<void> => {
  console.log(`${row(HEAD)}\n${row(HEAD.map(() => '---:'))}`);
  const measured: Measured[] = [];
  for (const count of counts) {
    const args = [inventory, '-l', `all[0:${count - 1}]`] as const;
    progress(`${count}: load ${loadavg()[0]!.toFixed(1)}`);
    const one = await measure(count, ...args);
    measured.push(one);
    if (count > MAX_PROFILED_HOSTS) {
      printRow(one, ['', '', '', '']);
      continue;
    }
    const plan = await measurePlan(...args);
    const { median, slowest, requests } = spreadOf((await kplay(...args, '--json', '--profile')).stdout);
    const spread = [median.toFixed(2), `${slowest.toFixed(2)} (${times(slowest / median)})`, requests.toFixed(1)];
    printRow(one, [...spread, `${plan.toFixed(1)} (${times(plan / one.seconds)})`]);
  }
  printFit(measured);
};

/** The shards divide the forks among them, so that the hosts, which share this machine, get the same load in both runs. */
const compareShards = async (shards: number, hosts: number, inventory: string): Promise<void> => {
  const single = await measure(hosts, inventory);
  const print = (name: string, cpu: number, megabytes: number): void =>
    console.log(row([name, cpu.toFixed(1), (cpu / single.cpu).toFixed(2), megabytes.toFixed(0), (megabytes / single.megabytes).toFixed(2)]));
  console.log(`${row(['process', 'CPU s', 'ratio', 'peak MB', 'ratio'])}\n| --- |${' ---: |'.repeat(4)}`);
  print('one process', single.cpu, single.megabytes);
  const options = { inventory: [inventory], extraVars: [root], forks: Math.ceil(Number(flags.forks) / shards), timeoutMs: 60_000 };
  const run: ShardedRun = { playbook, flags: options, style: 'lines', shards };
  const { seconds, own, stdout, stderr } = await timed({ argv: [...built('coordinator'), JSON.stringify(run)] });
  requireConverged(stdout);
  print('coordinator', own.cpu, own.peakBytes / 2 ** 20);
  for (const [, usage] of stderr.matchAll(/^usage (.*)$/gm)) {
    const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(usage!) as NodeJS.ResourceUsage;
    print('shard', (userCPUTime + systemCPUTime) / 1e6, maxRSS / 1024);
  }
  console.log(`\nWall time: ${single.seconds.toFixed(0)} s in one process, ${seconds.toFixed(0)} s in shards.`);
};

try {
  const counts = flags.hosts.split(',').map(Number);
  const hosts = fleetOf(Math.max(...counts));
  const inventory = sshd.inventory(hosts);
  progress(`creating the files of ${hosts.length} hosts`);
  await setUp(hosts, inventory);
  await (flags.shards === undefined ? table(counts, inventory) : compareShards(Number(flags.shards), hosts.length, inventory));
} finally {
  await sshd.stop();
}
