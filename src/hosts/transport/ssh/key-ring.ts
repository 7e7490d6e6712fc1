import { readFile } from 'node:fs/promises';
import type { ParsedKey } from 'ssh2';

/** The ssh2 library, which is loaded when the first host is about to be reached. */
export type Ssh2 = typeof import('./ssh2.ts').ssh2;

/** Asks the user for the passphrase of a key file. Resolves with undefined if there is no terminal. */
export type AskPassphrase = (file: string) => Promise<string | undefined>;

/** Why ssh2 cannot use a key file. */
export interface KeyProblem {
  /** `absent`: there is no private key to read. `locked`: its passphrase is unknown. `undecodable`: OpenSSH may be able to read it. */
  readonly kind: 'absent' | 'locked' | 'undecodable';
  readonly file: string;
  readonly text: string;
}

/** Private keys. Each is read and decrypted once for all hosts. */
export class KeyRing {
  readonly #ssh2: Ssh2;
  readonly #ask: AskPassphrase | undefined;
  readonly #keys = new Map<string, Promise<ParsedKey | KeyProblem>>();
  constructor(ssh2: Ssh2, ask: AskPassphrase | undefined) {
    this.#ssh2 = ssh2;
    this.#ask = ask;
  }

  load(file: string, passphrase: string | undefined, mayAsk: boolean): Promise<ParsedKey | KeyProblem> {
    const id = JSON.stringify([file, passphrase, mayAsk]);
    const known = this.#keys.get(id) ?? this.#read(file, passphrase, mayAsk);
    this.#keys.set(id, known);
    return known;
  }

  /** The public key from `file.pub` or from the file itself. It identifies the key in an agent, where no passphrase is needed. */
  async publicKey(file: string): Promise<Buffer | undefined> {
    const text = await readFile(`${file}.pub`).catch(() => readFile(file).catch(() => undefined));
    const key = text === undefined ? undefined : this.#parse(text, undefined);
    return key === undefined || key instanceof Error ? undefined : key.getPublicSSH();
  }

  async #read(file: string, passphrase: string | undefined, mayAsk: boolean): Promise<ParsedKey | KeyProblem> {
    const problem = (kind: KeyProblem['kind'], text: string): KeyProblem => ({ kind, file, text });
    let text: Buffer;
    try {
      text = await readFile(file);
    } catch (cause) {
      return problem('absent', (cause as NodeJS.ErrnoException).code === 'ENOENT' ? 'no such file' : (cause as Error).message);
    }
    const key = this.#parse(text, undefined);
    if (!(key instanceof Error)) return key.isPrivateKey() ? key : problem('absent', 'not a private key');
    if (!/encrypted/i.test(key.message)) return problem('undecodable', key.message);
    const answer = passphrase ?? (mayAsk ? await this.#ask?.(file) : undefined);
    if (answer === undefined) return problem('locked', 'passphrase required');
    const decrypted = this.#parse(text, answer);
    // ssh2 cannot tell a wrong passphrase from a cipher or key type that it lacks.
    return decrypted instanceof Error ? problem('undecodable', 'wrong passphrase') : decrypted;
  }

  #parse(text: Buffer, passphrase: string | undefined): ParsedKey | Error {
    try {
      const key: ParsedKey | Error | ParsedKey[] = this.#ssh2.utils.parseKey(text, passphrase);
      return Array.isArray(key) ? (key[0] ?? new Error('no key in the file')) : key;
    } catch (error) {
      return error as Error;
    }
  }
}
