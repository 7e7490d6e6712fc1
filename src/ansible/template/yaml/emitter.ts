import { requireDefined, evaluationError } from '../../value/errors.ts';
import { Bytes, isMapping, typeName } from '../../value/kinds.ts';
import type { Value } from '../../value/value.ts';
import { VaultedText } from '../../value/vaulted.ts';
import { type Anchors, anchorsIn, orderedPairs, type Scalar, scalarOf } from './represent.ts';
import { analyze, chooseStyle, doubleQuotedChar, isBreak, readableBlock, type ScalarStyle } from './scalar.ts';

export interface YamlLayout {
  readonly indent: number;
  /** Columns after which a text is folded. */
  readonly width: number;
  readonly sortKeys: boolean;
  /** Collections in one line: all, none, or those that hold nothing but scalars. */
  readonly flow: 'all' | 'none' | 'leaves';
  readonly explicitStart: boolean;
  readonly explicitEnd: boolean;
  /** Texts of several lines are literal blocks; `readable` ones lose what would keep them from it. */
  readonly blocks?: 'exact' | 'readable';
  /** The style of every scalar, where YAML allows it. */
  readonly style?: ScalarStyle | undefined;
  readonly lineBreak?: string;
  /** What is held in several places is written once and referred to there. */
  readonly references?: boolean;
}

/** Where a node stands: it decides on folding, on plain style and on the indent of a sequence. */
interface Place {
  readonly inMapping: boolean;
  readonly simpleKey: boolean;
}

const MAX_SIMPLE_KEY = 128;

const isSimpleKey = (key: Value): boolean => {
  const scalar = scalarOf(key);
  if (!scalar) return Array.isArray(key) && key.length === 0;
  return Buffer.byteLength(scalar.text) <= MAX_SIMPLE_KEY && !analyze(scalar.text).multiline;
};

/** Writes one document as libyaml's emitter does for PyYAML's safe dumper. */
class Emitter {
  readonly #layout: YamlLayout;
  readonly #stepWidth: number;
  readonly #width: number;
  #out = '';
  #column = 0;
  #indent = -1;
  #flowLevel = 0;
  /** The last thing written was white space. */
  #whitespace = true;
  /** Nothing but indentation and indicators on this line so far. */
  #indention = true;
  readonly #anchors: Anchors;

  constructor(layout: YamlLayout, anchors: Anchors) {
    this.#layout = layout;
    this.#anchors = anchors;
    this.#stepWidth = layout.indent > 1 && layout.indent < 10 ? layout.indent : 2;
    this.#width = layout.width < 0 ? Infinity : layout.width > this.#stepWidth * 2 ? layout.width : 80;
  }

