import { isFields } from './json.ts';
import type { Plain } from './module.ts';

/** What stands for a secret, as in Ansible's results. */
export const HIDDEN = '********';

const SECRET_NAME = /(?:(?<!update_|by)pass(?:word|wd|phrase)?|secret|token|credentials|shadow|(?:private|secret|api|access)_?key)$/i;
/** Private keys, and addresses with a password in them. */
const CREDENTIAL = /PRIVATE KEY-----|AGE-SECRET-KEY-|client-key-data|:\/\/[^\s/:@]*:[^\s/@]+@/;
const BASE64 = /^[\w+/\n]{8,}={0,2}$/;
const MARK = /\u2039([^\u2039\u203a]*)\u203a/g;
/** Before what was a number. */
const NUMBER = '‹#›';

export const namesSecret = (name: string): boolean => SECRET_NAME.test(name);

/** `given`: a vault, a prompt or an option had it, as it will in a resumed run. `met`: it was seen on the way, or only may be a secret. */
export type Origin = 'given' | 'met';
interface Secret {
  readonly text: string;
  readonly name: string;
  readonly origin: Origin;
}

/** The secrets that a run knows. Reports and plans hide them. A journal has `‹name›` in the place of each, and a resumed run that knows the name again puts the secret back. */
export class Secrets {
  readonly #byName = new Map<string, string>([['', '‹']]);
  /** By their first letters, longest first: a text is read once, however many there are. */
  readonly #byStart = new Map<number, Secret[]>();
  readonly #shortest: number;

  /** `shortest`: texts of fewer characters are in too many others. Four at least. */
  constructor(shortest = 4) {
    this.#shortest = shortest;
  }

  get isEmpty(): boolean {
    return this.#byStart.size === 0;
  }

  /** Every text and number in a value. */
  add(name: string, value: Plain, origin: Origin): void {
    if (value === null || typeof value === 'boolean') return;
    if (Array.isArray(value) || isFields(value)) {
      for (const [key, item] of Object.entries<Plain>(value)) this.add(`${name}.${key}`, item, origin);
      return;
    }
    const text = String(value).trim();
    if (text.length < this.#shortest) return;
    const spellings = {
      '': text,
      ' base64': Buffer.from(String(value)).toString('base64'),
      ' json': JSON.stringify(text).slice(1, -1),
      ' url': encodeURIComponent(text.toWellFormed()),
      ' quoted': text.replaceAll("'", `'"'"'`),
    };
    for (const [how, spelled] of Object.entries(spellings)) if (how === '' || spelled !== text) this.#add(name + how, spelled, origin);
    // Results have their output line by line, too.
    if (text.includes('\n')) this.add(name, text.split('\n'), origin);
  }

  /** What looks like a secret in a value: by its key, by its form, or as base64 of what has a secret in it. */
  addLikely(name: string, value: Plain): void {
    if (typeof value === 'string') {
      const decoded = BASE64.test(value) ? Buffer.from(value, 'base64').toString() : '';
      const isEncoded = CREDENTIAL.test(decoded) || this.mask(decoded) !== decoded;
      if (isEncoded || CREDENTIAL.test(value)) this.add(name, value, 'met');
    } else if (Array.isArray(value) || isFields(value)) {
      const isOfKubernetes = isFields(value) && value['kind'] === 'Secret';
      for (const [key, item] of Object.entries<Plain>(value))
        if (namesSecret(key) || (isOfKubernetes && /data$/i.test(key))) this.add(`${name} ${key}`, item, 'met');
        else this.addLikely(name, item);
    }
  }

  #add(wanted: string, text: string, origin: Origin): void {
    const plain = wanted.replaceAll(/[\u2039\u203a]/g, '');
    let name = plain;
    for (let number = 2; (this.#byName.get(name) ?? text) !== text; number++) name = `${plain} ${number}`;
    this.#byName.set(name, text);
    const start = startAt(text, 0);
    const alike = this.#byStart.get(start) ?? [];
    const known = alike.findIndex(secret => secret.text === text);
    // Of several hosts that meet the same, each finds it under its own name when it is resumed.
    if (known < 0) alike.splice(alike.findLastIndex(secret => secret.text.length >= text.length) + 1, 0, { text, name, origin });
    else if (alike[known]!.origin === 'met') alike[known] = { text, name, origin };
    this.#byStart.set(start, alike);
  }

  /** Without a callback: it is asked for each letter. */
  #secretAt(text: string, at: number, only?: Origin): Secret | undefined {
    const alike = this.#byStart.get(startAt(text, at));
    if (alike) for (const one of alike) if ((only ?? one.origin) === one.origin && text.startsWith(one.text, at)) return one;
    return undefined;
  }

  /** For those who read: stars in the place of each, also where two overlap. */
  readonly hide = (text: string): string => {
    let [shown, from] = ['', 0];
    for (let at = 0; at < text.length; at++) {
      const secret = this.#secretAt(text, at);
      if (secret === undefined) continue;
      if (at >= from) shown += text.slice(from, at) + HIDDEN;
      from = Math.max(from, at + secret.text.length);
    }
    return shown + text.slice(from);
  };

  /** `only`: other secrets stay. */
  mask(text: string, only?: Origin): string {
    if (this.isEmpty) return text.replaceAll('‹', '‹›');
    let [masked, from] = ['', 0];
    for (let at = 0; at < text.length; at++) {
      const secret = this.#secretAt(text, at, only);
      if (!secret && text[at] !== '‹') continue;
      masked += `${text.slice(from, at)}‹${secret?.name ?? ''}›`;
      from = at + (secret?.text.length ?? 1);
      at = from - 1;
    }
    return masked + text.slice(from);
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
      isWhole &&= this.#byName.has(name);
      return this.#byName.get(name) ?? '';
    };
    const show = (leaf: string | number): Plain => {
      if (typeof leaf === 'number') return leaf;
      const text = leaf.replace(NUMBER, '').replaceAll(MARK, secretOf);
      return leaf.startsWith(NUMBER) ? Number(text) : text;
    };
    const unmasked = withLeaves(value, show) as T;
    return isWhole ? unmasked : undefined;
  }
}

/** A small number for the four letters from there on, which is looked up much faster than a text. */
const startAt = (text: string, at: number): number =>
  ((text.charCodeAt(at) << 21) ^ (text.charCodeAt(at + 1) << 14) ^ (text.charCodeAt(at + 2) << 7) ^ text.charCodeAt(at + 3)) & 0x3fffffff;

const withLeaves = (value: Plain, change: (leaf: string | number) => Plain): Plain => {
  if (typeof value === 'string' || typeof value === 'number') return change(value);
  if (Array.isArray(value)) return value.map(item => withLeaves(item, change));
  return isFields(value) ? Object.fromEntries(Object.entries(value).map(([key, item]) => [change(key), withLeaves(item, change)])) : value;
};
