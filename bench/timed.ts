import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';

export interface Command {
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The working directory. */
  readonly cwd?: string;
}
export interface Ran {
  readonly seconds: number;
  /** CPU seconds of the process and its children. Accurate only while the benchmark runs no other process. */
  readonly cpu: number;
  /** CPU seconds and peak memory of the process alone, as last sampled before it exited. */
  readonly own: { readonly cpu: number; readonly peakBytes: number };
  readonly stdout: string;
  readonly stderr: string;
}

const SAMPLE_MS = 20;
/** How much of the end of stdout an error quotes. */
const QUOTED_CHARACTERS = 4000;

/** CPU seconds of a process and of its terminated descendants: utime to cstime in proc(5). */
const cpuOf = (pid: number | 'self'): { own: number; children: number } => {
  const afterName = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ');
  const [user = 0, system = 0, childrenUser = 0, childrenSystem = 0] = afterName.slice(11, 15).map(Number);
  return { own: (user + system) / 100, children: (childrenUser + childrenSystem) / 100 };
};

/** Samples a process. The returned function stops sampling and returns the last sample. */
const watch = (pid: number): (() => Ran['own']) => {
  let last = { cpu: 0, peakBytes: 0 };
  const sample = (): void => {
    try {
      const peak = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
      // A process without VmHWM is exiting: keep the previous sample.
      if (peak !== undefined) last = { cpu: cpuOf(pid).own, peakBytes: Number(peak) * 1024 };
    } catch {
      // The process has exited.
    }
  };
  const timer = setInterval(sample, SAMPLE_MS);
  return () => {
    clearInterval(timer);
    return last;
  };
};

/** Measures wall-clock time from spawn until the process has exited and its output is read. Rejects on a nonzero exit code. */
export const timed = ({ argv: [file, ...args], env, cwd }: Command): Promise<Ran> =>
  new Promise((resolve, reject) => {
    const started = performance.now();
    const used = cpuOf('self').children;
    const child = spawn(file!, args, { env: { ...process.env, ...env }, cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    const stop = watch(child.pid ?? 0);
    const out: Buffer[] = [];
    const err: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => out.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => err.push(chunk));
    child.on('error', reject);
    child.on('close', code => {
      const seconds = (performance.now() - started) / 1000;
      const own = stop();
      const [stdout, stderr] = [Buffer.concat(out).toString(), Buffer.concat(err).toString()];
      if (code === 0) resolve({ seconds, cpu: cpuOf('self').children - used, own, stdout, stderr });
      else reject(new Error(`${[file, ...args].join(' ')} exited with ${code}:\n${stdout.slice(-QUOTED_CHARACTERS)}${stderr}`));
    });
  });
