import { isFields, orderedFields } from './json.ts';
import type { Plain } from './module.ts';
import { allEncodings, basicEncodings } from './secrets/encodings.ts';
import { credentialsIn, decodedBase64, hasCredential, namesSecret } from './secrets/patterns.ts';
import { spansIn } from './secrets/spans.ts';
import { type Entry, type Match, MIN_LENGTH, TextIndex } from './secrets/text-index.ts';

export { namesSecret };

/** What stands for a secret, as in Ansible's results. */
export const HIDDEN = '********';

const MARK = /\u2039([^\u2039\u203a]*)\u203a/g;
/** Before what was a number. */
const NUMBER = '‹#›';
/** In the mark of a secret that a resumed run cannot restore. */
const UNNAMED = 'secret';

/**
 * - `given`: by a vault, a prompt or an option, as it will be in a resumed run.
 * - `met`: found during the run, in the inventory, under `no_log` or in a URL.
 * - `guessed`: by its key in a result or in arguments.
 * - `possible`: probably none, such as any value of `-e`.
 */
export type Origin = 'given' | 'met' | 'guessed' | 'possible';

const [ANY, GIVEN, REPORTED, UNCACHED, LASTING] = [1, 2, 4, 8, 16];
const FLAGS: Readonly<Record<Origin, number>> = {
  given: ANY | GIVEN | REPORTED | UNCACHED | LASTING,
  met: ANY | REPORTED | UNCACHED,
  guessed: ANY | REPORTED,
  possible: ANY,
};
/** Shorter values are `true`, `root` and port numbers, which are all over a report. */
const MIN_REPORTED_LENGTH = 6;

/** Encodings multiply a text's memory. Past this many bytes, only a value's first few short texts get them. */
const ENCODING_BUDGET = 8 << 20;
const ENTRY_BYTES = 250;
const FEW = 16;
const SHORT = 256;
const MAX_ENCODED_LENGTH = 1 << 18;

export interface AddedSecret {
  readonly name: string;
  readonly value: Plain;
  readonly origin: Origin;
}

/**
 * The registry of a command's secrets, in all their encodings (docs/concepts/secrets.md). Reports, logs and plans redact them. A journal
 * has `‹name›` in the place of each, and a resumed run that knows the name again restores the secret.
 */
export class Secrets {
  readonly #index = new TextIndex();
  readonly #byName = new Map<string, Entry>();
  /** For a name that several secrets asked for: the numbered name of each but the first. */
  readonly #numbered = new Map<string, Map<Entry, string>>();
  readonly #watchers: ((added: AddedSecret) => void)[] = [];
  #budget = ENCODING_BUDGET;

  get isEmpty(): boolean {
    return !this.#index.hasAny(ANY);
  }

