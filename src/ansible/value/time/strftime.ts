import { checkLimit } from '../../../model/limits/limits.ts';
import { DateTime, type Moment, offsetText, pad, TimeZone } from '../datetime.ts';
import { unsupportedError } from '../errors.ts';
import { COMPOSED, dayOfYear, DAYS, isoWeek, MONTHS, weekday } from './calendar.ts';
import { localZone } from './local-zone.ts';

const hour12 = (of: Date): number => of.getUTCHours() % 12 || 12;
/** Each number with its default width and padding flag. */
const NUMBERS: Readonly<Record<string, readonly [value: (of: Date) => number, width: number, padding?: '_']>> = {
  Y: [of => of.getUTCFullYear(), 1],
  y: [of => of.getUTCFullYear() % 100, 2],
  C: [of => Math.floor(of.getUTCFullYear() / 100), 1],
  m: [of => of.getUTCMonth() + 1, 2],
  d: [of => of.getUTCDate(), 2],
  e: [of => of.getUTCDate(), 2, '_'],
  j: [dayOfYear, 3],
  H: [of => of.getUTCHours(), 2],
  k: [of => of.getUTCHours(), 2, '_'],
  I: [hour12, 2],
  l: [hour12, 2, '_'],
  M: [of => of.getUTCMinutes(), 2],
  S: [of => of.getUTCSeconds(), 2],
  w: [of => of.getUTCDay(), 1],
  u: [of => weekday(of) + 1, 1],
  U: [of => Math.floor((dayOfYear(of) + 6 - of.getUTCDay()) / 7), 2],
  W: [of => Math.floor((dayOfYear(of) + 6 - weekday(of)) / 7), 2],
  V: [of => isoWeek(of).week, 2],
  G: [of => isoWeek(of).year, 1],
  g: [of => isoWeek(of).year % 100, 2],
  // The C library reads the fields as local time, whatever their zone is.
  s: [of => Math.floor(new DateTime(of).epoch()), 1, '_'],
};
const WORDS: Readonly<Record<string, (time: Moment) => string | undefined>> = {
  a: ({ fields }) => DAYS[weekday(fields)]?.slice(0, 3),
  A: ({ fields }) => DAYS[weekday(fields)],
  b: ({ fields }) => MONTHS[fields.getUTCMonth()]?.slice(0, 3),
  h: ({ fields }) => MONTHS[fields.getUTCMonth()]?.slice(0, 3),
  B: ({ fields }) => MONTHS[fields.getUTCMonth()],
  p: ({ fields }) => (fields.getUTCHours() < 12 ? 'AM' : 'PM'),
  P: ({ fields }) => (fields.getUTCHours() < 12 ? 'am' : 'pm'),
  z: ({ zone }) => (zone ? offsetText(zone.offsetMinutes) : ''),
  Z: ({ zone }) => zone?.toString() ?? '',
  n: () => '\n',
  t: () => '\t',
  '%': () => '%',
};

const withCase = (text: string, flags: string, letter: string): string => {
  if (letter === 'P' || (flags.includes('#') && 'pZ'.includes(letter))) return text.toLowerCase();
  return flags.includes('^') || (flags.includes('#') && 'aAbBh'.includes(letter)) ? text.toUpperCase() : text;
};

const CODE = /%([-_0^#]*)(\d*)([EO]?)(.)/gs;
const MODIFIED = /^(?:E[cCxXyY]|O[deHImMSuUVwWy])$/;

const formatCode = (time: Moment, whole: string, [flags = '', digits = '', modifier = '', letter = '']: readonly string[]): string => {
  const [number, longer, width] = [NUMBERS[letter], COMPOSED[letter], Number(digits)];
  const padding = flags.replace(/[#^]/g, '').at(-1);
  checkLimit('E_TEMPLATE', 'textLength', 'the formatted time', width);
  const word = longer === undefined ? WORDS[letter]?.(time) : formatTime(longer, time);
  if (!number && word === undefined)
    return (flags.includes('^') ? whole.toUpperCase() : whole).padStart(width, padding === '0' ? '0' : ' ');
  if ((modifier !== '' && !MODIFIED.test(modifier + letter)) || (/[zZ]/.test(letter) && whole.length > 2))
    throw unsupportedError(`the format code ${whole}`);
  if (!number) return withCase(word ?? '', flags, letter).padStart(width, padding === '0' ? '0' : ' ');
  const [value, least, usual = '0'] = number;
  return String(value(time.fields)).padStart(padding === '-' ? width : Math.max(width, least), (padding ?? usual) === '0' ? '0' : ' ');
};
/** glibc's strftime in the C locale. */
const formatTime = (format: string, time: Moment): string =>
  format.replace(CODE, (whole, ...parts: string[]) => formatCode(time, whole, parts));

/** Python's datetime.strftime, which adds `%f`. */
export const strftime = (format: string, time: Moment): string =>
  formatTime(
    format.replace(/%./gs, code => (code === '%f' ? pad(time.microsecond, 6) : code)),
    time,
  );

/** The C library reads the fields of time.gmtime as local standard time, even in summer. */
const standardEpoch = (instant: Date): number => {
  const offsets = [0, 6].map(month => new Date(instant.getUTCFullYear(), month, 1).getTimezoneOffset());
  return Math.floor(instant.getTime() / 1000) + 60 * Math.max(...offsets);
};

/** Python's time.strftime of time.gmtime or time.localtime. */
export const strftimeAt = (format: string, instant: Date, utc: boolean): string =>
  formatTime(
    format.replace(/%./gs, code => (code === '%s' ? String(utc ? standardEpoch(instant) : Math.floor(instant.getTime() / 1000)) : code)),
    DateTime.at(BigInt(instant.getTime()) * 1000n, utc ? new TimeZone(0, () => 'GMT') : localZone(instant)),
  );
