import {
  atEnd,
  atLastLineEnd,
  atLineEnd,
  atLineStart,
  atStart,
  type CharacterTest,
  NEWLINE,
  type PositionTest,
  wordBoundary,
} from './characters.ts';
import { literalTest, Scanner } from './scanner.ts';

export interface Repeat {
  readonly kind: 'repeat';
  readonly body: Node;
  readonly min: number;
  readonly max: number;
  readonly lazy: boolean;
}
export type Node =
  | { readonly kind: 'character'; readonly test: CharacterTest; readonly literal?: string }
  | { readonly kind: 'position'; readonly test: PositionTest }
  | { readonly kind: 'sequence' | 'choice'; readonly items: readonly Node[] }
  | { readonly kind: 'group'; readonly index: number; readonly body: Node }
  | { readonly kind: 'atomic'; readonly body: Node }
  | { readonly kind: 'look'; readonly behind: boolean; readonly negated: boolean; readonly body: Node }
  | { readonly kind: 'reference'; readonly index: number; readonly ignoreCase: boolean; readonly ascii: boolean }
  | { readonly kind: 'conditional'; readonly index: number; readonly yes: Node; readonly no: Node }
  | Repeat;

export interface ParsedPattern {
  readonly root: Node;
  readonly groupCount: number;
  readonly names: ReadonlyMap<string, number>;
}

const SHORT_REPEATS: Readonly<Record<string, readonly [number, number]>> = { '*': [0, Infinity], '+': [1, Infinity], '?': [0, 1] };

class Parser {
  readonly #in: Scanner;
  /** The letters of the flags that are on. */
  #flags: string;
  #groupCount = 0;
  readonly #names = new Map<string, number>();
  readonly #closed = new Set<number>();
  /** A condition may name a later group, so it is checked at the end. */
  #highestCondition = 0;
  constructor(source: string, flags: string) {
    this.#in = new Scanner(source);
    this.#flags = flags;
  }

