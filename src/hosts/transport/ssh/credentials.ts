import { existsSync } from 'node:fs';
import type { AnyAuthMethod, BaseAgent, IdentityCallback, KeyboardInteractiveAuthMethod, ParsedKey } from 'ssh2';
import { isShortRsaKey } from './algorithms.ts';
import { type Hop, keyFilesOf } from './hop.ts';
import type { KeyProblem, KeyRing, Ssh2 } from './key-ring.ts';

/** A credential that was tried or skipped. */
interface Attempt {
  /** What messages call it. */
  readonly label: string;
  /** Why it could not be used. */
  readonly note?: string;
  readonly problem?: KeyProblem;
}

/** How far the authentication to a host has come. */
export interface AuthProgress {
  readonly attempts: Attempt[];
  /** The methods with which the host can continue; undefined while that is unknown. */
  offered?: readonly string[] | undefined;
  /** Whether the host accepted a credential and requires another (AuthenticationMethods of sshd_config). */
  isPartial: boolean;
  isPasswordRejected: boolean;
}

type Methods = Generator<AnyAuthMethod> | AsyncGenerator<AnyAuthMethod>;

/** Offers a host one credential after another, in the order of PreferredAuthentications. Each is sent at most once. */
export class Credentials {
  readonly progress: AuthProgress = { attempts: [], isPartial: false, isPasswordRejected: false };
  readonly #hop: Hop;
  readonly #keyRing: KeyRing;
  readonly #ssh2: Ssh2;
  readonly #untried = this.#all();
  /** sshd counts every key that it is offered against MaxAuthTries. */
  readonly #offeredKeys: Buffer[] = [];
  #isPasswordPending = false;
  #hasAgentSigned = false;

  constructor(hop: Hop, keyRing: KeyRing, ssh2: Ssh2) {
    this.#hop = hop;
    this.#keyRing = keyRing;
    this.#ssh2 = ssh2;
  }

  /** Takes the host's answer to the last method, and returns the next one; undefined if there is none. */
  async next(offered: readonly string[] | null, isPartial: boolean): Promise<AnyAuthMethod | undefined> {
    const { progress } = this;
    // ssh2 does not pass on the answers to an agent's keys. The agent signs only with a key that the host accepts.
    progress.offered = this.#hasAgentSigned ? undefined : (offered ?? undefined);
    progress.isPartial ||= isPartial || this.#hasAgentSigned;
    progress.isPasswordRejected ||= this.#isPasswordPending && !isPartial;
    this.#isPasswordPending = this.#hasAgentSigned = false;
    return (await this.#untried.next()).value as AnyAuthMethod | undefined;
  }

  async *#all(): Methods {
    const { user: username, password, authMethods } = this.#hop;
    // `none` makes the host list its methods, and some hosts accept it. It is free only as the first request, where keys would wait for it.
    const none = { type: 'none', username } as const;
    if (password !== undefined) yield none;
    for (const method of authMethods) {
      if (method === 'publickey') yield* this.#keys();
      else if (password !== undefined) yield* this.#password(method, password);
    }
    if (password === undefined) yield none;
  }

  /** The inventory's key, the agent (configured keys first), then configured or default key files. */
  async *#keys(): Methods {
    const { user: username, keyFile, keyFiles, agentSocket } = this.#hop;
    if (keyFile !== undefined) yield* this.#keyFile(keyFile);
    if (agentSocket !== undefined && this.#attempt(`agent ${agentSocket}`, 'publickey'))
      yield { type: 'agent', username, agent: await this.#agent(agentSocket) };
    // Default keys often do not exist: not worth a message.
    for (const file of keyFiles) if (existsSync(file)) yield* this.#keyFile(file);
  }

  async *#keyFile(file: string): Methods {
    const { user: username, passphrase, isBatchMode, minRsaBits } = this.#hop;
    const label = `key ${file}`;
    const skip = (attempt: Omit<Attempt, 'label'>): void => void this.progress.attempts.push({ label, ...attempt });
    if (this.progress.offered?.includes('publickey') === false) return void this.#attempt(label, 'publickey');
    const key = await this.#keyRing.load(file, passphrase, !isBatchMode);
    if ('kind' in key) return skip({ note: key.text, problem: key });
    if (isShortRsaKey(key.getPublicSSH(), minRsaBits)) return skip({ note: 'shorter than RequiredRSASize' });
    if (this.#wasOffered(key)) return;
    this.#offeredKeys.push(key.getPublicSSH());
    this.progress.attempts.push({ label });
    yield { type: 'publickey', username, key };
  }

  *#password(type: 'password' | 'keyboard-interactive', password: string): Methods {
    const { user: username } = this.#hop;
    // Both methods usually lead to the same PAM stack, which locks an account after a few failures.
    if (this.progress.isPasswordRejected || !this.#attempt(type, type)) return;
    const prompt: KeyboardInteractiveAuthMethod['prompt'] = (_name, _text, _lang, prompts, finish) => {
      this.#isPasswordPending ||= prompts.some(each => /password/i.test(each.prompt));
      finish(prompts.map(() => password));
    };
    this.#isPasswordPending = type === 'password';
    yield type === 'password' ? { type, username, password } : { type, username, prompt };
  }

  /** Records an attempt. Returns whether the host accepts its method. */
  #attempt(label: string, method: string): boolean {
    const { offered, attempts } = this.progress;
    const isOffered = offered?.includes(method) ?? true;
    attempts.push({ label, ...(!isOffered && { note: `the host accepts only ${offered?.join(', ')}` }) });
    return isOffered;
  }

  #wasOffered(key: ParsedKey): boolean {
    return this.#offeredKeys.some(other => other.equals(key.getPublicSSH()));
  }

  /** An agent that offers the configured keys first, or only them (IdentitiesOnly), because sshd limits how many keys it is offered. */
  async #agent(socket: string): Promise<BaseAgent> {
    const { identitiesOnly, minRsaBits } = this.#hop;
    const preferred = (await Promise.all(keyFilesOf(this.#hop).map(file => this.#keyRing.publicKey(file)))).filter(
      key => key !== undefined,
    );
    const rank = (key: ParsedKey): number => {
      const index = preferred.findIndex(other => other.equals(key.getPublicSSH()));
      return index < 0 ? preferred.length : index;
    };
    const isWanted = (key: ParsedKey): boolean =>
      (!identitiesOnly || rank(key) < preferred.length) && !this.#wasOffered(key) && !isShortRsaKey(key.getPublicSSH(), minRsaBits);
    const agent = this.#ssh2.createAgent(socket);
    const [getIdentities, sign] = [agent.getIdentities.bind(agent), agent.sign.bind(agent)];
    return Object.assign(agent, {
      getIdentities: (callback: IdentityCallback) =>
        getIdentities((error, all = []) => {
          const keys = (all as ParsedKey[]).filter(isWanted).toSorted((a, b) => rank(a) - rank(b));
          this.#offeredKeys.push(...keys.map(key => key.getPublicSSH()));
          callback(error, keys);
        }),
      sign: (key: ParsedKey, data: Buffer, options: object, callback: (error?: Error | null, signature?: Buffer) => void) =>
        sign(key, data, options, (error, signature) => {
          // If the agent refuses, the key's file is still worth trying.
          if (error) this.#offeredKeys.length = 0;
          else this.#hasAgentSigned = true;
          callback(error, signature);
        }),
    });
  }
}
