// Measures installing a cluster on fresh hosts, with site.yaml and with a minimal shell script. See bench/README.md.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { cgroupsFor } from '../src/lab/cgroup.ts';
import { hostOf, labFromEnv } from '../src/lab/lab.ts';
import type { Event } from '../src/model/event.ts';
import { clusterLab, formatPhases, HOME, HOSTS, LAB_OPTIONS, playSeconds } from './site/lab.ts';
import { median } from './table.ts';
import { type Ran, timed } from './timed.ts';

const { values: flags } = parseArgs({
  options: {
    /** Runs of each, in alternating order. */
    runs: { type: 'string', short: 'n', default: '1' },
    /** A file for the events of the last site.yaml run, as NDJSON. */
    events: { type: 'string' },
    /** Also measure a converged site.yaml and teardown.yaml. */
    more: { type: 'boolean', default: false },
    ...LAB_OPTIONS,
  },
});
const { env, lab, freshHosts, writeInventory, play } = clusterLab(flags);
const progress = (line: string): void => void process.stderr.write(`${line}\n`);

/** CPU seconds of all hosts since they booted; NaN if systemd manages their cgroups. */
const cpuOfHosts = async (): Promise<number> => {
  const cgroups = await Promise.all(HOSTS.map((_, i) => cgroupsFor(hostOf(labFromEnv(env), i + 1).machine)));
  const stats = cgroups.flat().map(cgroup => join(cgroup, 'cpu.stat'));
  const used = stats.flatMap(stat => (existsSync(stat) ? (/^usage_usec (\d+)$/m.exec(readFileSync(stat, 'utf8')) ?? []).slice(1) : []));
  return used.length === HOSTS.length ? used.reduce((sum, microseconds) => sum + Number(microseconds) / 1e6, 0) : NaN;
};

interface Built extends Ran {
  readonly phases: ReadonlyMap<string, number>;
}
interface Measured extends Built {
  readonly load: number;
  readonly hostsCpu: number;
}

const naive = async (): Promise<Built> => {
  const ran = await timed({ argv: ['bash', join(HOME, 'bench/site/naive.sh'), flags.network, flags.dir] });
  const lines = [...ran.stdout.matchAll(/^(.+) ([\d.]+)$/gm)];
  return { ...ran, phases: new Map(lines.map(([, phase = '', seconds]) => [phase, Number(seconds)])) };
};

const site = async (): Promise<Built> => {
  writeInventory();
  const { events, ...ran } = await play(HOME, 'site.yaml');
  if (flags.events) writeFileSync(flags.events, ran.stdout);
  return { ...ran, phases: playSeconds(events) };
};
const changed = (events: readonly Event[]): number =>
  events.filter(event => event.type === 'outcome' && event.outcome.status === 'changed').length;

const BUILDERS = { naive, site };
type Builder = keyof typeof BUILDERS;
const built: Record<Builder, Measured[]> = { naive: [], site: [] };
const measure = async (which: Builder): Promise<void> => {
  await freshHosts('--docker');
  const load = loadavg()[0]!;
  progress(`${which}: load ${load.toFixed(1)}`);
  const before = await cpuOfHosts();
  const one = await BUILDERS[which]();
  built[which].push({ ...one, load, hostsCpu: (await cpuOfHosts()) - before });
  progress(`${which}: ${one.seconds.toFixed(1)} s (${formatPhases(one.phases)})`);
};

const report = (): readonly string[] => {
  const medianOf = (which: Builder, of: (one: Measured) => number | undefined): number => median(built[which].map(one => of(one) ?? NaN));
  const row = (name: string, of: (one: Measured) => number | undefined): string => {
    const cells = [medianOf('naive', of), medianOf('site', of)].map(seconds => (Number.isNaN(seconds) ? '' : seconds.toFixed(1)));
    return `| ${[name, ...cells].join(' | ')} |`;
  };
  const each = (which: Builder): string => built[which].map(one => `${one.seconds.toFixed(1)} s (${one.load.toFixed(1)})`).join(', ');
  const phases = new Set([...built.naive[0]!.phases.keys(), ...built.site[0]!.phases.keys()]);
  const ratio = medianOf('site', one => one.seconds) / medianOf('naive', one => one.seconds);
  return [
    `- ${cpus().length} cores of ${cpus()[0]?.model ?? 'an unknown CPU'}, shared by the hosts and the controller`,
    `- seconds (load average at the start): naive ${each('naive')}; site.yaml ${each('site')}`,
    `- site.yaml takes **${ratio.toFixed(2)} ×** the naive script's time`,
    '',
    '| median s | naive | site.yaml |',
    '| --- | ---: | ---: |',
    ...[...phases].map(name => row(name, one => one.phases.get(name))),
    row('**from fresh hosts to the smoke test**', one => one.seconds),
    row('CPU time on the controller', one => one.cpu),
    row('CPU time on the hosts', one => one.hostsCpu),
  ];
};

const lines: string[] = [];
try {
  const orders: readonly (readonly Builder[])[] = [
    ['naive', 'site'],
    ['site', 'naive'],
  ];
  for (let i = 0; i < Number(flags.runs); i++) for (const which of orders[i % 2]!) await measure(which);
  lines.push(...report());
  if (flags.more) {
    if (Number(flags.runs) % 2 === 0) await measure('site');
    const again = await play(HOME, 'site.yaml');
    lines.push('', `- site.yaml, converged: ${again.seconds.toFixed(1)} s, changed=${changed(again.events)}`);
    lines.push(`- teardown.yaml: ${(await play(HOME, 'teardown.yaml', '-e', 'cluster=site')).seconds.toFixed(1)} s`);
  }
} finally {
  await lab('down');
}
process.stdout.write(`${lines.join('\n')}\n`);