  /** Every text and number in a value, and each line of a text: results have their output line by line, too. */
  add(name: string, value: Plain, origin: Origin): void {
    if (this.#addValue(name, value, origin, 0) > 0) for (const watcher of this.#watchers) watcher({ name, value, origin });
  }

  /** What looks like a secret in a value: by its key, by its form, or as base64 of what has a secret in it. */
  addLikely(name: string, value: Plain, origin: Origin = 'guessed'): void {
    if (typeof value === 'string') {
      const decoded = decodedBase64(value);
      if (decoded !== undefined && (hasCredential(decoded) || this.#has(decoded, ANY)))
        this.add(name, value, hasCredential(decoded) || this.#has(decoded, REPORTED) ? 'guessed' : 'possible');
      if (!hasCredential(value)) return;
      this.add(name, value, 'possible');
      this.add(`${name} credential`, credentialsIn(value), 'met');
    } else if (Array.isArray(value)) for (const item of value) this.addLikely(name, item, origin);
    else if (isFields(value)) {
      const isOfKubernetes = value['kind'] === 'Secret';
      for (const [key, item] of Object.entries(value))
        if (namesSecret(key) || (isOfKubernetes && /data$/i.test(key))) this.add(`${name} ${key}`, item, origin);
        else this.addLikely(name, item, origin);
    }
  }

  /** Reports what is added from now on, for the registry of another process. */
  watch(watcher: (added: AddedSecret) => void): void {
    this.#watchers.push(watcher);
  }

  /** Before each pass over the playbooks. A resumed run does not repeat an earlier pass, so it could not number secrets as that one did. */
  resetNames(): void {
    for (const [name, entry] of this.#byName) if ((entry.flags & LASTING) === 0) this.#byName.delete(name);
    for (const [name, names] of this.#numbered) if (!this.#byName.has(name)) names.clear();
  }

  /** Whether this very text was added as `given` or `met`. */
  knows(text: string): boolean {
    return this.#nameOf(this.#index.get(text.trim(), UNCACHED)) !== undefined;
  }

  /** Whether a text holds a secret that is more than a guess. */
  readonly isIn = (text: string): boolean => this.#has(text, UNCACHED);

  /** For reports and logs. */
  readonly redact = (text: string): string => this.#redact(text, REPORTED);
  /** For a plan on the screen: short `given` secrets, too. */
  readonly redactShort = (text: string): string => this.#redact(text, REPORTED | GIVEN);
  /** For a plan file: all that a journal leaves out. */
  readonly redactAll = (text: string): string => this.#redact(text, ANY);

  /** For a journal. With `given`, for its digests: other secrets stay, as a resumed run may not know them yet. */
  mask(text: string, only?: 'given'): string {
    const spans = only ? this.#givenIn(text) : spansIn(this.#index, text, ANY);
    const markOf = ({ entry }: Match): string => `‹${this.#nameOf(entry) ?? UNNAMED}›`;
    return replaced(text, spans, markOf, rest => rest.replaceAll('‹', '‹›'));
  }

  masked<T extends Plain>(value: T): T {
    const hide = (leaf: string | number): Plain => {
      const masked = this.mask(String(leaf));
      return typeof leaf === 'string' ? masked : masked === String(leaf) ? leaf : NUMBER + masked;
    };
    return withLeaves(value, hide) as T;
  }
  /** Undefined where a secret of it is not known. */
  unmasked<T extends Plain>(value: T): T | undefined {
    let isWhole = true;
    const secretOf = (_mark: string, name: string): string => {
      const text = name === '' ? '‹' : this.#byName.get(name)?.text;
      isWhole &&= text !== undefined;
      return text ?? '';
    };
    const show = (leaf: string | number): Plain => {
      if (typeof leaf === 'number') return leaf;
      const text = leaf.replace(NUMBER, '').replaceAll(MARK, secretOf);
      return leaf.startsWith(NUMBER) ? Number(text) : text;
    };
    const unmasked = withLeaves(value, show) as T;
    return isWhole ? unmasked : undefined;
  }

  #nameOf(entry: Entry | undefined): string | undefined {
    return entry?.name !== undefined && this.#byName.get(entry.name) === entry ? entry.name : undefined;
  }
  #has(text: string, flags: number): boolean {
    return this.#index.hasAny(flags) && this.#index.find(text, 0, flags) !== undefined;
  }
  #redact(text: string, flags: number): string {
    return replaced(text, spansIn(this.#index, text, flags), () => HIDDEN);
  }
  *#givenIn(text: string): Iterable<Match> {
    if (!this.#index.hasAny(GIVEN)) return;
    for (let match = this.#index.find(text, 0, GIVEN); match; match = this.#index.find(text, match.end, GIVEN)) yield match;
  }

  /** `count`: how many texts of the value were added before; returns the new count. */
  #addValue(name: string, value: Plain, origin: Origin, count: number): number {
    if (value === null || typeof value === 'boolean') return count;
    let added = count;
    if (Array.isArray(value)) for (const [at, item] of value.entries()) added = this.#addValue(`${name}.${at}`, item, origin, added);
    else if (isFields(value))
      for (const [key, item] of Object.entries(value)) added = this.#addValue(`${name}.${key}`, item, origin, added);
    else {
      const text = String(value).trim();
      if (text.length < MIN_LENGTH) return count;
      this.#addText(name, text, String(value), origin, count < FEW);
      return text.includes('\n') ? this.#addValue(name, text.split('\n'), origin, count + 1) : count + 1;
    }
    return added;
  }

  #addText(name: string, text: string, untrimmed: string, origin: Origin, isAmongFirst: boolean): void {
    const flags = FLAGS[origin] & (text.length < MIN_REPORTED_LENGTH ? ~(REPORTED | UNCACHED) : ~0);
    const hasBudget = this.#budget > 0 && text.length <= MAX_ENCODED_LENGTH;
    const isEncoded = hasBudget || origin === 'given' || (isAmongFirst && text.length <= SHORT);
    const known = this.#index.get(text, ANY);
    const isRepeated = known !== undefined && (known.flags & flags) === flags && this.#nameOf(known) !== undefined;
    this.#addEntry(isEncoded || isAmongFirst ? name : undefined, text, flags);
    if (!isEncoded) return;
    const named = (suffix: string): string | undefined => (hasBudget || origin === 'given' ? name + suffix : undefined);
    for (const [suffix, encoded] of basicEncodings(text, untrimmed)) if (encoded !== text) this.#addEntry(named(suffix), encoded, flags);
    if (isRepeated || origin === 'possible' || !(hasBudget || text.length <= SHORT)) return;
    for (const [suffix, encoded] of allEncodings(text, hasBudget && text.length <= SHORT))
      if (encoded.length >= MIN_REPORTED_LENGTH) this.#addEntry(named(suffix), encoded, flags & ~GIVEN);
  }

  #addEntry(wanted: string | undefined, text: string, flags: number): void {
    const entry = this.#index.add(text, flags);
    if (wanted !== undefined) {
      if (entry.flags === 0) this.#budget -= Math.min(text.length, MAX_ENCODED_LENGTH) + ENTRY_BYTES;
      const name = this.#nameFor(wanted.replaceAll(/[\u2039\u203a]/g, ''), entry);
      // The first given name stays. Of several hosts that meet the same secret, each finds it under its own name when it is resumed.
      if ((entry.flags & (flags & GIVEN ? GIVEN : LASTING)) === 0) entry.name = name;
    }
    entry.flags |= flags;
  }

  #nameFor(wanted: string, entry: Entry): string {
    let name = wanted;
    if ((this.#byName.get(wanted) ?? entry) !== entry) {
      const names = this.#numbered.get(wanted) ?? new Map<Entry, string>();
      name = names.get(entry) ?? `${wanted} ${names.size + 2}`;
      this.#numbered.set(wanted, names.set(entry, name));
    }
    this.#byName.set(name, entry);
    return name;
  }
}

const replaced = (text: string, spans: Iterable<Match>, by: (span: Match) => string, kept = (rest: string): string => rest): string => {
  const parts: string[] = [];
  let from = 0;
  for (const span of spans) {
    parts.push(kept(text.slice(from, span.start)), by(span));
    from = span.end;
  }
  return from === 0 ? kept(text) : parts.join('') + kept(text.slice(from));
};

/** The value with each text, number and key changed. */
export const withLeaves = (value: Plain, change: (leaf: string | number) => Plain): Plain => {
  if (typeof value === 'string' || typeof value === 'number') return change(value);
  if (Array.isArray(value)) return value.map(item => withLeaves(item, change));
  return isFields(value)
    ? orderedFields(Object.entries(value).map(([key, item]) => [String(change(key)), withLeaves(item, change)]))
    : value;
};
