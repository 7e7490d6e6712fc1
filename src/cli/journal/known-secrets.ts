import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import { namesSecret, type Secrets } from '../../engine/journal/secrets.ts';
import type { RunOptions } from '../../engine/settings.ts';
import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { toPlain } from '../../value/plain.ts';
import type { Value } from '../../value/value.ts';
import { withCiphertext } from '../../value/vaulted.ts';
import { Vault } from '../../vault/vault.ts';
import { parseYaml } from '../../yaml/parse.ts';

/** Larger files are data to be copied, whose contents no journal has. */
const MOST_BYTES = 1 << 20;

/** A vault that tells `secrets` of all that it decrypts. */
export class WatchedVault extends Vault {
  readonly #vault: Vault;
  readonly #known: Secrets;
  readonly #opened = new Set<string>();
  constructor(vault: Vault, known: Secrets) {
    super(vault.secrets);
    this.#vault = vault;
    this.#known = known;
    for (const { label, password } of vault.secrets) known.add(`vault password ${label}`, Buffer.from(password).toString(), 'given');
  }

  override open(...[encrypted, where]: Parameters<Vault['open']>): ReturnType<Vault['open']> {
    const opened = this.#vault.open(encrypted, where);
    const { plaintext } = opened;
    // By the ciphertext, so that a name stands for the same secret whenever it is known at all.
    const name = `vault ${hash('sha256', encrypted).slice(0, 8)}`;
    if (this.#opened.has(name) || plaintext.length > MOST_BYTES || !isUtf8(plaintext)) return opened;
    this.#opened.add(name);
    this.#known.add(name, plaintext.toString(), 'given');
    if (typeof where === 'string') this.#known.add(name, valuesIn(plaintext.toString(), where), 'given');
    return opened;
  }
}

/** Those of a file of variables; of any other file, what stands behind `=` or `:` in its lines. */
const valuesIn = (text: string, file: string): Plain => {
  try {
    const { value } = parseYaml(text, file);
    if (typeof value === 'object') return plainOf(value);
  } catch (error) {
    if (!(error instanceof KplayError)) throw error;
  }
  return Object.fromEntries([...text.matchAll(/[=:][ \t]*["']?(.*?)["']?$/gm)].map(([, value = ''], index) => [`value ${index}`, value]));
};
const plainOf = (value: Value): Plain => toPlain(withCiphertext(value));

/** Passwords, answers to prompts, and the variables of `-e`: all of those unless they are in files. */
export const addGivenSecrets = (secrets: Secrets, { connection, answers, extraVars }: RunOptions, isInFiles: boolean): void => {
  secrets.add('password', connection.password ?? null, 'given');
  secrets.add('become password', connection.becomePassword ?? null, 'given');
  for (const [prompt, answer] of answers ?? []) secrets.add(`prompt ${prompt.name}`, plainOf(answer), prompt.private ? 'given' : 'met');
  for (const [name, value] of extraVars)
    if (namesSecret(name) || !isInFiles) secrets.add(`-e ${name}`, plainOf(value), namesSecret(name) ? 'given' : 'met');
    else secrets.addLikely(`-e ${name}`, plainOf(value));
};
