import { spawnSync } from 'node:child_process';
import { openSync, readFileSync, readSync, writeSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import { KplayError } from '../../model/errors.ts';
import { fileAt } from '../../model/files/file-at.ts';
import { isExecutable, isProgram, startFailure } from '../../model/program.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { STOP_SIGNALS } from '../signals.ts';
import type { System } from '../system.ts';

/** Prompts on /dev/tty without echo, so that stdin and stdout stay free. Without a terminal, it reads the next line of stdin. */
export const askPassword = (question: string): Promise<string> => ask(question, true);

/** Like `askPassword`, with echo. */
export const askLine = (question: string): Promise<string> => ask(question, false);

const ask = async (question: string, hidden: boolean): Promise<string> => {
  const terminal = openTerminal();
  if (terminal === undefined) return lineOfStdin(question);
  const input = new ReadStream(terminal);
  try {
    // Before the prompt is printed; otherwise an immediate answer would be echoed, and Ctrl-C missed.
    if (hidden) input.setRawMode(true);
    const line = readLine(input);
    writeSync(terminal, question);
    return await line;
  } finally {
    if (hidden) {
      input.setRawMode(false);
      writeSync(terminal, '\n');
    }
    input.destroy();
  }
};

export const openTerminal = (): number | undefined => {
  try {
    return openSync('/dev/tty', 'r+');
  } catch {
    return undefined;
  }
};

/**
 * Like Python's getpass, so that `echo PASSWORD | kplay run --ask-vault-pass` works unattended. Reads byte by byte, because the next line
 * may answer another prompt.
 */
const lineOfStdin = (question: string): string => {
  writeSync(2, question);
  const [line, byte]: [number[], Buffer] = [[], Buffer.alloc(1)];
  while (readSync(0, byte) === 1) {
    if (byte[0] === 0x0a) return Buffer.from(line).toString();
    line.push(byte[0]!);
  }
  if (line.length > 0) return Buffer.from(line).toString();
  throw new KplayError('E_FILE', `EOFError (ctrl-d) on prompt for "${question.trim()}"`, { hint: 'use a password file instead' });
};

const readLine = (input: ReadStream): Promise<string> =>
  new Promise((done, fail) => {
    const typed = new LineEditor();
    const interrupt = (): void => fail(new KplayError('E_INTERRUPTED', 'interrupted at a prompt'));
    // With echo on, the terminal turns Ctrl-C into a signal.
    for (const name of STOP_SIGNALS) process.once(name, interrupt);
    input.once('close', () => STOP_SIGNALS.forEach(name => process.off(name, interrupt)));
    input.setEncoding('utf8');
    input.on('error', fail);
    input.on('data', (chunk: string) => {
      for (const key of chunk) {
        const end = typed.press(key);
        if (end === 'done') return done(typed.text);
        if (end === 'interrupted') return interrupt();
      }
    });
  });

/** Edits one line as a terminal does: backspace, Ctrl-U, Ctrl-C, Ctrl-D, Enter. */
export class LineEditor {
  #keys: string[] = [];

  get text(): string {
    return this.#keys.join('');
  }

  press(key: string): 'more' | 'done' | 'interrupted' {
    if (key === '\r' || key === '\n' || key === '\u0004') return 'done';
    if (key === '\u0003') return 'interrupted';
    if (key === '\u007f' || key === '\b') this.#keys.pop();
    else if (key === '\u0015') this.#keys = [];
    else this.#keys.push(key);
    return 'more';
  }
}

/**
 * As in Ansible: the trimmed content of the file, its output if it is executable, or stdin for `-`. A UTF-8 byte order mark is removed.
 * Fails with E_FILE.
 */
export const readPassword = (file: string): string => new TextDecoder().decode(readSecret(file));

/** The daemon has no stdin and no terminal for a password script to prompt on, so it hands such a command back to the client. */
export const declineInDaemon = ({ daemon }: System, files: readonly (string | undefined)[]): void => {
  if (daemon && files.some(file => file !== undefined && (file === '-' || isExecutable(file)))) daemon.decline();
};

/** Like `readPassword`, as bytes. A script receives `args`. */
export const readSecret = (file: string, args: readonly string[] = []): Buffer => {
  const input = file === '-' ? readFileSync(0) : isExecutable(file) ? runForPassword(file, args) : trimBlanks(readBytes(file));
  const secret = trimLineEnds(input);
  if (secret.length === 0) throw new KplayError('E_FILE', `the password file ${file} is empty`);
  return secret;
};
export const trimLineEnds = (bytes: Buffer): Buffer => replaceBytes(bytes, /^[\r\n]+|[\r\n]+$/g);
const trimBlanks = (bytes: Buffer): Buffer => replaceBytes(bytes, /^[ \t-\r]+|[ \t-\r]+$/g);
/** Uses latin1, because a password need not be UTF-8. */
const replaceBytes = (bytes: Buffer, blanks: RegExp): Buffer => Buffer.from(bytes.toString('latin1').replaceAll(blanks, ''), 'latin1');

/** Fails with E_FILE if the password file is world-readable. Scripts are allowed, because they do not contain the password. */
export const refuseWorldReadable = (file: string): void => {
  const mode = fileAt(file)?.mode ?? 0;
  if ((mode & 0o004) === 0 || isExecutable(file)) return;
  throw new KplayError('E_FILE', `the password file ${file} is world-readable`, { hint: sh`chmod 600 ${file}` });
};

const runForPassword = (file: string, args: readonly string[]): Buffer => {
  if (!isProgram(file))
    throw new KplayError('E_FILE', `the password file ${file} is executable but is not a program`, {
      hint: sh`if it contains the password: chmod a-x ${file}; if it is a script, its first line must name its interpreter: #!/bin/sh`,
    });
  const { status, stdout, stderr, error } = spawnSync(file, args, { stdio: ['inherit', 'pipe', 'pipe'] });
  if (error !== undefined)
    throw new KplayError('E_FILE', `the password program ${file} cannot be run`, { detail: startFailure(file, error) });
  if (status !== 0)
    throw new KplayError('E_FILE', `the password program ${file} exited with status ${status}`, { detail: stderr.toString() });
  return stdout;
};
const readBytes = (file: string): Buffer => {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_FILE', `the password file ${file} cannot be read`, { cause });
  }
};
