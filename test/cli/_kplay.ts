import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, onTestFinished } from 'vitest';

/** Compiled once for all runs of a test file. */
const CACHE = mkdtempSync(join(tmpdir(), 'kplay-code-cache-'));
afterAll(() => rmSync(CACHE, { recursive: true, force: true }));
/** scripts/release.sh sets it to the oldest Node.js that kplay supports. */
const NODE = process.env['KPLAY_NODE'] ?? process.execPath;
const MAIN = join(import.meta.dirname, '../../dist/cli/main.js');

export interface Ran {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A folder with these files in it, which goes with the test. */
export const folder = (files: Readonly<Record<string, string>>): string => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-cli-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
  return dir;
};

type Env = Readonly<Record<string, string>>;
const envOf = (cwd: string, env: Env): NodeJS.ProcessEnv => ({
  PATH: process.env['PATH'],
  HOME: cwd,
  XDG_CACHE_HOME: CACHE,
  XDG_STATE_HOME: CACHE,
  ...env,
});

/** Runs kplay as a process of its own; what it says of `cwd` is shortened to `.`. */
export const kplay = (cwd: string, args: readonly string[], env: Env = {}): Promise<Ran> => {
  const { child, ran } = started(cwd, args, env);
  // Nobody answers questions.
  child.stdin?.end();
  return ran;
};

/** The same, for those who have to do with it while it runs. */
export const started = (
  cwd: string,
  args: readonly string[],
  env: Env = {},
): { readonly child: ChildProcess; readonly ran: Promise<Ran> } => {
  const { promise, resolve } = Promise.withResolvers<Ran>();
  const short = (text: string): string => text.replaceAll(`${cwd}/`, './').replaceAll(cwd, '.');
  const child = execFile(NODE, [MAIN, ...args], { cwd, env: envOf(cwd, env) }, (error, stdout, stderr) =>
    resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, stdout: short(stdout), stderr: short(stderr) }),
  );
  return { child, ran: promise };
};

/** What is typed once the terminal shows a text. */
interface Typed {
  readonly question: string;
  readonly answer: string;
}
/** Runs kplay on a terminal of its own, as large as `size` says; what is then to be seen there, without colours and cursor movements. */
export const onTerminal = (
  cwd: string,
  args: readonly string[],
  {
    question,
    answer,
    rest = [],
    size = 'rows 30 cols 100',
  }: Partial<Typed> & { readonly rest?: readonly Typed[]; readonly size?: string } = {},
): Promise<{ readonly code: number | null; readonly screen: string }> =>
  new Promise(done => {
    const line = [NODE, MAIN, ...args].map(word => `'${word}'`).join(' ');
    const child = spawn('script', ['-qefc', `stty ${size}; exec ${line}`, '/dev/null'], {
      cwd,
      env: { ...envOf(cwd, {}), SHELL: '/bin/sh', TERM: 'xterm' },
    });
    let screen = '';
    let from = 0;
    const typed = [...(question === undefined ? [] : [{ question, answer: answer ?? '' }]), ...rest];
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      screen += text;
      const [next] = typed;
      const found = next === undefined ? -1 : screen.indexOf(next.question, from);
      if (next === undefined || found < 0) return;
      from = found + next.question.length;
      typed.shift();
      child.stdin.write(next.answer === '\u0003' ? next.answer : `${next.answer}\r`);
    });
    child.on('close', code => done({ code, screen: stripVTControlCharacters(screen) }));
  });