  pattern(): ParsedPattern {
    for (let found; this.#skipComments(), (found = this.#in.take(/\(\?([aiLmsux]+)\)/y));) this.#flags += found[1];
    const root = this.#choice();
    if (this.#in.next !== undefined) this.#in.fail('unbalanced parenthesis');
    if (this.#highestCondition > this.#groupCount) this.#in.fail(`invalid group reference ${this.#highestCondition}`);
    return { root, groupCount: this.#groupCount, names: this.#names };
  }

  #has(flag: string): boolean {
    return this.#flags.includes(flag);
  }
  #skipComments(): void {
    while (this.#in.take(/\(\?#(?:\\[^]|[^\\)])*\)/y) || (this.#has('x') && this.#in.take(/[ \t-\r]+|#(?:\\[^]|[^\n])*/y)));
  }

  #choice(): Node {
    const first = this.#sequence();
    const items = [first];
    while (this.#in.takes('|')) items.push(this.#sequence());
    return items.length === 1 ? first : { kind: 'choice', items };
  }
  #sequence(): Node {
    const items: Node[] = [];
    let isRepeated = false;
    while ((this.#skipComments(), !'|)'.includes(this.#in.next ?? ')'))) {
      const start = this.#in.at;
      const bounds = this.#bounds();
      if (bounds) {
        const body = items.pop();
        if (body === undefined || body.kind === 'position') return this.#in.fail('nothing to repeat', start);
        if (isRepeated) this.#in.fail('multiple repeat', start);
        const repeat: Repeat = { kind: 'repeat', body, min: bounds[0], max: bounds[1], lazy: this.#in.takes('?') };
        items.push(!repeat.lazy && this.#in.takes('+') ? possessive(repeat) : repeat);
      } else items.push(this.#atom());
      isRepeated = bounds !== undefined;
    }
    return { kind: 'sequence', items };
  }
  #bounds(): readonly [number, number] | undefined {
    const found = this.#in.take(/[*+?]|\{(?!\})(\d*)(?:,(\d*))?\}/y);
    if (!found) return undefined;
    const [whole, min = '', max = min] = found;
    const bounds = SHORT_REPEATS[whole] ?? [Number(min), max === '' ? Infinity : Number(max)];
    return bounds[0] > bounds[1] ? this.#in.fail('min repeat greater than max repeat') : bounds;
  }

  #atom(): Node {
    const [ascii, ignoreCase] = [this.#has('a'), this.#has('i')];
    const position = this.#position();
    if (position) return { kind: 'position', test: position };
    if (this.#in.takes('(')) return this.#parenthesis();
    if (this.#in.takes('[')) return { kind: 'character', test: this.#in.set(ascii, ignoreCase) };
    if (this.#in.takes('.')) return { kind: 'character', test: this.#has('s') ? () => true : code => code !== NEWLINE };
    // Three octal digits are a character.
    const reference = this.#in.take(/\\(?![0-7]{3})([1-9]\d?)/y);
    if (reference) return this.#reference(Number(reference[1]));
    const read = this.#in.character(ascii);
    if (typeof read !== 'number') return { kind: 'character', test: read };
    return { kind: 'character', test: literalTest(read, ascii, ignoreCase), ...(!ignoreCase && { literal: String.fromCodePoint(read) }) };
  }
  #position(): PositionTest | undefined {
    const token = this.#in.take(/[$^]|\\[AZbB]/y)?.[0];
    if (token === '^') return this.#has('m') ? atLineStart : atStart;
    if (token === '$') return this.#has('m') ? atLineEnd : atLastLineEnd;
    if (token === '\\A') return atStart;
    if (token === '\\Z') return atEnd;
    return token === undefined ? undefined : wordBoundary(token === '\\b', this.#has('a'));
  }
  #reference(index: number): Node {
    if (index > this.#groupCount) this.#in.fail(`invalid group reference ${index}`);
    if (!this.#closed.has(index)) this.#in.fail('cannot refer to an open group');
    return { kind: 'reference', index, ignoreCase: this.#has('i'), ascii: this.#has('a') };
  }

  #parenthesis(): Node {
    const start = this.#in.at - 1;
    const node = this.#in.takes('?') ? this.#extension(start) : this.#group();
    return this.#in.takes(')') ? node : this.#in.fail('missing ), unterminated subpattern', start);
  }
  #group(name?: string): Node {
    const index = ++this.#groupCount;
    if (name !== undefined) {
      if (this.#names.has(name))
        this.#in.fail(`redefinition of group name '${name}' as group ${index}; was group ${this.#names.get(name)}`);
      this.#names.set(name, index);
    }
    const body = this.#choice();
    this.#closed.add(index);
    return { kind: 'group', index, body };
  }
  #extension(start: number): Node {
    if (this.#in.takes('P<')) {
      const name = this.#name();
      return this.#in.takes('>') ? this.#group(name) : this.#in.fail('bad character in group name');
    }
    if (this.#in.takes('P=')) return this.#reference(this.#namedGroup());
    if (this.#in.takes('>')) return { kind: 'atomic', body: this.#choice() };
    if (this.#in.takes('(')) return this.#conditional();
    const look = this.#in.take(/(<?)([=!])/y);
    if (look) return { kind: 'look', behind: look[1] === '<', negated: look[2] === '!', body: this.#choice() };
    const scoped = this.#in.take(/([aiLmsux]*)(?:-([imsx]+))?:/y);
    if (scoped) return this.#scoped(scoped[1] ?? '', scoped[2] ?? '');
    if (this.#in.take(/[aiLmsux]+\)/y)) this.#in.fail('global flags not at the start of the expression', start);
    return this.#in.fail(`unknown extension ?${this.#in.next ?? ''}`, start + 1);
  }
  #scoped(on: string, off: string): Node {
    if ([...off].some(flag => on.includes(flag))) this.#in.fail('bad inline flags: flag turned on and off');
    const outer = this.#flags;
    const removed = on.includes('u') ? `${off}a` : off;
    this.#flags = [...outer].filter(flag => !removed.includes(flag)).join('') + on;
    const body = this.#choice();
    this.#flags = outer;
    return body;
  }
  #conditional(): Node {
    const index = Number(this.#in.take(/\d+/y)?.[0] ?? this.#namedGroup());
    if (index === 0 || !this.#in.takes(')')) this.#in.fail('bad group number');
    this.#highestCondition = Math.max(this.#highestCondition, index);
    const yes = this.#sequence();
    const no: Node = this.#in.takes('|') ? this.#sequence() : { kind: 'sequence', items: [] };
    return this.#in.next === '|'
      ? this.#in.fail('conditional backref with more than two branches')
      : { kind: 'conditional', index, yes, no };
  }
  #name(): string {
    return this.#in.take(/[A-Za-z_\x80-\uffff][\w\x80-\uffff]*/y)?.[0] ?? this.#in.fail('bad character in group name');
  }
  #namedGroup(): number {
    const name = this.#name();
    return this.#names.get(name) ?? this.#in.fail(`unknown group name '${name}'`);
  }
}

/** Python gives back neither an iteration nor a part of one. */
const possessive = (repeat: Repeat): Node => ({
  kind: 'atomic',
  body: repeat.body.kind === 'character' ? repeat : { ...repeat, body: { kind: 'atomic', body: repeat.body } },
});

/** Parses the syntax of Python's `re`. `flags` has the letters of inline flags. Throws E_TEMPLATE. */
export const parsePattern = (source: string, flags: string): ParsedPattern => new Parser(source, flags).pattern();
