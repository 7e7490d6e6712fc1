import { parseDocument, visit } from 'yaml';
import { HIDDEN, namesSecret } from '../../report/published/secrets.ts';
import type { Settings } from '../options/settings.ts';

/** Shorter values of a vault are `true`, `root` and port numbers, which are all over a report. */
const MIN_LENGTH = 6;
/** `name=value` or `"name": "value"`. */
const PAIR = /(\w+)["']?\s*[=:]\s*(?:"([^"]*)"|'([^']*)'|([^\s}]+?)(?=,?(?:[\s}]|$)))/g;

/** Login passwords, what `-e` calls a password or a token, and all that the vault has decrypted so far. */
export class KnownSecrets {
  /** Goes on with what is decrypted later, as long as it is never taken to its end. */
  readonly #opened: Iterator<string>;
  readonly #vault: Settings['vault'];
  #read = 0;
  /** By their first characters, the longest first: one may begin with another. */
  readonly #secrets = new Map<string, string[]>();

  constructor({ vault, password, becomePassword, extraVars }: Pick<Settings, 'vault' | 'password' | 'becomePassword' | 'extraVars'>) {
    this.#vault = vault;
    this.#opened = vault.opened.values();
    for (const secret of [password, becomePassword, ...extraVars.flatMap(namedIn)]) this.#add(secret ?? '');
  }

  /** What hides those that are known by now; undefined while there are none. */
  hider(): ((text: string) => string) | undefined {
    for (; this.#read < this.#vault.opened.size; this.#read += 1) for (const value of valuesOf(this.#opened.next().value)) this.#add(value);
    return this.#secrets.size === 0 ? undefined : text => this.#hide(text);
  }

  /** Line by line, as a template may indent them; and as JSON, shells, URLs and base64 have it. */
  #add(secret: string): void {
    if (secret.trim().length < MIN_LENGTH) return;
    const encoded = [
      JSON.stringify(secret).slice(1, -1),
      secret.replaceAll("'", `'"'"'`),
      encodeURIComponent(secret.toWellFormed()),
      Buffer.from(secret).toString('base64'),
    ];
    for (const form of [...secret.split('\n').map(line => line.trim()), ...encoded].filter(text => text.length >= MIN_LENGTH)) {
      const alike = this.#secrets.get(form.slice(0, MIN_LENGTH)) ?? [];
      this.#secrets.set(form.slice(0, MIN_LENGTH), alike);
      if (!alike.includes(form)) alike.splice(alike.findLastIndex(other => other.length > form.length) + 1, 0, form);
    }
  }

  #hide(text: string): string {
    let [shown, from] = ['', 0];
    for (let at = 0; at <= text.length - MIN_LENGTH; at += 1) {
      const secret = this.#secrets.get(text.slice(at, at + MIN_LENGTH))?.find(one => text.startsWith(one, at));
      if (secret === undefined) continue;
      if (at >= from) shown += text.slice(from, at) + HIDDEN;
      from = Math.max(from, at + secret.length);
    }
    return shown + text.slice(from);
  }
}

const namedIn = (option: string): string[] =>
  [...option.matchAll(PAIR)].flatMap(([, name = '', ...values]) => (namesSecret(name) ? [values.join('')] : []));

/** The text itself, and the values in it if it is a file of variables. */
const valuesOf = (text: string): string[] => {
  const values = [text];
  visit(parseDocument(text), { Scalar: (key, { source }) => void (key !== 'key' && source !== undefined && values.push(source)) });
  return values;
};
