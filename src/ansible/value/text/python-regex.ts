import { evaluationError } from '../errors.ts';
import { atLineStart, atStart, type CharacterTest, sizeOf } from '../regex/characters.ts';
import { compilePattern, type Program } from '../regex/compile.ts';
import { Machine, MATCHED } from '../regex/machine.ts';
import { type Node, type ParsedPattern, parsePattern } from '../regex/parse.ts';

interface RegexFlags {
  readonly ignoreCase?: boolean;
  readonly multiline?: boolean;
  readonly dotAll?: boolean;
  /** Classes and case cover ASCII only, as in patterns for bytes (given as latin-1 text). */
  readonly ascii?: boolean;
}

type NamedGroups = Readonly<Record<string, string | undefined>>;
/** The whole match, then its groups. Positions count UTF-16 units. */
export interface Match extends ReadonlyArray<string | undefined> {
  readonly 0: string;
  readonly index: number;
  readonly groups: NamedGroups;
  /** Where each group starts; -1 if it took no part. */
  readonly starts: readonly number[];
}

/** Tests of which the first character of a match passes one; undefined if that is not certain. */
const firstCharacters = (node: Node | undefined): readonly CharacterTest[] | undefined => {
  if (node?.kind === 'character') return [node.test];
  if (node?.kind === 'sequence') return firstCharacters(node.items.find(item => item.kind !== 'position'));
  if (node?.kind === 'group' || node?.kind === 'atomic' || (node?.kind === 'repeat' && node.min > 0)) return firstCharacters(node.body);
  const options = node?.kind === 'choice' ? node.items.map(firstCharacters) : [undefined];
  return options.every(tests => tests !== undefined) ? options.flat() : undefined;
};

/** Returns the first position from `at` on at which a match could start, or -1. */
type Skip = (text: string, at: number) => number;
const skipFor = (root: Node): Skip => {
  const items = root.kind === 'sequence' ? root.items : [];
  const anchor = items[0]?.kind === 'position' ? items[0].test : undefined;
  if (anchor === atStart) return (_, at) => (at === 0 ? 0 : -1);
  if (anchor === atLineStart) return (text, at) => (at === 0 ? 0 : text.indexOf('\n', at - 1) + 1 || -1);
  let prefix = '';
  for (const item of items) {
    if (item.kind !== 'character' || !item.literal?.isWellFormed()) break;
    prefix += item.literal;
  }
  if (prefix !== '') return (text, at) => text.indexOf(prefix, at);
  const tests = firstCharacters(root);
  if (!tests) return (_, at) => at;
  // Only ASCII is skipped. Its table is filled as the characters occur.
  const canStart: (boolean | undefined)[] = Array.from({ length: 128 });
  return (text, from) => {
    let at = from;
    for (let code; (code = text.charCodeAt(at)) < 128 && !(canStart[code] ??= tests.some(test => test(text.charCodeAt(at))));) at++;
    return at;
  };
};

/**
 * A compiled pattern of Python's `re`. It is not translated to a RegExp, which lacks conditionals and atomic groups, and gives other results
 * for groups in repeats, references to unmatched groups and empty matches.
 */
export class PythonRegex {
  readonly #pattern: ParsedPattern;
  readonly #program: Program;
  readonly #skip: Skip;
  constructor(pattern: ParsedPattern) {
    this.#pattern = pattern;
    this.#program = compilePattern(pattern, ({ at, minEnd }) => (at >= minEnd ? MATCHED : undefined));
    this.#skip = skipFor(pattern.root);
  }

