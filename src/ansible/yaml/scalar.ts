import { KplayError } from '../../model/errors.ts';
import { CalendarDate } from '../value/datetime.ts';
import { parseIsoTime } from '../value/time/strptime.ts';
import { Float } from '../value/value.ts';
import type { Value } from '../value/value.ts';
import { YAML_BOOL, YAML_FLOAT, YAML_INT, YAML_NULL, YAML_TIMESTAMP } from '../value/text/yaml-types.ts';

/** A text that is not of the type it should be. The caller adds the place. */
export class InvalidScalar extends Error {}

/** First characters of everything that is not a string. */
const TYPED = /^[-+.0-9~yYnNtTfFoO]/;

/** Digits in a base as a Python int: exact, a bigint where a number would not be. */
const digits = (text: string, base: 2 | 8 | 10 | 16): number | bigint => {
  const clean = text.replace(/^0[oO]/, base === 8 ? '' : '$&').toLowerCase();
  const allowed = { 2: /^[01]+$/, 8: /^[0-7]+$/, 10: /^[0-9]+$/, 16: /^[0-9a-f]+$/ }[base];
  if (!allowed.test(clean)) throw new InvalidScalar(`"${text}" is not a valid integer in base ${base}`);
  const number = Number.parseInt(clean, base);
  if (Number.isSafeInteger(number)) return number;
  return BigInt({ 2: '0b', 8: '0o', 10: '', 16: '0x' }[base] + clean);
};
const magnitude = (text: string): number | bigint => {
  if (text.startsWith('0b')) return digits(text.slice(2), 2);
  if (text.startsWith('0x')) return digits(text.slice(2), 16);
  if (text !== '0' && text.startsWith('0')) return digits(text, 8);
  if (!text.includes(':')) return digits(text, 10);
  const total = text.split(':').reduce((sum, part) => sum * 60n + BigInt(digits(part, 10)), 0n);
  return total <= Number.MAX_SAFE_INTEGER ? Number(total) : total;
};
const signed = (text: string): { readonly negative: boolean; readonly rest: string } => ({
  negative: text.startsWith('-'),
  rest: text.replace(/^[-+]/, ''),
});

/** `0644` is octal, `1_000` a thousand, `1:30` sexagesimal. */
export const toInt = (text: string): number | bigint => {
  const { negative, rest } = signed(text.replaceAll('_', ''));
  const value = magnitude(rest);
  return negative && value !== 0 ? -value : value;
};

export const toFloat = (text: string): Float => {
  const { negative, rest } = signed(text.replaceAll('_', '').toLowerCase());
  const sign = negative ? -1 : 1;
  if (/^\.?(?:inf|infinity)$/.test(rest)) return new Float(sign * Number.POSITIVE_INFINITY);
  if (/^\.?nan$/.test(rest)) return new Float(Number.NaN);
  const parts = rest.split(':');
  if (!parts.every(part => /^(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[-+]?[0-9]+)?$/.test(part)))
    throw new InvalidScalar(`"${text}" is not a valid float`);
  return new Float(sign * parts.reduce((sum, part) => sum * 60 + Number(part), 0));
};

export const toBool = (text: string): boolean => {
  const word = text.toLowerCase();
  if (/^(?:yes|true|on)$/.test(word)) return true;
  if (/^(?:no|false|off)$/.test(word)) return false;
  throw new InvalidScalar(`"${text}" is not a valid boolean`);
};

export const toTimestamp = (text: string): Value => {
  try {
    const time = parseIsoTime(text);
    if (time) return text.includes(':') ? time : new CalendarDate(time.fields);
  } catch (error) {
    if (error instanceof KplayError) throw new InvalidScalar(`"${text}" is not a valid date or time: ${error.message}`);
    throw error;
  }
  throw new InvalidScalar(`"${text}" is not a valid timestamp`);
};

/**
 * A plain (unquoted, untagged) scalar as PyYAML's resolver types it: YAML 1.1, where `0644` is 420, `yes` is true, and `1e3` and `y`
 * are strings. Throws `NotThat` for what only looks like a date, and for `=` and `<<`, which PyYAML cannot construct.
 */
export const plainScalar = (text: string): Value => {
  if (text === '=' || text === '<<') throw new InvalidScalar(`an unquoted "${text}" has a special meaning in YAML 1.1; quote it`);
  if (text === '') return null;
  if (!TYPED.test(text)) return text;
  if (YAML_BOOL.test(text)) return toBool(text);
  if (YAML_NULL.test(text)) return null;
  if (YAML_FLOAT.test(text)) return toFloat(text);
  if (YAML_INT.test(text)) return toInt(text);
  if (YAML_TIMESTAMP.test(text)) return toTimestamp(text);
  return text;
};

/** A literal of a file that is JSON from end to end: Ansible reads such a file as JSON, where `1e3` is a float. */
export const jsonScalar = (text: string): Value => {
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  return /[.eE]/.test(text) ? new Float(Number(text)) : toInt(text);
};
