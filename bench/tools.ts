import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ansible, changedInRecap, mitogen } from './ansible.ts';
import type { Listed } from './inventory.ts';
import { FORKS, TOOLS } from './table.ts';
import type { Command } from './timed.ts';

/** A first run starts on reset hosts. A converged run has nothing to change. */
export const KINDS = ['first', 'converged'] as const;
export type Kind = (typeof KINDS)[number];

/** One way to run the playbooks. */
export interface Tool {
  readonly name: string;
  /** Runs per case. */
  readonly runs: number;
  /** The kinds of run to measure for a playbook. Without `first`, the tool starts from the previous tool's result. */
  readonly kinds: (playbook: string) => readonly Kind[];
  readonly play: (playbook: string) => Command;
  /** Gathers all facts of all hosts. */
  readonly facts?: Command;
  /** Counts the changed tasks in a run's output, over all hosts. */
  readonly changedIn: (output: string) => number;
  /** Opens persistent connections before the measurement. */
  readonly connect?: (measured: Command) => Command;
  /** Closes them. */
  readonly disconnect?: Command;
  /** Measured after each run, so that they see the same load. Keyed by row name. */
  readonly baselines?: (playbook: string, kind: Kind) => ReadonlyMap<string, Command>;
}

/** Where the benchmark runs. */
export interface Bench {
  readonly home: string;
  readonly scratch: string;
  readonly inventory: string;
  readonly limit: string;
  readonly hosts: readonly Listed[];
  /** `hosts` as a JSON file. */
  readonly hostsFile: string;
  /** The bin directory of the other tools. */
  readonly ansible: string | undefined;
}

const MORE_FORKS = 50;

const targets = ({ inventory, limit }: Bench, forks: number): readonly string[] => ['-i', inventory, '-l', limit, '-f', String(forks)];
const playbookFile = ({ home }: Bench, playbook: string): string => join(home, 'bench/playbooks', `${playbook}.yml`);

/** The baselines use a compile cache, as kplay does. */
const baselinesOf = ({ home, scratch, hostsFile }: Bench): NonNullable<Tool['baselines']> => {
  const baseline = (...flags: readonly string[]): Command => ({
    argv: [process.execPath, join(home, 'bench/baseline.ts'), hostsFile, ...flags],
    env: { NODE_COMPILE_CACHE: join(scratch, 'compiled'), NODE_NO_WARNINGS: '1' },
  });
  const reading = [
    [TOOLS.baseline, baseline()],
    [`${TOOLS.baseline}, TCP_NODELAY`, baseline('--no-delay')],
  ] as const;
  const changing = [`${TOOLS.baseline}, TCP_NODELAY, one process per change`, baseline('--no-delay', '--changes')] as const;
  return (playbook, kind) => new Map(playbook === 'files' && kind === 'first' ? [...reading, changing] : reading);
};

export const kplayTools = (bench: Bench, runs: number): readonly Tool[] => {
  const kplay = join(bench.home, 'bin/kplay');
  const args = targets(bench, FORKS);
  // For a fair comparison: no guards, and Python modules from the same Ansible.
  const settings = { guards: {}, ...(bench.ansible !== undefined && { ansible_python: join(bench.ansible, 'python3') }) };
  writeFileSync(join(bench.scratch, 'kplay.config.yaml'), JSON.stringify(settings));
  const at = { cwd: bench.scratch };
  const play = (playbook: string): Command => ({ ...at, argv: [kplay, 'run', playbookFile(bench, playbook), ...args] });
  const exec = (module: string): Command => ({ ...at, argv: [kplay, 'exec', 'all', '-m', module, ...args] });
  // A separate connection daemon for the benchmark.
  const persistent = ({ argv }: Command, time = '60s'): Command => ({
    ...at,
    argv: [...argv, '--keep-connections', time],
    env: { XDG_RUNTIME_DIR: join(bench.scratch, 'run') },
  });
  const tool = { runs, changedIn: changedInRecap };
  return [
    { ...tool, name: TOOLS.kplay, kinds: () => KINDS, play, facts: exec('setup'), baselines: baselinesOf(bench) },
    {
      ...tool,
      name: TOOLS.persistent,
      kinds: () => KINDS,
      play: playbook => persistent(play(playbook)),
      connect: measured => measured,
      facts: persistent(exec('setup')),
      // The last run that uses a connection sets its idle timeout.
      disconnect: persistent(exec('ping'), '1s'),
    },
  ];
};

type Runs = Pick<Tool, 'play' | 'facts' | 'connect'>;
const ansibleRuns = (bench: Bench, bin: string, forks: number, defaults?: readonly string[]): Runs => {
  const run = ansible({ bin, scratch: bench.scratch, forks, ...(defaults && { defaults }) });
  const args = targets(bench, forks);
  return {
    play: playbook => run('ansible-playbook', [playbookFile(bench, playbook), ...args]),
    facts: run('ansible', ['all', '-m', 'setup', ...args]),
    connect: () => run('ansible', ['all', '-m', 'ping', ...args]),
  };
};

/** The second number of pyinfra's `Grand total  150  147  -  3`. Every `python.call` counts as a change. */
export const changedInTotal = (output: string): number => Number(/^\s*Grand total\s+\S+\s+(\d+)/m.exec(output)?.[1] ?? 0);

const pyinfraRuns = ({ home, scratch, hostsFile }: Bench, bin: string): Runs => {
  const known = join(scratch, 'known_hosts');
  writeFileSync(known, '');
  return {
    play: playbook => ({
      argv: [join(bin, 'pyinfra'), '--yes', '--chdir', join(home, 'bench/peers'), 'inventory.py', `${playbook}.py`],
      env: { BENCH_HOSTS: hostsFile, BENCH_KNOWN_HOSTS: known },
    }),
  };
};

/** `bin` is the directory that bench/peers/install.sh installed the tools in. */
export const peerTools = (bench: Bench, runs: number, bin: string): readonly Tool[] => {
  // These are slow, and have no pyinfra version.
  const convergedOnly = ['loops', 'modules'];
  const kinds = (playbook: string): readonly Kind[] => (convergedOnly.includes(playbook) ? ['converged'] : KINDS);
  const tool = { runs, kinds, changedIn: changedInRecap };
  // More forks than hosts make no difference, so only the shortest case checks that.
  const shortest = (playbook: string): readonly Kind[] => (playbook === 'mixed' ? ['converged'] : []);
  const moreForks = bench.hosts.length > FORKS ? kinds : shortest;
  const ported = (playbook: string): readonly Kind[] => (convergedOnly.includes(playbook) ? [] : KINDS);
  return [
    { ...tool, name: TOOLS.ansible, ...ansibleRuns(bench, bin, FORKS) },
    { ...tool, name: `ansible, ${MORE_FORKS} forks`, kinds: moreForks, ...ansibleRuns(bench, bin, MORE_FORKS) },
    { ...tool, name: TOOLS.mitogen, ...ansibleRuns(bench, bin, FORKS, mitogen(bin)) },
    { ...tool, name: TOOLS.pyinfra, kinds: ported, changedIn: changedInTotal, ...pyinfraRuns(bench, bin) },
  ];
};
