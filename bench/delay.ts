// Measures 50 file tasks on one host, with and without 50 ms of network latency. See bench/README.md.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Event } from '../src/model/event.ts';
import { ansible, changedInRecap } from './ansible.ts';
import { slowNetwork } from './network.ts';
import { startSshd } from './sshd.ts';
import { median, row } from './table.ts';
import { timed } from './timed.ts';
import { KINDS } from './tools.ts';
import { requireExpectedChanges } from './validate.ts';

const { values: flags } = parseArgs({
  options: {
    /** Milliseconds each way. */
    delay: { type: 'string', default: '25' },
    /** Runs of kplay per case. */
    runs: { type: 'string', short: 'k', default: '5' },
  },
});
const delayMs = Number(flags.delay);
const home = join(import.meta.dirname, '..');
const oracle = process.env['KPLAY_ORACLE'];

interface Run {
  readonly seconds: number;
  readonly changed: number;
  /** Not counted for Ansible, which does not report when its connection is open. */
  readonly roundTrips?: { readonly login: number; readonly after: number };
}
type Kinds = Record<(typeof KINDS)[number], Run[]>;
type Tool = (inventory: string, answered: readonly number[]) => Promise<Run>;

const sshd = await startSshd();
const root = join(sshd.dir, 'srv');
const argsFor = (inventory: string): readonly string[] => [
  join(home, 'bench/playbooks/files.yml'),
  ...['-i', inventory, '-e', `root=${root}`],
];

const kplay: Tool = async (inventory, answered) => {
  const before = answered.length;
  const { seconds, stdout } = await timed({ argv: [join(home, 'bin/kplay'), 'run', '--json', '--profile', ...argsFor(inventory)] });
  const events = stdout
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as Event);
  const opened = events.find(event => event.type === 'spent' && event.on === 'connect');
  const changed = events.filter(event => event.type === 'outcome' && event.outcome.status === 'changed').length;
  const since = Date.parse(opened?.time ?? '');
  const own = answered.slice(before);
  const after = own.filter(time => time > since).length;
  return { seconds, changed, roundTrips: { login: own.length - after, after } };
};
const withAnsible = oracle === undefined ? undefined : ansible({ bin: oracle, scratch: sshd.dir, forks: 1 });
const peer: Tool = async inventory => {
  const { seconds, stdout } = await timed((withAnsible as NonNullable<typeof withAnsible>)('ansible-playbook', argsFor(inventory)));
  return { seconds, changed: changedInRecap(stdout) };
};

const measure = async (tool: Tool, runs: number, ms: number): Promise<Kinds> => {
  const network = await slowNetwork(sshd.port, ms);
  const inventory = sshd.inventory([{ name: 'far', address: '127.0.0.1', port: network.port }]);
  const samples: Kinds = { first: [], converged: [] };
  for (let i = 0; i < runs; i++) {
    rmSync(root, { recursive: true, force: true });
    for (const kind of KINDS) samples[kind].push(await tool(inventory, network.answered));
  }
  await network.stop();
  return samples;
};

/** Uses the fastest run, because other load only adds time, and the median of the round trips. */
const rowsOf = (name: string, near: Kinds, far: Kinds): readonly string[] =>
  KINDS.map(kind => {
    const seconds = (runs: Kinds): number => Math.min(...runs[kind].map(run => run.seconds));
    const waited = ((seconds(far) - seconds(near)) * 1000) / (2 * delayMs);
    const changed = far[kind].at(-1)!.changed;
    requireExpectedChanges({ tool: name, playbook: 'files', kind, changed });
    const trips = far[kind].flatMap(({ roundTrips }) => roundTrips ?? []);
    const login = trips.length === 0 ? '' : median(trips.map(each => each.login));
    const after = trips.length === 0 ? '' : median(trips.map(each => each.after));
    const each = changed === 0 || after === '' ? '' : (after / changed).toFixed(2);
    return row([name, kind, changed, seconds(near).toFixed(2), seconds(far).toFixed(2), waited.toFixed(0), login, after, each]);
  });

try {
  const runs = Number(flags.runs);
  const [near, far] = [await measure(kplay, runs, 0), await measure(kplay, runs, delayMs)];
  const ansibleRows = withAnsible ? rowsOf('ansible', await measure(peer, 1, 0), await measure(peer, 1, delayMs)) : [];
  const head = [
    'tool',
    'run',
    'changed',
    's without delay',
    `s at ${2 * delayMs} ms`,
    'round trips, from added time',
    'during login',
    'after login',
    'per change',
  ];
  for (const line of [row(head), row(head.map((_, i) => (i < 2 ? '---' : '---:'))), ...rowsOf('kplay', near, far), ...ansibleRows])
    console.log(line);
  console.log(`\nkplay: the fastest of ${runs} runs. Ansible: one run.`);
} finally {
  await sshd.stop();
}
