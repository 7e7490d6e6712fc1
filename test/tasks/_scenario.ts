import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KplayError } from '../../src/model/errors.ts';
import type { Fields } from '../../src/model/module.ts';
import { catalog } from '../../src/tasks/index.ts';
import { oracleBin } from '../ansible/yaml/_oracle.ts';
import { canUnshare } from '../hosts/transport/_shells.ts';
import { unlike } from '../oracle/_compare.ts';
import { dash, execute, runOnce, type Shell } from './_converge.ts';

export const canCompare = oracleBin !== undefined && canUnshare;

export interface Step {
  readonly module: string;
  readonly args: Fields;
  readonly check?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** Shell text that runs first. */
  readonly before?: string;
  /** Result fields that are meant to differ (docs/reference/ansible-differences.md). `host` stands for the output of `inspect`. */
  readonly differs?: readonly string[];
}

/** Tasks that each tool runs in order, in a private copy of this machine's file system. `/mnt` is an empty directory there. */
export interface Scenario {
  readonly name: string;
  /** Use this machine's loopback instead of a private network namespace. */
  readonly sharesNetwork?: boolean;
  /** Left to the e2e tier. */
  readonly isSlow?: boolean;
  readonly setup?: string;
  /** Shell text that prints the state to compare after each step. */
  readonly inspect: string;
  /** Result fields whose values vary from run to run, or are each tool's own words. Only their presence is compared. */
  readonly varying?: readonly string[];
  /** Result fields that are not compared. */
  readonly ignored?: readonly string[];
  readonly steps: readonly Step[];
}

/** Makes steps of one module. */
export const stepsOf =
  (module: string, defaults: Fields = {}) =>
  (args: Fields, more: Partial<Step> = {}): Step => ({ module, args: { ...defaults, ...args }, ...more });

export interface Outcome {
  readonly result: Fields;
  readonly state: string;
}

const OVERLAYS = `mount -t tmpfs none "$1"
for name in etc home usr var; do
  mkdir "$1/$name" "$1/$name.work"
  mount -t overlay overlay -o "lowerdir=/$name,upperdir=$1/$name,workdir=$1/$name.work" "/$name"
done
mount -t tmpfs -o mode=755 none /mnt; mount -t tmpfs -o mode=755 none /run; mount -t tmpfs -o mode=700 none /root
echo ready; exec cat`;

