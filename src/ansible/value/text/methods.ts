import { checkLimit } from '../../../model/limits/limits.ts';
import { type BoundArguments as Bound, integerArgument, type Method, namedMethod, textArgument } from '../call.ts';
import { dictOf, getValue } from '../dict.ts';
import { evaluationError, undefinedError } from '../errors.ts';
import { Bytes, isDict, isText, isTruthy, textOf, typeName, unwrapText } from '../kinds.ts';
import { iterate, length } from '../iterate.ts';
import { Tuple, Undefined, type Value } from '../value.ts';
import { decode, encode } from './codecs.ts';
import { capitalize, caseFold, isLower, isTitle, isUpper, swapCase, title } from './letter-case.ts';

/** Python's whitespace, as the members of a class: JavaScript's has U+FEFF, and lacks the separators and U+0085. */
export const SPACES = '\\t-\\r\\x1c- \\x85\\xa0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000';
const ONLY_SPACES = new RegExp(`^[${SPACES}]+$`);
const WORD = new RegExp(`[^${SPACES}]+`, 'g');

const strip = (text: string, chars: Value | undefined, sides: 'both' | 'left' | 'right'): string => {
  const set = chars === undefined || chars === null ? undefined : new Set(textArgument(chars, 'strip arg'));
  const isStripped = (char: string): boolean => (set ? set.has(char) : ONLY_SPACES.test(char));
  const points = [...text];
  let start = 0;
  let end = points.length;
  if (sides !== 'right') while (start < end && isStripped(points[start] ?? '')) start++;
  if (sides !== 'left') while (end > start && isStripped(points[end - 1] ?? '')) end--;
  return points.slice(start, end).join('');
};

const splitWords = (text: string, most: number): string[] => {
  const words = [...text.matchAll(WORD)];
  const rest = words[most];
  return rest ? [...words.slice(0, most).map(([word]) => word), text.slice(rest.index)] : words.map(([word]) => word);
};

const separator = (value: Value | undefined): string | undefined => {
  if (value === undefined || value === null) return undefined;
  const text = textArgument(value, 'separator');
  if (text === '') throw evaluationError('empty separator');
  return text;
};
/** Python's str.split. */
export const split = (text: string, by: Value | undefined, maxsplit: Value | undefined): string[] => {
  const most = integerArgument(maxsplit, -1);
  const at = separator(by);
  if (at === undefined) return splitWords(text, most);
  const parts = text.split(at);
  return most < 0 || parts.length <= most + 1 ? parts : [...parts.slice(0, most), parts.slice(most).join(at)];
};
const reversed = (text: string): string => [...text].reverse().join('');
const splitRight = (text: string, by: Value | undefined, maxsplit: Value | undefined): Value[] =>
  split(reversed(text), reversed(separator(by) ?? '') || null, maxsplit)
    .map(reversed)
    .reverse();

const BREAKS = '\n\r\v\f\u001c\u001d\u001e\u0085\u2028\u2029';
const LINE = new RegExp(`[^${BREAKS}]*(?:\\r\\n|[${BREAKS}])|[^${BREAKS}]+$`, 'g');
const LINE_END = new RegExp(`\\r\\n|[${BREAKS}]`);
/** Python's str.splitlines. */
export const splitLines = (text: string, keepEnds = false): string[] => {
  if (keepEnds) return text.match(LINE) ?? [];
  const lines = text.split(LINE_END);
  if (lines.at(-1) === '') lines.pop();
  return lines;
};

/** What replacing nothing does: the new text before each character and at the end. */
const interleaved = (text: string, fresh: string, count: number): string => {
  const chars = [...text];
  const most = count < 0 ? chars.length + 1 : count;
  return [...chars, ''].map((char, at) => (at < most ? fresh + char : char)).join('');
};
/** Python's str.replace: at most `count` times when it is not negative. */
export const replace = (text: string, old: string, fresh: string, count = -1): string => {
  if (count < 0 && old !== '') return text.split(old).join(fresh);
  if (old === '') return interleaved(text, fresh, count);
  let [done, rest] = ['', text];
  for (let left = count; left > 0; left--) {
    const at = rest.indexOf(old);
    if (at < 0) break;
    done += rest.slice(0, at) + fresh;
    rest = rest.slice(at + old.length);
  }
  return done + rest;
};

const join = (glue: string, values: Value | undefined): string =>
  iterate(values ?? null)
    .map((item, at) => {
      if (item instanceof Undefined) throw undefinedError(item);
      if (!isText(item)) throw evaluationError(`sequence item ${at}: expected str instance, ${typeName(item)} found`);
      return textOf(item);
    })
    .join(glue);

