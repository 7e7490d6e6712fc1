import { spawn } from 'node:child_process';
import { accessSync, constants, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { followed } from '../../model/files/replace-file.ts';
import { STOP_SIGNALS } from '../signals.ts';

/** Reads a file, or stdin if it is `-`. Fails with E_FILE. */
export const readInput = (file: string): Buffer => {
  try {
    return readFileSync(file === '-' ? 0 : file);
  } catch (cause) {
    throw new KplayError('E_FILE', `Unable to read source file (${file})`, { cause });
  }
};

/** The absolute path with all links resolved, as far as the file exists. */
export const resolveLinks = (file: string, cwd: string): string => (file === '-' ? file : followed(resolve(cwd, file)));

/** A file system in memory. */
const MEMORY_DIRECTORY = '/dev/shm';
const isWritable = (directory: string): boolean => {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
};

/**
 * Lets the user edit a text and returns the result. The temporary file is private, has the same extension, and is always removed. Fails
 * with E_FILE if the editor cannot be run or fails.
 */
export const editInEditor = async (before: Uint8Array, file: string, editor: readonly string[]): Promise<Buffer> => {
  const directory = mkdtempSync(join(isWritable(MEMORY_DIRECTORY) ? MEMORY_DIRECTORY : tmpdir(), 'kplay-vault-'));
  try {
    const copy = join(directory, `text${extname(file)}`);
    writeFileSync(copy, before, { mode: 0o600 });
    await runEditor([...editor, copy]);
    return readInput(copy);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
};

const runEditor = async ([program = '', ...args]: readonly string[]): Promise<void> => {
  const { promise, resolve: ended, reject } = Promise.withResolvers<number | NodeJS.Signals | null>();
  const child = spawn(program, args, { stdio: 'inherit' });
  child.on('error', cause => reject(new KplayError('E_FILE', `the editor ${program} cannot be run`, { cause, hint: 'set EDITOR' })));
  child.on('exit', (code, signal) => ended(code ?? signal));
  // The file must not outlive kplay, so signals are passed on to the editor, which ends first. Ctrl-C reaches the editor by itself.
  const passOn = (signal: NodeJS.Signals): void => void (signal === 'SIGINT' || child.kill(signal));
  for (const name of STOP_SIGNALS) process.on(name, passOn);
  try {
    const status = await promise;
    if (status !== 0) throw new KplayError('E_FILE', `the editor ${program} exited with ${status}; nothing was written`);
  } finally {
    for (const name of STOP_SIGNALS) process.off(name, passOn);
  }
};
