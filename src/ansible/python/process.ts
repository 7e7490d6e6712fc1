import { spawn, spawnSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';

const CHUNK_BYTES = 1 << 16;
const NEWLINE = 10;

/**
 * A program that is asked and answers in lines, while everything else waits: its pipes are read and written synchronously, which Node.js does
 * not offer for those that it makes itself. It ends when its input does, at the latest with this process. What it writes to stderr is shown.
 */
export class LineProcess {
  readonly #name: string;
  readonly #input: number;
  readonly #output: number;
  readonly #chunk = Buffer.alloc(CHUNK_BYTES);
  /** Read, and not yet asked for. */
  #rest: Buffer = Buffer.alloc(0);

  constructor(program: string, args: readonly string[], env: Readonly<Record<string, string | undefined>>) {
    this.#name = program;
    const [input, output] = makePipes();
    this.#input = input.write;
    this.#output = output.read;
    const child = spawn(program, args, { env, stdio: [input.read, output.write, 'inherit'] });
    // That it cannot be started shows when it is read from.
    child.on('error', () => {});
    child.unref();
    closeSync(input.read);
    closeSync(output.write);
  }

  /** E_TEMPLATE when it has ended. */
  write(line: string): void {
    const bytes = Buffer.from(`${line}\n`);
    try {
      for (let at = 0; at < bytes.length;) at += writeSync(this.#input, bytes, at);
    } catch (cause) {
      throw this.#ended(cause);
    }
  }
  /** The next line, without its end; E_TEMPLATE when there will be none. */
  read(): string {
    const parts: Buffer[] = [];
    let part = this.#rest;
    let end = part.indexOf(NEWLINE);
    while (end < 0) {
      parts.push(part);
      const size = readSync(this.#output, this.#chunk);
      if (size === 0) throw this.#ended();
      part = Buffer.from(this.#chunk.subarray(0, size));
      end = part.indexOf(NEWLINE);
    }
    this.#rest = part.subarray(end + 1);
    return Buffer.concat([...parts, part.subarray(0, end)]).toString();
  }
  close(): void {
    closeSync(this.#input);
    closeSync(this.#output);
  }

  #ended(cause?: unknown): KplayError {
    return new KplayError('E_TEMPLATE', `the process that runs Ansible plugins (${this.#name}) exited unexpectedly`, { cause });
  }
}

interface Pipe {
  readonly read: number;
  readonly write: number;
}

/** Two pipes without names: those that they are made with are gone at once. */
const makePipes = (): readonly [Pipe, Pipe] => {
  const directory = mkdtempSync(join(tmpdir(), 'kplay-pipes-'));
  try {
    const paths = [join(directory, 'in'), join(directory, 'out')] as const;
    const { error, stderr } = spawnSync('mkfifo', ['-m', '600', ...paths], { encoding: 'utf8' });
    if (error ?? stderr) throw new KplayError('E_FILE', `cannot create a pipe in ${directory}: ${error?.message ?? stderr}`);
    return [openBoth(paths[0]), openBoth(paths[1])];
  } finally {
    rmSync(directory, { recursive: true });
  }
};
/** To open one end waits for the other, unless somebody has both. */
const openBoth = (path: string): Pipe => {
  const both = openSync(path, constants.O_RDWR);
  try {
    return { read: openSync(path, constants.O_RDONLY), write: openSync(path, constants.O_WRONLY) };
  } finally {
    closeSync(both);
  }
};
