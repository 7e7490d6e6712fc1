import { DateTime, TimeZone } from '../datetime.ts';
import { evaluationError, unsupportedError } from '../errors.ts';
import { repr } from '../repr.ts';
import { COMPOSED, DAYS, MONTHS, plusDays, weekday } from './calendar.ts';

const short = (names: readonly string[]): string => names.map(name => name.slice(0, 3)).join('|');
const [TWELVE, DAY, WEEK] = ['1[0-2]|0?[1-9]', '3[01]|[12]\\d|0?[1-9]| [1-9]', '5[0-3]|[0-4]?\\d'];
const PATTERNS: Readonly<Record<string, string>> = {
  Y: '\\d{4}',
  G: '\\d{4}',
  y: '\\d{2}',
  m: TWELVE,
  b: short(MONTHS),
  B: MONTHS.join('|'),
  d: DAY,
  j: '36[0-6]|3[0-5]\\d|[12]\\d\\d|0[1-9]\\d|00[1-9]|[1-9]\\d|0?[1-9]',
  U: WEEK,
  W: WEEK,
  V: '5[0-3]|0[1-9]|[1-4]\\d|\\d',
  a: short(DAYS),
  A: DAYS.join('|'),
  w: '[0-6]',
  u: '[1-7]',
  H: '2[0-3]|[01]?\\d',
  I: TWELVE,
  p: 'AM|PM',
  M: '[0-5]?\\d',
  S: '6[01]|[0-5]?\\d',
  f: '\\d{1,6}',
  z: '[+-]\\d\\d(?::[0-5]\\d(?::[0-5]\\d)?|[0-5]\\d(?:[0-5]\\d)?)|Z',
  Z: '[A-Za-z]*',
};

/** The pattern for a format, and the code of each of its groups. */
const compile = (format: string): { readonly pattern: RegExp; readonly codes: readonly string[] } => {
  const codes: string[] = [];
  const expanded = format.replace(/%(.)/gs, (code, letter: string) => COMPOSED[letter]?.replace('%e', '%d') ?? code);
  const source = expanded.replace(/%(.?)|\s+|[.*+?^${}()|[\]\\]/gs, (part, letter?: string) => {
    if (letter === undefined) return /\s/.test(part) ? '\\s+' : `\\${part}`;
    if (letter === '%') return letter;
    if (letter === '') throw evaluationError(`stray % in format '${format}'`);
    if (PATTERNS[letter] === undefined) throw evaluationError(`'${letter}' is a bad directive in format '${format}'`);
    if (codes.includes(letter)) throw evaluationError(`redefinition of group name '${letter}' in format '${format}'`);
    codes.push(letter);
    return `(${PATTERNS[letter]})`;
  });
  return { pattern: new RegExp(`^${source}`, 'i'), codes };
};

/** The texts that matched, by code, in the order of the format. */
type Found = ReadonlyMap<string, string>;
const indexIn = (names: readonly string[], text: string): number =>
  names.findIndex(name => name.toLowerCase().startsWith(text.toLowerCase()));
const valueOf = (code: string, text: string, found: Found): number => {
  const number = Number(text);
  if (code === 'y') return number + (number < 69 ? 2000 : 1900);
  if (code === 'b' || code === 'B') return indexIn(MONTHS, text) + 1;
  if (code === 'a' || code === 'A') return indexIn(DAYS, text);
  if (code === 'w' || code === 'u') return (number + 6) % 7;
  if (code === 'I') return (number % 12) + (found.get('p')?.toUpperCase() === 'PM' ? 12 : 0);
  return code === 'f' ? Number(text.padEnd(6, '0')) : number;
};
/** Of several codes for one field, the last counts. */
const field = (found: Found, codes: string): number | undefined => {
  const last = [...found].findLast(([code]) => codes.includes(code));
  return last && valueOf(...last, found);
};

const isoWeekDate = (found: Found): Date => {
  if (field(found, 'UW') !== undefined) throw unsupportedError('%U or %W together with %G or %V');
  const [year, week, day] = [field(found, 'G'), field(found, 'V'), field(found, 'aAwu')];
  if (year === undefined || week === undefined || day === undefined || found.has('j') || field(found, 'Yy') !== undefined)
    throw evaluationError("the ISO directives '%G' and '%V' must be used together, with a weekday directive and without '%Y' or '%j'");
  const fourth = DateTime.of({ year, month: 1, day: 4 }).fields;
  return plusDays(fourth, (week - 1) * 7 + day - weekday(fourth));
};
const dateOf = (found: Found): Date => {
  if (found.has('G') || found.has('V')) return isoWeekDate(found);
  const year = field(found, 'Yy') ?? 1900;
  const first = DateTime.of({ year, month: 1, day: 1 }).fields;
  const [ordinal, week, day] = [field(found, 'j'), field(found, 'UW'), field(found, 'aAwu')];
  if (ordinal !== undefined) return plusDays(first, ordinal - 1);
  if (week === undefined || day === undefined)
    return DateTime.of({ year, month: field(found, 'mbB') ?? 1, day: field(found, 'd') ?? 1 }).fields;
  const shift = [...found.keys()].findLast(code => 'UW'.includes(code)) === 'U' ? 1 : 0;
  const [start, wanted] = [(weekday(first) + shift) % 7, (day + shift) % 7];
  return plusDays(first, week === 0 ? wanted - start : ((7 - start) % 7) + 7 * (week - 1) + wanted);
};

/** `Z`, `+2`, `+0200`, `-05:30` or `+01:00:30`. */
export const parseZone = (text: string, name = ''): TimeZone => {
  const [hours = 0, minutes = 0, seconds = 0] = (text.match(/\d\d?/g) ?? []).map(Number);
  return new TimeZone((text.startsWith('-') ? -1 : 1) * (hours * 60 + minutes + seconds / 60), name === '' ? undefined : () => name);
};

/** Python's datetime.strptime in the C locale. Throws E_TEMPLATE. */
export const strptime = (text: string, format: string): DateTime => {
  const { pattern, codes } = compile(format);
  const match = pattern.exec(text);
  if (!match) throw evaluationError(`time data ${repr(text)} does not match format ${repr(format)}`);
  if (match[0].length < text.length) throw evaluationError(`unconverted data remains: ${text.slice(match[0].length)}`);
  const found: Found = new Map(codes.map((code, at) => [code, match[at + 1] ?? '']));
  const [hour = 0, minute = 0, second = 0, microsecond = 0] = ['HI', 'M', 'S', 'f'].map(letters => field(found, letters));
  const offset = found.get('z');
  const zone = offset === undefined ? undefined : parseZone(offset, found.get('Z'));
  return DateTime.of({ ...new DateTime(dateOf(found)).parts, hour, minute, second, microsecond }, zone);
};

const ISO = /^(\d{4})-(\d\d?)-(\d\d?)(?:(?:[Tt]|[ \t]+)(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d*))?)?[ \t]*(Z|[-+]\d\d?(?::?\d\d)?)?)?$/;
/** The extended ISO 8601 format, as YAML and fromisoformat read it; undefined for any other. */
export const parseIsoTime = (text: string): DateTime | undefined => {
  const match = ISO.exec(text);
  if (!match) return undefined;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = match.slice(1, 7).map(part => Number(part ?? 0));
  const [fraction = '', offset] = match.slice(7);
  const microsecond = Number(fraction.slice(0, 6).padEnd(6, '0'));
  return DateTime.of({ year, month, day, hour, minute, second, microsecond }, offset === undefined ? undefined : parseZone(offset));
};
