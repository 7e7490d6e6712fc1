import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { AnyAuthMethod, BaseAgent, IdentityCallback, KeyboardInteractiveAuthMethod, ParsedKey } from 'ssh2';
import type { Hop } from './hop.ts';

/** The ssh2 library, which is loaded when the first host is about to be reached. */
export type Ssh2 = typeof import('./ssh2.ts').ssh2;

/** Asks the user for the passphrase of a key file. Resolves with undefined if there is nobody to ask. */
export type AskPassphrase = (file: string) => Promise<string | undefined>;

/** Private keys. Each is read and decrypted once for all hosts. */
export class KeyRing {
  readonly #ssh2: Ssh2;
  readonly #ask: AskPassphrase | undefined;
  readonly #keys = new Map<string, Promise<ParsedKey | string>>();
  constructor(ssh2: Ssh2, ask: AskPassphrase | undefined) {
    this.#ssh2 = ssh2;
    this.#ask = ask;
  }

  /** The private key in a file, or the reason why it cannot be used. */
  load(file: string, passphrase: string | undefined): Promise<ParsedKey | string> {
    const id = JSON.stringify([file, passphrase]);
    const known = this.#keys.get(id) ?? this.#read(file, passphrase);
    this.#keys.set(id, known);
    return known;
  }

  /** The public key from `file.pub` or from the file itself. It identifies the key in an agent, where no passphrase is needed. */
  async publicKey(file: string): Promise<Buffer | undefined> {
    const text = await readFile(`${file}.pub`).catch(() => readFile(file).catch(() => undefined));
    const key = text === undefined ? undefined : this.#ssh2.utils.parseKey(text);
    return key === undefined || key instanceof Error ? undefined : key.getPublicSSH();
  }

  async #read(file: string, passphrase: string | undefined): Promise<ParsedKey | string> {
    let text: Buffer;
    try {
      text = await readFile(file);
    } catch (cause) {
      return (cause as NodeJS.ErrnoException).code === 'ENOENT' ? 'no such file' : (cause as Error).message;
    }
    const key = this.#parse(text, passphrase);
    if (!(key instanceof Error)) return key.isPrivateKey() ? key : 'not a private key';
    if (!/encrypted/i.test(key.message)) return passphrase === undefined ? key.message : 'wrong passphrase';
    const answer = await this.#ask?.(file);
    if (answer === undefined) return 'passphrase required';
    const decrypted = this.#parse(text, answer);
    return decrypted instanceof Error ? 'wrong passphrase' : decrypted;
  }

  #parse(text: Buffer, passphrase: string | undefined): ParsedKey | Error {
    const key: ParsedKey | Error | ParsedKey[] = this.#ssh2.utils.parseKey(text, passphrase);
    return Array.isArray(key) ? (key[0] ?? new Error('no key in the file')) : key;
  }
}

/** A way to log in. If it cannot be used, there is no method, and the label says why. */
export interface Credential {
  /** What messages call it. */
  readonly label: string;
  readonly method?: AnyAuthMethod;
}

/** The ways to log in, in order: the inventory's key, the agent (configured keys first), configured or default key files, the password. */
export async function* credentials(hop: Hop, keyRing: KeyRing, ssh2: Ssh2): AsyncGenerator<Credential> {
  const { user: username, keyFile, keyFiles, passphrase, password, agentSocket, identitiesOnly } = hop;
  const fromFile = async (file: string): Promise<Credential> => {
    const key = await keyRing.load(file, passphrase);
    return typeof key === 'string'
      ? { label: `key ${file} (${key})` }
      : { label: `key ${file}`, method: { type: 'publickey', username, key } };
  };
  if (keyFile !== undefined) yield fromFile(keyFile);
  if (agentSocket !== undefined) {
    const files = keyFile === undefined ? keyFiles : [keyFile, ...keyFiles];
    const preferred = (await Promise.all(files.map(file => keyRing.publicKey(file)))).filter(key => key !== undefined);
    const agent = withPreferredKeys(ssh2.createAgent(agentSocket), preferred, identitiesOnly);
    yield { label: `agent ${agentSocket}`, method: { type: 'agent', username, agent } };
  }
  // Default keys often do not exist: not worth a message.
  for (const file of keyFiles) if (existsSync(file)) yield fromFile(file);
  if (password === undefined) return;
  yield { label: 'password', method: { type: 'password', username, password } };
  const prompt: KeyboardInteractiveAuthMethod['prompt'] = (_name, _text, _lang, prompts, finish) => finish(prompts.map(() => password));
  yield { label: 'keyboard-interactive', method: { type: 'keyboard-interactive', username, prompt } };
}

/** Makes an agent offer the preferred keys first, or only them (IdentitiesOnly), because sshd limits how many keys it is offered. */
const withPreferredKeys = (agent: BaseAgent, preferred: readonly Buffer[], only: boolean): BaseAgent => {
  const getIdentities = agent.getIdentities.bind(agent);
  const rank = (key: unknown): number => {
    const index = preferred.findIndex(other => other.equals((key as ParsedKey).getPublicSSH()));
    return index < 0 ? preferred.length : index;
  };
  return Object.assign(agent, {
    getIdentities(callback: IdentityCallback) {
      getIdentities((error, keys = []) => {
        const offered = keys.filter(key => !only || rank(key) < preferred.length);
        callback(
          error,
          offered.toSorted((a, b) => rank(a) - rank(b)),
        );
      });
    },
  });
};

/** The public keys that an agent offers, or its error. */
export const readAgentKeys = (socket: string, ssh2: Ssh2): Promise<readonly string[]> =>
  new Promise(resolve => {
    ssh2.createAgent(socket).getIdentities((error, keys = []) => {
      resolve(error ? [error.message] : keys.map(key => (key as ParsedKey).getPublicSSH().toString('base64')));
    });
  });
