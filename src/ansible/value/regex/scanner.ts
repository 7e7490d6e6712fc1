import { evaluationError } from '../errors.ts';
import { characterClass, type CharacterTest, foldCase, ignoringCase, sizeOf } from './characters.ts';

const CONTROLS: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13 };

/** Reads the characters, escapes and sets of a pattern. */
export class Scanner {
  readonly #source: string;
  at = 0;
  constructor(source: string) {
    this.#source = source;
  }

  get next(): string | undefined {
    return this.#source[this.at];
  }
  fail(message: string, at = this.at): never {
    throw evaluationError(`${message} at position ${at} in the pattern ${JSON.stringify(this.#source)}`);
  }
  /** `pattern` must be sticky. */
  take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.#source) ?? undefined;
    this.at += found?.[0].length ?? 0;
    return found;
  }
  takes(text: string): boolean {
    if (!this.#source.startsWith(text, this.at)) return false;
    this.at += text.length;
    return true;
  }

  /** A literal or escaped character, or a class such as `\d`. */
  character(ascii: boolean): number | CharacterTest {
    const start = this.at;
    if (!this.takes('\\')) return this.#codePoint();
    const [, hex, octal] = this.take(/(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})|([0-7]{1,3})/y) ?? [];
    if (hex !== undefined) {
      const code = Number.parseInt(hex.slice(1), 16);
      return code > 0x10ffff ? this.fail(`bad escape \\${hex}`, start) : code;
    }
    if (octal !== undefined) {
      const code = Number.parseInt(octal, 8);
      return code > 0xff ? this.fail(`octal escape value \\${octal} outside of range 0-0o377`, start) : code;
    }
    const letter = this.next ?? this.fail('bad escape (end of pattern)', start);
    if (letter === 'N') this.fail('kplay does not support \\N{name}', start);
    const code = this.#codePoint();
    if (!/[A-Za-z\d]/.test(letter)) return code;
    return CONTROLS[letter] ?? characterClass(letter, ascii) ?? this.fail(`bad escape \\${letter}`, start);
  }

  /** What follows `[`. */
  set(ascii: boolean, ignoreCase: boolean): CharacterTest {
    const start = this.at - 1;
    const negated = this.takes('^');
    const member = (): number | CharacterTest =>
      this.next === undefined ? this.fail('unterminated character set', start) : this.character(ascii);
    const tests: CharacterTest[] = [];
    // A bracket that comes first is a member, as is a hyphen that comes last.
    while (tests.length === 0 || !this.takes(']')) {
      const from = this.at;
      const low = member();
      if (!this.take(/-(?!\])/y)) {
        tests.push(typeof low === 'number' ? literalTest(low, ascii, ignoreCase) : low);
        continue;
      }
      const high = member();
      if (typeof low !== 'number' || typeof high !== 'number' || low > high)
        return this.fail(`bad character range ${this.#source.slice(from, this.at)}`, from);
      const isInRange: CharacterTest = code => code >= low && code <= high;
      tests.push(ignoreCase ? ignoringCase(isInRange, ascii) : isInRange);
    }
    return code => tests.some(test => test(code)) !== negated;
  }

  #codePoint(): number {
    const code = this.#source.codePointAt(this.at) ?? 0;
    this.at += sizeOf(code);
    return code;
  }
}

export const literalTest = (wanted: number, ascii: boolean, ignoreCase: boolean): CharacterTest => {
  if (!ignoreCase) return code => code === wanted;
  const folded = foldCase(wanted, ascii);
  return code => foldCase(code, ascii) === folded;
};