  /** re.search */
  exec(text: string): Match | undefined {
    const machine = this.#machine(text);
    return this.#search(machine, 0) ? this.#matchOf(machine) : undefined;
  }
  test(text: string): boolean {
    return this.#search(this.#machine(text), 0);
  }
  /** re.match */
  matchesStart(text: string): boolean {
    return this.#machine(text).run(this.#program.first, 0);
  }
  /** re.fullmatch */
  matchesWhole(text: string): boolean {
    const machine = this.#machine(text);
    machine.minEnd = text.length;
    return machine.run(this.#program.first, 0);
  }
  /** re.finditer: an empty match may be followed by a longer one at the same position. */
  *matchAll(text: string): Generator<Match> {
    const machine = this.#machine(text);
    while (this.#search(machine, machine.at)) {
      const match = this.#matchOf(machine);
      yield match;
      machine.restore();
      machine.minEnd = machine.at + (match[0] === '' ? 1 : 0);
    }
  }
  /** re.subn: replaces the first `most` matches, or all if it is 0. */
  replace(text: string, replacement: string, most = 0): { readonly text: string; readonly count: number } {
    this.checkReplacement(replacement);
    let [done, end, count] = ['', 0, 0];
    for (const match of most < 0 ? [] : this.matchAll(text)) {
      done += text.slice(end, match.index) + expandReplacement(replacement, match);
      end = match.index + match[0].length;
      if (++count === most) break;
    }
    return { text: done + text.slice(end), count };
  }
  /** Python rejects a bad replacement even if nothing matches. */
  checkReplacement(replacement: string): void {
    expandReplacement(replacement, this.#matchOf(this.#machine('')));
  }
  groupIndex(name: string): number | undefined {
    return this.#pattern.names.get(name);
  }

  #machine(text: string): Machine {
    return new Machine(text, this.#program.registerCount);
  }
  #search(machine: Machine, from: number): boolean {
    const { text } = machine;
    for (let at = from; at <= text.length && (at = this.#skip(text, at)) >= 0; at += sizeOf(text.codePointAt(at) ?? 0))
      if (machine.run(this.#program.first, at)) return true;
    return false;
  }
  #matchOf(machine: Machine): Match {
    const captures = Array.from({ length: this.#pattern.groupCount + 1 }, (_, index) => machine.group(index));
    return Object.assign(captures, {
      0: captures[0] ?? '',
      index: machine.get(0),
      groups: Object.fromEntries([...this.#pattern.names].map(([name, index]) => [name, captures[index]])),
      starts: captures.map((_, index) => machine.get(2 * index)),
    });
  }
}

/** Throws E_TEMPLATE for a pattern that does not compile. */
export const pythonRegex = (pattern: string, { ignoreCase, multiline, dotAll, ascii }: RegexFlags = {}): PythonRegex =>
  new PythonRegex(parsePattern(pattern, `${ignoreCase ? 'i' : ''}${multiline ? 'm' : ''}${dotAll ? 's' : ''}${ascii ? 'a' : ''}`));

const REPLACEMENT = /\\(?:g<([^>]+)>|(0[0-7]{0,2}|[0-7]{3})|([1-9]\d?)|([^]))|\\$/g;
const SIMPLE: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07', b: '\b', '\\': '\\' };

/** Python's replacement text (`\1`, `\g<name>`, `\n`) for one match. */
export const expandReplacement = (replacement: string, match: Match): string => {
  const group = (name: string): string => {
    if (/^\d+$/.test(name)) {
      if (Number(name) >= match.length) throw evaluationError(`invalid group reference ${name}`);
      return match[Number(name)] ?? '';
    }
    if (!Object.hasOwn(match.groups, name)) throw evaluationError(`unknown group name '${name}'`);
    return match.groups[name] ?? '';
  };
  return replacement.replace(REPLACEMENT, (whole, name?: string, octal?: string, digits?: string, char?: string) => {
    const reference = name ?? digits;
    if (reference !== undefined) return group(reference);
    if (octal !== undefined) {
      const code = Number.parseInt(octal, 8);
      if (code > 0xff) throw evaluationError(`octal escape value ${whole} outside of range 0-0o377`);
      return String.fromCharCode(code);
    }
    const simple = SIMPLE[char ?? ''];
    if (simple !== undefined) return simple;
    if (char === undefined || /[A-Za-z]/.test(char)) throw evaluationError(`bad escape ${whole}`);
    return whole;
  });
};
