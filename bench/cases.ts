import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { runOnAll, type Host } from './hosts.ts';
import { untilIdle } from './idle.ts';
import { type Case, isBaseline, median, type Row } from './table.ts';
import { type Command, timed } from './timed.ts';
import { type Kind, KINDS, type Tool } from './tools.ts';
import { RESET, ROOT, SERVICE, TREE } from './tree.ts';
import { requireExpectedChanges } from './validate.ts';

export interface Playbook {
  readonly name: string;
  /** The commands that each kind of run executes on the hosts. No tool can save their time. */
  readonly commands?: Readonly<Partial<Record<Kind, string>>>;
  /** A shell script that creates the tasks' fixtures before each first run. */
  readonly prepare?: string;
}

const everyRun = `cd ${ROOT} && uname -r && id -un && pwd`;
const built = 'cp etc/platform built && cat etc/parts/*.conf >all.conf && wc -l <all.conf >count';
const restarted = `systemctl --no-reload disable ${SERVICE} && systemctl enable ${SERVICE} && systemctl daemon-reload && systemctl restart ${SERVICE}`;
const text = (file: string): string => readFileSync(join(import.meta.dirname, 'playbooks', file), 'utf8');
export const PLAYBOOKS: readonly Playbook[] = [
  { name: 'files' },
  { name: 'mixed', commands: { first: `${everyRun} && ${built} && { ${restarted}; } 2>&1`, converged: everyRun } },
  { name: 'loops' },
  { name: 'modules', prepare: text('modules.sh'), commands: { converged: text('programs.sh') } },
];

interface Sample {
  readonly seconds: number;
  readonly load: number;
  /** stdout and stderr. */
  readonly output: string;
}
type Results = Pick<Row, 'changed' | 'files'>;

const progress = (line: string): void => void process.stderr.write(`${line}\n`);

/** The samples of each table row, in the order in which the rows were first measured. */
class Recorder {
  readonly #samples = new Map<string, Readonly<Record<Kind, Sample[]>>>();

  async measure(row: string, kind: Kind, command: Command): Promise<void> {
    await untilIdle();
    const load = loadavg()[0]!;
    const { seconds, stdout, stderr } = await timed(command);
    progress(`  ${row}, ${kind} ${seconds.toFixed(2)} s`);
    this.#samples.set(row, this.#samples.get(row) ?? { first: [], converged: [] });
    this.#samples.get(row)![kind].push({ seconds, load, output: stdout + stderr });
  }

  samples(row: string, kind: Kind): readonly Sample[] {
    return this.#samples.get(row)?.[kind] ?? [];
  }