/** Runs `work` with the command that enters the scenario's namespaces. */
const isolated = async <T>({ sharesNetwork, setup = '' }: Scenario, work: (enter: readonly string[]) => Promise<T>): Promise<T> => {
  const layers = mkdtempSync(join(tmpdir(), 'kplay-scenario-'));
  const kinds = ['--mount', '--uts', ...(sharesNetwork === true ? [] : ['--net'])];
  const holder = spawn('unshare', [...kinds, 'sh', '-ec', OVERLAYS, 'sh', layers], { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(holder, 'exit');
  try {
    const [ready] = await Promise.race([once(holder.stdout, 'data'), ended]);
    if (String(ready) !== 'ready\n') throw new Error('cannot make the namespaces');
    const enter = [
      '/usr/bin/nsenter',
      '-t',
      String(holder.pid),
      ...kinds,
      '/usr/bin/env',
      '-i',
      'HOME=/root',
      'LC_ALL=C.UTF-8',
      `PATH=${PATH}`,
    ];
    mustRun({ ...dash, argv: [...enter, '/bin/dash'] }, setup);
    return await work(enter);
  } finally {
    holder.stdin.end();
    await ended;
    rmSync(layers, { recursive: true });
  }
};
const PATH = '/mnt/bin:/usr/sbin:/usr/bin';

const mustRun = (shell: Shell, script: string): void => {
  const { rc, stderr } = execute(shell, `set -e\n${script}`);
  if (rc !== 0) throw new Error(`${script}\nexited with ${rc}: ${stderr.toString()}`);
};

export const runWithAnsible = (scenario: Scenario): Promise<readonly Outcome[]> =>
  isolated(scenario, async ([file = '', ...enter]) => {
    const steps = scenario.steps.map(({ module, args, check = false, env = {}, before = '' }) => {
      const [collection] = catalog().get(module)?.collections ?? [];
      const python = collection === undefined ? `ansible.modules.${module}` : `ansible_collections.${collection}.plugins.modules.${module}`;
      // The action plugin of `service` consumes `use`.
      return { python, args: module === 'service' ? { ...args, use: undefined } : args, check, env, before };
    });
    const [packages] = globSync(join(oracleBin ?? '', '../lib/*/site-packages'));
    const input = JSON.stringify({ packages, steps, inspect: scenario.inspect, tmp: '/root/.ansible' });
    const argv = [...enter, '/usr/bin/python3', join(import.meta.dirname, 'run_modules.py')];
    return JSON.parse(execFileSync(file, argv, { input, encoding: 'utf8', maxBuffer: 1 << 28 })) as Outcome[];
  });

const runStep = async ({ module: name, args, check = false }: Step, shell: Shell): Promise<Fields> => {
  const module = catalog().get(name);
  if (module?.kind !== 'module') throw new Error(`no module ${name}`);
  const given = Object.fromEntries(Object.entries(args).map(([key, value]) => [module.aliases?.[key] ?? key, value]));
  const parsed = module.args.safeParse(given);
  if (!parsed.success) return { failed: true, msg: parsed.error.issues.map(({ message }) => message).join('; ') };
  try {
    const { changes, result } = await runOnce(module, given, { shell, mode: { check, diff: false } });
    return { changed: changes.length > 0, ...result };
  } catch (error) {
    if (error instanceof KplayError) return { failed: true, msg: error.message, ...error.fields };
    // runOnce's error for a step that failed.
    if (error instanceof Error && /^exit \d+: /.test(error.message))
      return { failed: true, msg: error.message.replace(/^exit \d+: /, '').trim() };
    throw error;
  }
};

/** `hidden` are programs that kplay's scripts do not find. */
export const runWithKplay = (scenario: Scenario, hidden: readonly string[] = []): Promise<readonly Outcome[]> =>
  isolated(scenario, async enter => {
    const plain = { ...dash, argv: [...enter, '/bin/dash'] };
    mustRun(plain, hidden.map(program => `rm /usr/bin/${program}`).join('\n'));
    const outcomes: Outcome[] = [];
    for (const step of scenario.steps) {
      if (step.before !== undefined) mustRun(plain, step.before);
      const variables = Object.entries(step.env ?? {}).map(pair => pair.join('='));
      const result = await runStep(step, { ...dash, argv: [...enter, ...variables, '/bin/dash'] });
      outcomes.push({ result, state: execute(plain, scenario.inspect).stdout.toString() });
    }
    return outcomes;
  });

/** What the engine adds or derives, and what it compares elsewhere. */
const ENGINE_FIELDS = ['invocation', 'warnings', 'deprecations', 'diff', 'exception', 'stdout_lines', 'stderr_lines'];

const comparable = ({ ignored = [], varying = [] }: Scenario, { result, state }: Outcome): Fields => ({
  ...Object.fromEntries(
    Object.entries({ changed: false, failed: false, ...result })
      .filter(([key]) => !ENGINE_FIELDS.includes(key) && !ignored.includes(key))
      .map(([key, value]) => [key, varying.includes(key) ? 'varies' : value]),
  ),
  host: state,
});

/** One line for each field that differs unexpectedly, and for each that is meant to differ and does not. */
export const disagreementsIn = (scenario: Scenario, ours: readonly Outcome[], theirs: readonly Outcome[]): readonly string[] =>
  scenario.steps.flatMap(({ module, args, check, differs = [] }, i) => {
    const title = `${i} ${module} ${JSON.stringify(args)}${check === true ? ' --check' : ''}`;
    const found = unlike(title, comparable(scenario, ours[i]!), comparable(scenario, theirs[i]!));
    const isAbout = (key: string, line: string): boolean => line.startsWith(`${title}: ${key}: `);
    return [
      ...found.filter(line => !differs.some(key => isAbout(key, line))),
      ...differs.filter(key => !found.some(line => isAbout(key, line))).map(key => `${title}: ${key} is meant to differ, and does not`),
    ];
  });
