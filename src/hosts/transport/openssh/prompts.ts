import { execFile } from 'node:child_process';
import pLimit from 'p-limit';
import { KplayError } from '../../../model/errors.ts';
import type { Address } from '../../../model/session.ts';
import type { Hop } from '../ssh/hop.ts';
import { describeHost } from '../ssh/host-keys.ts';
import type { AskPassphrase } from '../ssh/key-ring.ts';
import type { Route } from '../ssh/route.ts';
import type { Prompt } from './askpass.ts';

export interface PromptOptions {
  readonly askPassphrase: AskPassphrase | undefined;
  readonly ask?: (prompt: string) => Promise<string>;
  readonly warn?: (message: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** ssh starts the prompts of a host with `user@host`, so a host cannot pass its own off as these. */
const PASSPHRASE = /^Enter passphrase for key '(.*)': $/s;
const KEY_SECRET = /^Enter (passphrase|PIN) for /;
const LOGIN = /^\(\S+@([^\s@]+)\) |^\S+@([^\s@]+)'s password: /;

/** Puts ssh's prompts to the user, one at a time: on the terminal, or else through the user's own SSH_ASKPASS. */
export class UserPrompts {
  readonly #options: PromptOptions;
  readonly #oneAtATime = pLimit(1);
  /** Answers that are the same for all hosts. One-time passwords are not. */
  readonly #reusable = new Map<string, Promise<string | undefined>>();
  constructor(options: PromptOptions) {
    this.#options = options;
  }

  notify(text: string): undefined {
    this.#options.warn?.(printable(text));
    return undefined;
  }

  ask({ text }: Prompt): Promise<string | undefined> {
    const answer = this.#reusable.get(text) ?? this.#oneAtATime(() => this.#ask(text));
    if (KEY_SECRET.test(text) || text.endsWith("'s password: ")) this.#reusable.set(text, answer);
    return answer;
  }

  async #ask(text: string): Promise<string | undefined> {
    const { askPassphrase, ask, env } = this.#options;
    const file = PASSPHRASE.exec(text)?.[1];
    const typed = await (file === undefined ? ask?.(printable(text)) : askPassphrase?.(file));
    const program = env['SSH_ASKPASS'];
    if (typed !== undefined || !program) return typed;
    // An askpass program cancels a prompt by failing.
    return new Promise(resolve =>
      execFile(program, [text], { env }, (error, stdout) => resolve(error ? undefined : stdout.split(/[\r\n]/)[0])),
    );
  }
}

const printable = (text: string): string => text.replaceAll(/\p{Cc}/gu, ' ');

/** Answers the prompts of one connection. Fails with E_AUTH where ssh must not go on, because it would send an empty or rejected password. */
export class LoginPrompts {
  readonly #address: Address;
  readonly #route: Route;
  readonly #user: UserPrompts;
  #isPasswordSent = false;
  #isLoggedIn = false;

  constructor(address: Address, route: Route, user: UserPrompts) {
    this.#address = address;
    this.#route = route;
    this.#user = user;
  }

  /** From now on the password is known to be right. ssh logs in again if the host allows no more sessions over one connection. */
  loggedIn(): void {
    this.#isLoggedIn = true;
  }

  async answer(prompt: Prompt): Promise<string | undefined> {
    const { password, passphrase, passwordPrompt } = this.#address;
    const { text, kind } = prompt;
    if (kind !== undefined) return kind === 'none' ? this.#user.notify(text) : undefined;
    const isOfTarget = this.#isOfTarget(prompt);
    if (isOfTarget && password !== undefined && passwordPrompt !== undefined && text.includes(passwordPrompt)) return this.#password(text);
    if (KEY_SECRET.test(text)) return (isOfTarget && PASSPHRASE.test(text) ? passphrase : undefined) ?? this.#user.ask(prompt);
    const takesPassword = isOfTarget && passwordPrompt === undefined;
    // As in Ansible, a run does not stop to ask for the password of each host.
    if (takesPassword && /password/i.test(text) && !/one-time/i.test(text)) return this.#password(text);
    // The prompt may be for the password, in another language.
    const answer = (await this.#user.ask(prompt)) ?? (takesPassword && !this.#isPasswordSent ? this.#password(text) : undefined);
    if (answer === undefined)
      throw this.#error(
        `ssh prompts '${printable(text).trim()}', and there is no terminal`,
        'Run kplay on a terminal, or set SSH_ASKPASS.',
      );
    return answer;
  }

  #isOfTarget({ text, isOfJump }: Prompt): boolean {
    const { target, proxyCommand } = this.#route;
    const [, host = undefined] = LOGIN.exec(text)?.filter(Boolean) ?? [];
    // A ProxyCommand may run an ssh of its own.
    return !isOfJump && (proxyCommand === undefined || host === undefined || nameInPrompts(target) === host.toLowerCase());
  }

  #password(text: string): string {
    const { password } = this.#address;
    const prompt = printable(text).trim();
    if (password === undefined)
      throw this.#error(
        `no key was sufficient, and ssh prompts '${prompt}'`,
        'Specify a key (--private-key), add one to ssh-agent, or use a password (-k).',
      );
    if (this.#isPasswordSent && !this.#isLoggedIn)
      throw this.#error(`the password was rejected, and ssh prompts again: '${prompt}'`, 'Check the password from -k or ansible_password.');
    this.#isPasswordSent = true;
    return password;
  }

  #error(cause: string, hint: string): KplayError {
    return new KplayError('E_AUTH', `ssh could not log in to ${describeHost(this.#route.target.identity)}: ${cause}.`, { hint });
  }
}

const nameInPrompts = ({ identity }: Hop): string => (identity.alias ?? identity.host).toLowerCase();
