// How CPU time and peak memory grow with the input: each case at 1 × and at 10 ×, on this machine alone.
// The ratios are in docs/reference/limits.md.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { timed } from './timed.ts';

interface Case {
  readonly name: string;
  /** The size at 1 ×, available to the tasks as `n`. */
  readonly size: number;
  readonly tasks: readonly object[];
}
interface Cost {
  readonly cpu: number;
  readonly peakBytes: number;
}

const ITEMS = '{{ range(n) | list }}';
const assertThat = (that: string): object => ({ assert: { that, quiet: true } });
const CASES: readonly Case[] = [
  {
    name: 'registered loop, items',
    size: 3000,
    tasks: [{ debug: { msg: '{{ item }}' }, loop: ITEMS, register: 'r' }, assertThat('r.results | length == n')],
  },
  { name: '`set_fact` loop, items', size: 3000, tasks: [{ set_fact: { 'v{{ item }}': 'x' }, loop: ITEMS }, assertThat('v0 == "x"')] },
  {
    name: '`no_log` output, lines',
    size: 12_000,
    tasks: [{ command: 'seq -f secret-line-%09.0f {{ n }}', register: 'r', no_log: true }, assertThat('r.stdout_lines | length == n')],
  },
  {
    name: 'registered output, bytes',
    size: 10_000_000,
    tasks: [{ shell: 'seq -f "line %094.0f" {{ n // 100 }}', register: 'r' }, assertThat('r.stdout | length == n - 1')],
  },
  {
    name: 'registered `slurp`, bytes',
    size: 10_000_000,
    tasks: [
      { shell: 'head -c {{ n }} /dev/urandom >{{ playbook_dir }}/file' },
      { slurp: { src: '{{ playbook_dir }}/file' }, register: 'r' },
      assertThat('r.content | length > n'),
    ],
  },
  { name: '`unique` and `difference`, items', size: 20_000, tasks: [assertThat('range(n) | unique | difference(range(1, n)) == [0]')] },
  { name: '`to_json` and `from_json`, items', size: 50_000, tasks: [assertThat('range(n) | list | to_json | from_json | length == n')] },
];

const { values } = parseArgs({ options: { runs: { type: 'string', default: '3' }, only: { type: 'string', default: '' } } });
const dir = mkdtempSync(join(tmpdir(), 'kplay-growth-'));

/** The minimum of several runs, for kplay's process alone. */
const measure = async (tasks: readonly object[], n: number): Promise<Cost> => {
  writeFileSync(join(dir, 'play.yml'), JSON.stringify([{ hosts: 'all', gather_facts: false, vars: { n }, tasks }]));
  const argv = [join(import.meta.dirname, '../bin/kplay'), 'run', 'play.yml', '-i', 'localhost,', '-c', 'local'];
  const costs: Cost[] = [];
  while (costs.length < Number(values.runs)) costs.push((await timed({ argv, cwd: dir, env: { XDG_STATE_HOME: dir } })).own);
  return { cpu: Math.min(...costs.map(({ cpu }) => cpu)), peakBytes: Math.min(...costs.map(({ peakBytes }) => peakBytes)) };
};
const seconds = ({ cpu }: Cost): string => `${cpu.toFixed(2)} s`;
const megabytes = ({ peakBytes }: Cost): string => `${Math.round(peakBytes / 1e6)} MB`;
const ratio = (small: number, large: number): string => (large / small).toFixed(1);

try {
  const empty = await measure([assertThat('true')], 0);
  console.log('| case | 1 × | CPU, 1 × → 10 × | ratio | peak memory, 1 × → 10 × | ratio |\n| --- | ---: | --- | ---: | --- | ---: |');
  console.log(`| one trivial task | | ${seconds(empty)} | | ${megabytes(empty)} | |`);
  for (const { name, size, tasks } of CASES.filter(one => one.name.includes(values.only))) {
    const [small, large] = [await measure(tasks, size), await measure(tasks, 10 * size)];
    const cpu = `${seconds(small)} → ${seconds(large)} | ${ratio(small.cpu, large.cpu)}`;
    const memory = `${megabytes(small)} → ${megabytes(large)} | ${ratio(small.peakBytes, large.peakBytes)}`;
    console.log(`| ${name} | ${size.toLocaleString('en')} | ${cpu} | ${memory} |`);
  }
} finally {
  rmSync(dir, { recursive: true, force: true });
}