/** The part of the text between Python's `start` and `end`, and its offset in code points; undefined if they cross. */
const within = (text: string, start: Value | undefined, end: Value | undefined): readonly [part: string, offset: number] | undefined => {
  if (start === undefined && end === undefined) return [text, 0];
  const points = [...text];
  const [from = 0, to = 0] = [integerArgument(start, 0), integerArgument(end, points.length)].map(at =>
    at < 0 ? Math.max(at + points.length, 0) : at,
  );
  return from > Math.min(to, points.length) ? undefined : [points.slice(from, to).join(''), from];
};
/** Where `needle` is, in code points; -1 when it is nowhere. */
const find = (text: string, [needle, start, end]: Bound, last = false): number => {
  const wanted = textArgument(needle, 'find arg');
  const [part, offset = 0] = within(text, start, end) ?? [];
  const at = (last ? part?.lastIndexOf(wanted) : part?.indexOf(wanted)) ?? -1;
  return at < 0 ? -1 : offset + length(part?.slice(0, at) ?? '');
};
const occurrences = (text: string, [needle, start, end]: Bound): number => {
  const wanted = textArgument(needle, 'sub');
  const [part] = within(text, start, end) ?? [];
  if (part === undefined) return 0;
  return wanted === '' ? length(part) + 1 : part.split(wanted).length - 1;
};
const found = (at: number): number => {
  if (at < 0) throw evaluationError('substring not found');
  return at;
};

const affix = (text: string, [wanted, start, end]: Bound, check: (text: string, affix: string) => boolean): boolean => {
  const [part] = within(text, start, end) ?? [];
  const options = wanted instanceof Tuple ? wanted : [wanted];
  return options.some(option => {
    const wantedText = textArgument(option, 'startswith first arg');
    return part !== undefined && check(part, wantedText);
  });
};

const pad = (text: string, [width, fill]: Bound, align: 'left' | 'right' | 'center'): string => {
  const size = [...text].length;
  const total = integerArgument(width, 0);
  const missing = Math.max(0, total - size);
  const char = fill === undefined ? ' ' : textArgument(fill, 'The fill character');
  if (length(char) !== 1) throw evaluationError('The fill character must be exactly one character long');
  checkLimit('E_TEMPLATE', 'textLength', 'the padded string', total);
  const left = align === 'left' ? missing : align === 'right' ? 0 : Math.floor(missing / 2) + (missing & total & 1);
  return char.repeat(left) + text + char.repeat(missing - left);
};
/** str.center's own rounding. */
export const center = (text: string, width: number): string => pad(text, [width], 'center');

const partition = (text: string, by: Value | undefined, last: boolean): Tuple => {
  const at = separator(textArgument(by, 'separator')) ?? '';
  const index = last ? text.lastIndexOf(at) : text.indexOf(at);
  if (index < 0) return Tuple.fromItems(last ? ['', '', text] : [text, '', '']);
  return Tuple.fromItems([text.slice(0, index), at, text.slice(index + at.length)]);
};

const expandTabs = (text: string, size: number): string => {
  let column = 0;
  return text.replace(/[\t\n\r]|[^\t\n\r]+/g, part => {
    if (part !== '\t') {
      column = part === '\n' || part === '\r' ? 0 : column + [...part].length;
      return part;
    }
    const width = size > 0 ? size - (column % size) : 0;
    column += width;
    return ' '.repeat(width);
  });
};
const zeroFill = (text: string, width: number): string => {
  const sign = /^[+-]/.exec(text)?.[0] ?? '';
  return sign + '0'.repeat(Math.max(0, width - [...text].length)) + text.slice(sign.length);
};

const codeOf = (char: string): number => char.codePointAt(0) ?? 0;
const makeTable = ([from = null, to, removed = '']: Bound): Value => {
  if (to === undefined) {
    if (!isDict(from)) throw evaluationError('if you give only one argument to maketrans it must be a dict');
    if ([...from.keys()].some(key => isText(key) && length(key) !== 1))
      throw evaluationError('string keys in translate table must be of length 1');
    return dictOf([...from].map(([key, value]) => [isText(key) ? codeOf(textOf(key)) : key, value]));
  }
  const [keys = [], values = [], dropped = []] = [from, to, removed].map(text =>
    [...textArgument(text, 'maketrans() argument')].map(codeOf),
  );
  if (keys.length !== values.length) throw evaluationError('the first two maketrans arguments must have equal length');
  return dictOf([...keys.map((key, at) => [key, values[at] ?? null] as const), ...dropped.map(key => [key, null] as const)]);
};
const translate = (text: string, [table = null]: Bound): string =>
  text.replace(/./gsu, char => {
    const mapped = isDict(table) ? getValue(table, codeOf(char)) : iterate(table)[codeOf(char)];
    if (mapped === undefined) return char;
    return typeof mapped === 'number' ? String.fromCodePoint(mapped) : textArgument(mapped ?? '', 'a character mapping');
  });

/** Superscripts, circled digits and the like, for which JavaScript has no property. */
const OTHER_DIGITS =
  '\u00b2\u00b3\u00b9\u2070\u2074-\u2079\u2080-\u2089\u2460-\u2468\u2474-\u247c' +
  '\u2488-\u2490\u24ea\u24f5-\u24fd\u24ff\u2776-\u277e\u2780-\u2788\u278a-\u2792\u1369-\u1371';

const of = namedMethod<string>;
const is = (name: string, pattern: RegExp): [string, Method<string>] => of(name, [], text => pattern.test(text));