  /** With the baselines last. `results` is keyed by `TOOL, KIND`. */
  rows(kind: Kind, results: ReadonlyMap<string, Results> = new Map()): readonly Row[] {
    return [...this.#samples]
      .map(([tool, { [kind]: samples }]) => ({
        tool,
        seconds: samples.map(({ seconds }) => seconds),
        load: samples.map(({ load }) => load),
        ...results.get(`${tool}, ${kind}`),
      }))
      .filter(({ seconds }) => seconds.length > 0)
      .toSorted((one, other) => Number(isBaseline(one)) - Number(isBaseline(other)));
  }
}

interface Workload {
  readonly playbook: string;
  readonly command: Command;
  readonly prepare?: string | undefined;
  readonly kinds: readonly Kind[];
  readonly hosts: readonly Host[];
}
/** Resets the hosts before each first run. Each converged run follows a first run. */
const measure = async (
  { name, runs, baselines, connect, disconnect }: Tool,
  { playbook, command, prepare = '', kinds, hosts }: Workload,
  recorder: Recorder,
): Promise<void> => {
  if (connect) await timed(connect(command));
  for (let i = 0; i < runs; i++) {
    if (kinds.includes('first')) await runOnAll(hosts, `${RESET}\n${prepare}`);
    for (const kind of kinds) {
      await recorder.measure(name, kind, command);
      for (const [row, baseline] of baselines?.(playbook, kind) ?? []) await recorder.measure(row, kind, baseline);
    }
  }
  if (disconnect) await timed(disconnect);
};

/** Splits each tool's runs into two rounds, so that a slow period of the machine affects all tools. */
const inTwoRounds = (tools: readonly Tool[]): readonly Tool[] =>
  [Math.ceil, Math.floor].flatMap(round => tools.map(tool => ({ ...tool, runs: round(tool.runs / 2) }))).filter(({ runs }) => runs > 0);

/** Runs commands in one shell on all hosts at once. Returns the time of the slowest host, as the median of five runs. */
const secondsOf = async (commands: string, hosts: readonly Host[]): Promise<number> => {
  const script = `begin=$(date +%s%N)\n{\n${commands}\n} </dev/null >/dev/null 2>&1 || exit\necho $(($(date +%s%N) - begin))\n`;
  const slowest: number[] = [];
  for (let i = 0; i < 5; i++) slowest.push(Math.max(...(await runOnAll(hosts, script)).map(Number)) / 1e9);
  return median(slowest);
};

/** Compares the files that a tool left with those that kplay left, and prints the differences on the first host that has any. */
const compareTrees = (hosts: readonly Host[], expected: readonly string[], actual: readonly string[]): string => {
  const different = hosts.filter((_, i) => expected[i] !== actual[i]);
  if (different.length === 0) return 'same';
  const lines = (text: string): ReadonlySet<string> => new Set(text.split('\n'));
  const only = (a: string, b: string): string => [...lines(a)].filter(line => !lines(b).has(line)).join('\n');
  const i = hosts.indexOf(different[0]!);
  progress(`${hosts[i]!.name} differs\nkplay:\n${only(expected[i]!, actual[i]!)}\nthis tool:\n${only(actual[i]!, expected[i]!)}`);
  return `different on ${different.length} of ${hosts.length} hosts`;
};

const TITLES: Readonly<Record<Kind, string>> = { first: 'first run', converged: 'converged' };

/** Runs one playbook with all tools, kplay first. Returns one case for each kind of run. */
export const playbookCases = async (
  { name, commands, prepare }: Playbook,
  tools: readonly Tool[],
  hosts: readonly Host[],
): Promise<readonly Case[]> => {
  progress(`${name}.yml`);
  const recorder = new Recorder();
  const results = new Map<string, Results>();
  const commandsSeconds = { first: 0, converged: 0 };
  let expected: readonly string[] | undefined;
  for (const tool of inTwoRounds(tools)) {
    const kinds = tool.kinds(name);
    if (kinds.length === 0) continue;
    await measure(tool, { playbook: name, command: tool.play(name), prepare, kinds, hosts }, recorder);
    const trees = await runOnAll(hosts, TREE);
    const compared = compareTrees(hosts, expected ?? trees, trees);
    for (const kind of kinds) {
      const counts = recorder.samples(tool.name, kind).map(({ output }) => tool.changedIn(output));
      for (const changed of counts) requireExpectedChanges({ tool: tool.name, playbook: name, kind, changed });
      const previous = results.get(`${tool.name}, ${kind}`)?.files ?? 'same';
      results.set(`${tool.name}, ${kind}`, { changed: counts.at(-1)!, files: previous === 'same' ? compared : previous });
    }
    if (expected === undefined)
      for (const [kind, script] of Object.entries(commands ?? {}) as [Kind, string][])
        commandsSeconds[kind] = await secondsOf(script, hosts);
    expected ??= trees;
  }
  await runOnAll(hosts, RESET);
  return KINDS.map(kind => ({
    title: `${name}.yml, ${TITLES[kind]}`,
    rows: recorder.rows(kind, results),
    commandsSeconds: commandsSeconds[kind],
  }));
};

/** Gathers all facts of all hosts, with the tools that support it. */
export const factsCase = async (tools: readonly Tool[], hosts: readonly Host[]): Promise<Case> => {
  progress('facts');
  const recorder = new Recorder();
  for (const tool of inTwoRounds(tools))
    if (tool.facts) await measure(tool, { playbook: 'facts', command: tool.facts, kinds: ['converged'], hosts }, recorder);
  return { title: 'gathering facts', rows: recorder.rows('converged'), commandsSeconds: 0 };
};
