import { closeSync, fchmodSync, fdatasync, openSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { EntrySink } from './entry.ts';
import { MODE } from './format.ts';

const MAX_BUFFERED = 1 << 16;

/** Appends lines of JSON in batches. After a write error it warns once and stops writing. */
export class JournalFile implements EntrySink {
  readonly #path: string;
  readonly #warn: (message: string) => void;
  #file: number | undefined;
  #unwritten: string;
  #later: NodeJS.Immediate | undefined;
  #syncing: Promise<void> = Promise.resolve();
  #nextSync: Promise<void> | undefined;

  /** Throws the file system's errors. */
  constructor(path: string, isNew: boolean, warn: (message: string) => void) {
    this.#path = path;
    this.#warn = warn;
    makeDirectory(dirname(path), 0o700);
    this.#file = openSync(path, isNew ? 'wx' : 'a', MODE.complete);
    // The last line may be incomplete.
    this.#unwritten = isNew ? '' : '\n';
  }

  write(line: object): void {
    if (this.#file === undefined) return;
    this.#unwritten += `${JSON.stringify(line)}\n`;
    if (this.#unwritten.length > MAX_BUFFERED) this.flush();
    else this.#later ??= setImmediate(() => this.flush());
  }
  flush(): void {
    clearImmediate(this.#later);
    const text = this.#unwritten;
    [this.#unwritten, this.#later] = ['', undefined];
    try {
      if (this.#file !== undefined && text !== '') writeFileSync(this.#file, text);
    } catch (error) {
      this.#giveUp(error);
    }
  }
  /** One fsync serves all hosts that arrive while the previous one is running. */
  sync(): Promise<void> {
    const sync = async (): Promise<void> => {
      this.#nextSync = undefined;
      this.flush();
      if (this.#file !== undefined) await promisify(fdatasync)(this.#file).catch((error: unknown) => this.#giveUp(error));
    };
    return (this.#nextSync ??= this.#syncing = this.#syncing.then(() => new Promise(setImmediate)).then(sync));
  }
  close(): void {
    this.flush();
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }

  /** Marks the journal as truncated: resuming it would repeat everything that ran after its end. */
  #giveUp(error: unknown): void {
    const file = this.#file;
    if (file === undefined) return;
    this.#file = undefined;
    let outlook = 'cannot be resumed';
    try {
      fchmodSync(file, MODE.truncated);
      closeSync(file);
    } catch {
      outlook = 'must not be resumed';
    }
    this.#warn(`stopped writing the journal ${this.#path}, so this run ${outlook}: ${(error as Error).message}`);
  }
}