/** The methods of str, but `format`: it reaches into its arguments. */
export const textMethods: ReadonlyMap<string, Method<string>> = new Map([
  of('split', ['sep', 'maxsplit'], (text, [by, most]) => split(text, by, most)),
  of('rsplit', ['sep', 'maxsplit'], (text, [by, most]) => splitRight(text, by, most)),
  of('splitlines', ['keepends'], (text, [keep]) => splitLines(text, isTruthy(keep ?? false))),
  of('strip', ['chars'], (text, [chars]) => strip(text, chars, 'both')),
  of('lstrip', ['chars'], (text, [chars]) => strip(text, chars, 'left')),
  of('rstrip', ['chars'], (text, [chars]) => strip(text, chars, 'right')),
  of('upper', [], text => text.toUpperCase()),
  of('lower', [], text => text.toLowerCase()),
  of('casefold', [], caseFold),
  of('title', [], title),
  of('capitalize', [], capitalize),
  of('swapcase', [], swapCase),
  of('startswith', ['prefix', 'start', 'end'], (text, bound) => affix(text, bound, (whole, part) => whole.startsWith(part)), 1),
  of('endswith', ['suffix', 'start', 'end'], (text, bound) => affix(text, bound, (whole, part) => whole.endsWith(part)), 1),
  of(
    'removeprefix',
    ['prefix'],
    (text, [part]) => (text.startsWith(textArgument(part, 'prefix')) ? text.slice(textArgument(part, 'prefix').length) : text),
    1,
  ),
  of(
    'removesuffix',
    ['suffix'],
    (text, [part]) => {
      const end = textArgument(part, 'suffix');
      return end !== '' && text.endsWith(end) ? text.slice(0, -end.length) : text;
    },
    1,
  ),
  of(
    'replace',
    ['old', 'new', 'count'],
    (text, [old, fresh, count]) => replace(text, textArgument(old, 'old'), textArgument(fresh, 'new'), integerArgument(count, -1)),
    2,
  ),
  of('join', ['iterable'], (glue, [values]) => join(glue, values), 1),
  of('find', ['sub', 'start', 'end'], (text, bound) => find(text, bound), 1),
  of('rfind', ['sub', 'start', 'end'], (text, bound) => find(text, bound, true), 1),
  of('index', ['sub', 'start', 'end'], (text, bound) => found(find(text, bound)), 1),
  of('rindex', ['sub', 'start', 'end'], (text, bound) => found(find(text, bound, true)), 1),
  of('count', ['sub', 'start', 'end'], occurrences, 1),
  of('partition', ['sep'], (text, [by]) => partition(text, by, false), 1),
  of('rpartition', ['sep'], (text, [by]) => partition(text, by, true), 1),
  of('ljust', ['width', 'fillchar'], (text, bound) => pad(text, bound, 'right'), 1),
  of('rjust', ['width', 'fillchar'], (text, bound) => pad(text, bound, 'left'), 1),
  of('center', ['width', 'fillchar'], (text, bound) => pad(text, bound, 'center'), 1),
  of('zfill', ['width'], (text, [width]) => zeroFill(text, integerArgument(width, 0)), 1),
  of('expandtabs', ['tabsize'], (text, [size]) => expandTabs(text, integerArgument(size, 8))),
  of('maketrans', ['x', 'y', 'z'], (_, bound) => makeTable(bound), 1),
  of('translate', ['table'], translate, 1),
  of(
    'encode',
    ['encoding', 'errors'],
    (text, [encoding = 'utf-8', errors = 'strict']) =>
      new Bytes(encode(text, textArgument(encoding, 'encoding'), textArgument(errors, 'errors'))),
  ),
  // Only Python 2 has it. Playbooks of that time call it on text that is already decoded.
  of('decode', ['encoding', 'errors'], (text, [encoding = 'utf-8']) =>
    textArgument(encoding, 'encoding').endsWith('escape') ? decode(Buffer.from(text), 'unicode_escape') : text,
  ),
  is('isdigit', new RegExp(`^[\\p{Nd}${OTHER_DIGITS}]+$`, 'u')),
  is('isdecimal', /^\p{Nd}+$/u),
  is('isnumeric', /^[\p{N}\u96f6\u4e00\u4e8c\u4e09\u56db\u4e94\u516d\u4e03\u516b\u4e5d\u5341\u767e\u5343\u4e07\u842c\u5104\u5146]+$/u),
  is('isalpha', /^\p{L}+$/u),
  is('isalnum', /^[\p{L}\p{N}]+$/u),
  is('isspace', ONLY_SPACES),
  is('isidentifier', /^[\p{XID_Start}_]\p{XID_Continue}*$/u),
  is('isprintable', /^(?: |[^\p{C}\p{Z}])*$/u),
  is('isascii', /^\p{ASCII}*$/u),
  of('isupper', [], isUpper),
  of('islower', [], isLower),
  of('istitle', [], isTitle),
  ['__len__', text => [...text].length],
  [
    '__contains__',
    (text, [part]) => text.includes(textArgument(unwrapText(part ?? null), "'in <string>' requires string as left operand")),
  ],
]);
