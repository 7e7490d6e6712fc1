// What many hosts cost over real ssh: 50 file tasks on each, converged. `node bench/scale.ts` after a build.
import { mkdirSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { changedInRecap } from './ansible.ts';
import { fit, fleetOf, replicate, spreadOf } from './fleet.ts';
import { atMost, type Goal, goalsLine } from './goals.ts';
import { type Place, startSshd } from './sshd.ts';
import { row, times } from './table.ts';
import { type Ran, timed } from './timed.ts';

const { values: flags } = parseArgs({
  options: {
    hosts: { type: 'string', default: '100,300,1000,5000' },
    forks: { type: 'string', short: 'f', default: '50' },
  },
});
const home = join(import.meta.dirname, '..');
const progress = (line: string): void => void process.stderr.write(`${line}\n`);

const sshd = await startSshd('0.0.0.0');
const trees = join(sshd.dir, 'hosts.d');
const command = (name: 'run' | 'plan', inventory: string, ...more: readonly string[]): Promise<Ran> => {
  const root = `root=${trees}/{{ inventory_hostname }}`;
  const playbook = join(home, 'bench/playbooks/files.yml');
  return timed({ argv: [join(home, 'bin/kplay'), name, playbook, '-i', inventory, '-e', root, '-f', flags.forks, '-T', '60', ...more] });
};
const kplay = (inventory: string, ...more: readonly string[]): Promise<Ran> => command('run', inventory, ...more);

/**
 * kplay sets up the first host; the others get the same from here, as 45 acts on each would take long. What is left is one file on each, with a number made
 * from the host's name: kplay writes that without a login.
 */
const setUp = async (hosts: readonly Place[], inventory: string): Promise<void> => {
  const [first, ...others] = hosts as readonly [Place, ...Place[]];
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

const measure = async (hosts: number, ...args: readonly [inventory: string, ...more: string[]]): Promise<Measured> => {
  const before = sshd.cpu();
  const { seconds, own, stdout } = await kplay(...args);
  const changed = changedInRecap(stdout);
  if (changed > 0) throw new Error(`a converged run changed ${changed} tasks`);
  return { hosts, seconds, cpu: own.cpu, megabytes: own.peakBytes / 2 ** 20, targetCpu: sshd.cpu() - before };
};

/** Seconds of `kplay plan -o` on the same converged hosts. */
const measurePlan = async (...args: readonly [inventory: string, ...more: string[]]): Promise<number> => {
  const { seconds, stdout } = await command('plan', ...args, '-o', join(sshd.dir, 'plan.json'));
  if (!stdout.startsWith('Nothing to do')) throw new Error(`the plan of converged hosts is not empty:\n${stdout}`);
  return seconds;
};

const tell = ({ hosts, seconds, cpu, megabytes, targetCpu }: Measured, more: readonly string[]): void => {
  const perHost = (total: number): string => ((total * 1000) / hosts).toFixed(1);
  const cells = [seconds.toFixed(1), cpu.toFixed(1), perHost(cpu), megabytes.toFixed(0), targetCpu.toFixed(1), perHost(targetCpu)];
  console.log(row([hosts, ...cells, ...more]));
};

const tellFit = (measured: readonly Measured[]): void => {
  if (measured.length < 2) return;
  const of = (what: (one: Measured) => number): ReturnType<typeof fit> => fit(measured.map(one => [one.hosts, what(one)]));
  const [wall, cpu, memory] = [of(one => one.seconds), of(one => one.cpu), of(one => one.megabytes)];
  const line = ({ base, each }: ReturnType<typeof fit>, unit: string, small: string, times: number): string =>
    `${base.toFixed(1)} ${unit} + ${(each * times).toFixed(1)} ${small} a host`;
  console.log(
    `\nFitted: wall ${line(wall, 's', 'ms', 1000)}; processor ${line(cpu, 's', 'ms', 1000)}; memory ${line(memory, 'MB', 'kB', 1024)}.\n`,
  );
};

const HEAD = [
  'hosts',
  'wall s',
  'controller s',
  'ms a host',
  'peak MB',
  'target s',
  'ms a host',
  'median host s',
  'slowest s',
  'requests a host',
  'plan s',
];
const table = async (counts: readonly number[]): Promise<void> => {
  console.log(`${row(HEAD)}\n${row(HEAD.map(() => '---:'))}`);
  const hosts = fleetOf(Math.max(...counts));
  const inventory = sshd.inventory(hosts);
  progress(`making the files of ${hosts.length} hosts`);
  await setUp(hosts, inventory);
  const measured: Measured[] = [];
  const goals: Goal[] = [];
  for (const count of counts) {
    const args = [inventory, '-l', `all[0:${count - 1}]`] as const;
    progress(`${count}: load ${loadavg()[0]!.toFixed(1)}`);
    const one = await measure(count, ...args);
    measured.push(one);
    // Of a fleet the time is enough.
    if (count > MOST_SPREAD) {
      tell(one, ['', '', '', '']);
      goals.push(atMost(`memory for ${count} hosts`, one.megabytes, 500, megabytes));
      continue;
    }
    const plan = await measurePlan(...args);
    const { median, slowest, requests } = spreadOf((await kplay(...args, '--json', '--profile')).stdout);
    const spread = [median.toFixed(2), `${slowest.toFixed(2)} (${times(slowest / median)})`, requests.toFixed(1)];
    tell(one, [...spread, `${plan.toFixed(1)} (${times(plan / one.seconds)})`]);
    if (count === MOST_SPREAD) goals.push(...goalsFor(one, slowest / median, plan / one.seconds));
  }
  tellFit(measured);
  console.log(goalsLine(goals));
};
const MOST_SPREAD = 1000;
const megabytes = (value: number): string => `${value.toFixed(0)} MB`;
const goalsFor = ({ hosts, cpu, megabytes: used }: Measured, slowest: number, plan: number): readonly Goal[] => [
  atMost(`${hosts} hosts over ssh: processor time of each`, (cpu * 1000) / hosts, 25, value => `${value.toFixed(1)} ms`),
  atMost('the same: memory', used, 250, megabytes),
  atMost('the same: the slowest host over the median one', slowest, 3, times),
  atMost('the same: `kplay plan` over the run', plan, 1.1, times),
];

try {
  await table(flags.hosts.split(',').map(Number));
} finally {
  await sshd.stop();
}
