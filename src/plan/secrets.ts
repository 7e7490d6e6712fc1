import { KplayError } from '../model/errors.ts';
import type { Value } from '../value/value.ts';
import { Vault } from '../vault/vault.ts';
import { parseYaml } from '../yaml/parse.ts';

/** Shorter ones are found in all words. */
const LEAST_CHARS = 4;
const MOST_BYTES = 1 << 20;

/** A vault that knows what it has decrypted, to keep that out of a plan. */
export class WatchedVault extends Vault {
  readonly #vault: Vault;
  readonly #texts = new Set<string>();
  readonly #secrets = new Set<string>();
  constructor(vault: Vault) {
    super(vault.secrets);
    this.#vault = vault;
  }

  override open(...[encrypted, where]: Parameters<Vault['open']>): ReturnType<Vault['open']> {
    const opened = this.#vault.open(encrypted, where);
    const text = opened.plaintext.subarray(0, MOST_BYTES).toString();
    if (!this.#texts.has(text))
      for (const secret of [text, ...valuesIn(text)].flatMap(one => one.split('\n'))) this.#secrets.add(secret.trim());
    this.#texts.add(text);
    return opened;
  }

  /** Takes out of a text all that was decrypted so far. */
  get censor(): (text: string) => string {
    const secrets = [...this.#secrets].filter(({ length }) => length >= LEAST_CHARS).toSorted((a, b) => b.length - a.length);
    return text => secrets.reduce((left, secret) => left.replaceAll(secret, '********'), text);
  }
}

/** Of a file of variables each value is a secret. */
const valuesIn = (text: string): readonly string[] => {
  try {
    return leavesOf(parseYaml(text, '<vault>').value);
  } catch (error) {
    if (error instanceof KplayError) return [];
    throw error;
  }
};
const leavesOf = (value: Value): readonly string[] => {
  if (Array.isArray(value) || value instanceof Map) return [...value.values()].flatMap(leavesOf);
  return typeof value === 'string' || typeof value === 'number' ? [String(value)] : [];
};