  document(value: Value): string {
    if (this.#layout.explicitStart) this.#indicator('---', { space: true });
    this.#node(value, { inMapping: false, simpleKey: false });
    this.#newLine();
    if (this.#layout.explicitEnd) {
      this.#indicator('...', { space: true });
      this.#newLine();
    }
    return this.#out;
  }

  #put(text: string): void {
    this.#out += text;
    this.#column += [...text].length;
  }
  #break(): void {
    this.#out += this.#layout.lineBreak ?? '\n';
    this.#column = 0;
  }
  #newLine(): void {
    const indent = Math.max(this.#indent, 0);
    if (!this.#indention || this.#column > indent || (this.#column === indent && !this.#whitespace)) this.#break();
    if (this.#column < indent) this.#put(' '.repeat(indent - this.#column));
    this.#whitespace = true;
    this.#indention = true;
  }
  #indicator(text: string, { space = false, whitespace = false, indention = false } = {}): void {
    if (space && !this.#whitespace) this.#put(' ');
    this.#put(text);
    this.#whitespace = whitespace;
    this.#indention &&= indention;
  }
  #indented(flow: boolean, indentless: boolean, body: () => void): void {
    const before = this.#indent;
    if (before < 0) this.#indent = flow ? this.#stepWidth : 0;
    else if (!indentless) this.#indent += this.#stepWidth;
    body();
    this.#indent = before;
  }

  #node(input: Value, place: Place): void {
    const value = requireDefined(input);
    const anchor = this.#anchors.get(value);
    if (anchor) {
      this.#indicator((anchor.written ? '*' : '&') + anchor.name, { space: true });
      if (anchor.written) return;
      anchor.written = true;
    }
    if (value instanceof VaultedText) return this.#tagged('!vault', value.ciphertext);
    if (value instanceof Bytes) return this.#tagged('!!binary', value.bytes.toString('base64').replace(/.{1,76}/g, '$&\n'));
    const scalar = scalarOf(value);
    if (scalar) return this.#scalar(scalar, place);
    if (Array.isArray(value)) return this.#sequence(value, place);
    if (!isMapping(value)) throw evaluationError(`to_yaml - cannot represent an object of type ${typeName(value)}`);
    this.#mapping(orderedPairs(value, this.#layout.sortKeys));
  }
  #inFlow(children: readonly Value[]): boolean {
    if (this.#flowLevel > 0 || children.length === 0 || this.#layout.flow === 'all') return true;
    if (this.#layout.flow === 'none' || this.#layout.style !== undefined) return false;
    return children.every(child => !(child instanceof VaultedText || child instanceof Bytes) && scalarOf(child) !== undefined);
  }

  #sequence(items: readonly Value[], { inMapping }: Place): void {
    if (this.#inFlow(items)) return this.#flow('[', ']', items, item => this.#node(item, { inMapping: false, simpleKey: false }));
    this.#indented(false, inMapping && !this.#indention, () => {
      for (const item of items) {
        this.#newLine();
        this.#indicator('-', { space: true, indention: true });
        this.#node(item, { inMapping: false, simpleKey: false });
      }
    });
  }
  #mapping(pairs: readonly (readonly [Value, Value])[]): void {
    if (this.#inFlow(pairs.flat())) return this.#flow('{', '}', pairs, pair => this.#pair(pair, false));
    this.#indented(false, false, () => {
      for (const pair of pairs) {
        this.#newLine();
        this.#pair(pair, true);
      }
    });
  }
  #flow<T>(open: string, close: string, items: readonly T[], write: (item: T) => void): void {
    this.#indicator(open, { space: true, whitespace: true });
    this.#indented(true, false, () => {
      this.#flowLevel++;
      for (const [at, item] of items.entries()) {
        if (at > 0) this.#indicator(',');
        if (this.#column > this.#width) this.#newLine();
        write(item);
      }
      this.#flowLevel--;
    });
    this.#indicator(close);
  }
  #pair([key, value]: readonly [Value, Value], block: boolean): void {
    const [simple, below] = [
      { inMapping: true, simpleKey: true },
      { inMapping: true, simpleKey: false },
    ];
    if (isSimpleKey(key)) {
      this.#node(key, simple);
      this.#indicator(':');
    } else {
      this.#indicator('?', { space: true, indention: block });
      this.#node(key, below);
      if (block || this.#column > this.#width) this.#newLine();
      this.#indicator(':', { space: true, indention: block });
    }
    this.#node(value, below);
  }

  #scalar({ text: whole, isString }: Scalar, { simpleKey }: Place): void {
    const { blocks } = this.#layout;
    const isBlock = blocks !== undefined && isString && /[\n\x85\u2028\u2029]/.test(whole) && this.#flowLevel === 0 && !simpleKey;
    const text = isBlock && blocks === 'readable' ? readableBlock(whole) : whole;
    const wanted = this.#layout.style ?? (isBlock ? 'literal' : 'plain');
    // Of the other types, only a time has a character that is not plain everywhere.
    const isPlain = !isString && wanted === 'plain' && !(this.#flowLevel > 0 && text.includes(':'));
    const style = isPlain ? wanted : chooseStyle(text, wanted, { flow: this.#flowLevel > 0, simpleKey });
    if (!isString && style !== 'plain') this.#indicator('!', { space: true });
    this.#indented(true, false, () => {
      if (style === 'plain') this.#plain(text, !simpleKey);
      else if (style === 'single') this.#single(text, !simpleKey);
      else if (style === 'literal') this.#literal(text);
      else this.#double(text, !simpleKey);
    });
  }

  /** True when the blank was folded into a new line. */
  #folds(chars: readonly string[], at: number, allowed: boolean, afterSpace: boolean): boolean {
    return allowed && !afterSpace && this.#column > this.#width && at > 0 && at < chars.length - 1;
  }
  #plain(text: string, folding: boolean): void {
    if (!this.#whitespace && (text !== '' || this.#flowLevel > 0)) this.#put(' ');
    this.#text(text, folding, char => char);
    this.#whitespace = false;
    this.#indention = false;
  }
  #single(text: string, folding: boolean): void {
    this.#indicator("'", { space: true });
    this.#text(text, folding, char => (char === "'" ? "''" : char));
    this.#indicator("'");
  }
  /** Words, folded at single blanks; every newline is doubled, as one alone would read as a blank. */
  #text(text: string, folding: boolean, shown: (char: string) => string): void {
    const chars = [...text];
    let [spaces, breaks] = [false, false];
    for (const [at, char] of chars.entries()) {
      if (char === ' ') {
        if (this.#folds(chars, at, folding, spaces) && chars[at + 1] !== ' ') this.#newLine();
        else this.#put(char);
        spaces = true;
      } else if (isBreak(char)) {
        if (!breaks && char === '\n') this.#break();
        this.#break();
        this.#indention = true;
        breaks = true;
      } else {
        if (breaks) this.#newLine();
        this.#put(shown(char));
        this.#indention = false;
        [spaces, breaks] = [false, false];
      }
    }
    if (breaks) this.#newLine();
  }
  /** A literal block, where one may stand. */
  #tagged(tag: string, text: string): void {
    this.#indicator(tag, { space: true });
    this.#indented(true, false, () => (this.#flowLevel > 0 || text === '' ? this.#double(text, true) : this.#literal(text)));
  }
  /** Its head says how deep it stands, where it begins with white space, and which of its last line breaks count. */
  #literal(text: string): void {
    const chomping = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
    this.#indicator(`|${/^[ \n]/.test(text) ? this.#stepWidth : ''}${chomping}`, { space: true });
    for (const line of text.replace(/\n$/, '').split('\n')) {
      if (line === '') {
        this.#break();
        continue;
      }
      this.#indention = false;
      this.#newLine();
      this.#put(line);
      this.#indention = false;
    }
    this.#whitespace = false;
  }
  #double(text: string, folding: boolean): void {
    this.#indicator('"', { space: true });
    const chars = [...text];
    let spaces = false;
    for (const [at, char] of chars.entries()) {
      if (char !== ' ') {
        this.#put(doubleQuotedChar(char));
        spaces = false;
        continue;
      }
      if (this.#folds(chars, at, folding, spaces)) {
        this.#newLine();
        if (chars[at + 1] === ' ') this.#put('\\');
      } else this.#put(char);
      spaces = true;
    }
    this.#indicator('"');
  }
}

/** yaml.dump with Ansible's dumper: the layout of to_yaml and to_nice_yaml. */
export const toYaml = (value: Value, layout: YamlLayout): string =>
  new Emitter(layout, layout.references ? anchorsIn(value, layout.sortKeys) : new Map()).document(value);
