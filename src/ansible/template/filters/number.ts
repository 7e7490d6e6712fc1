import { integer, applyOperator, negate } from '../../value/arithmetic.ts';
import { integerArgument } from '../../value/call.ts';
import { equals } from '../../value/compare.ts';
import { TimeDelta } from '../../value/datetime.ts';
import { roundedQuotient, scaled } from '../../value/decimal.ts';
import { requireDefined, evaluationError } from '../../value/errors.ts';
import { isInteger, isNumber, isString, isText, textOf, toNumber, isTruthy, typeName } from '../../value/kinds.ts';
import { repr, str } from '../../value/repr.ts';
import { Float, type Value } from '../../value/value.ts';
import { type Filters, defineFilter } from './define.ts';
import { format } from '../../value/text/format.ts';
import { asciiDigits, parseFloatText } from '../../value/text/parse-float.ts';

const DIGITS: Readonly<Record<number, string>> = { 2: '0b', 8: '0o', 16: '0x' };
/** Python's int(text, base); undefined where it raises. */
const parseInteger = (text: string, base: number): number | bigint | undefined => {
  const [, sign = '', rest = ''] = /^([+-]?)(.*)$/s.exec(asciiDigits(text).trim().toLowerCase()) ?? [];
  const radix = base === 0 ? ({ '0b': 2, '0o': 8, '0x': 16 }[rest.slice(0, 2)] ?? 10) : base;
  const prefix = DIGITS[radix];
  if (radix < 2 || radix > 36) return undefined;
  const body = prefix !== undefined && rest.startsWith(prefix) ? rest.slice(2).replace(/^_/, '') : rest;
  if (!/^[\da-z]+(?:_[\da-z]+)*$/.test(body)) return undefined;
  let value = 0n;
  for (const char of body.replaceAll('_', '')) {
    const digit = Number.parseInt(char, 36);
    if (digit >= radix) return undefined;
    value = value * BigInt(radix) + BigInt(digit);
  }
  return integer(sign === '-' ? -value : value);
};

const toInteger = (input: Value, otherwise: Value, base: number): Value => {
  const value = requireDefined(input);
  if (isText(value)) {
    const parsed = parseInteger(textOf(value), base);
    if (parsed !== undefined) return parsed;
    const float = parseFloatText(textOf(value));
    return float === undefined || !Number.isFinite(float) ? otherwise : integer(BigInt(Math.trunc(float)));
  }
  if (value instanceof Float) return Number.isFinite(value.value) ? integer(BigInt(Math.trunc(value.value))) : otherwise;
  if (typeof value === 'boolean') return Number(value);
  return isInteger(value) ? value : otherwise;
};

const toFloat = (input: Value, otherwise: Value): Value => {
  const value = requireDefined(input);
  if (isNumber(value)) return new Float(toNumber(value));
  const parsed = isText(value) ? parseFloatText(textOf(value)) : undefined;
  return parsed === undefined ? otherwise : new Float(parsed);
};

/** Python's round(): exact, ties to even. */
export const roundHalfEven = (value: number, digits: number): number => {
  if (!Number.isFinite(value)) return value;
  const size = Number(`${scaled(Math.abs(value), digits)}e${-digits}`);
  return value < 0 || Object.is(value, -0) ? -size : size;
};
const round = (input: Value, precision: number, method: string): Value => {
  const value = requireDefined(input);
  if (!isNumber(value)) throw evaluationError(`type ${typeName(value)} doesn't define __round__ method`);
  const amount = toNumber(value);
  const scale = Number(`1e${precision}`);
  switch (method) {
    case 'common':
      return isInteger(value) ? roundInteger(value, precision) : new Float(roundHalfEven(amount, precision));
    case 'ceil':
      return new Float((Math.ceil(amount * scale) + 0) / scale);
    case 'floor':
      return new Float((Math.floor(amount * scale) + 0) / scale);
    default:
      throw evaluationError('method must be common, ceil or floor');
  }
};
const roundInteger = (value: boolean | number | bigint, precision: number): Value =>
  precision >= 0
    ? typeof value === 'boolean'
      ? Number(value)
      : value
    : integer(roundedQuotient(BigInt(value), 10n ** BigInt(Math.min(-precision, 4300))) * 10n ** BigInt(Math.min(-precision, 4300)));

/** What a function of numbers is given, None included, must be one. */
const numberOf = (value: Value, what: string): number => {
  const given = requireDefined(value);
  if (!isNumber(given)) throw evaluationError(`${what}() can only be used on numbers: must be real number, not ${typeName(given)}`);
  return toNumber(given);
};

/** Python's math.pow, which raises where JavaScript returns NaN or Infinity. */
const power = (base: number, exponent: number): Float => {
  const result = base ** exponent;
  if (Number.isFinite(result) || !Number.isFinite(base) || !Number.isFinite(exponent)) return new Float(result);
  throw evaluationError(Number.isNaN(result) || base === 0 ? 'math domain error' : 'math range error');
};

const readableSize = (input: Value): number => {
  const size = requireDefined(input);
  if (isNumber(size)) return toNumber(size);
  throw evaluationError(`human_readable() failed on bad input: ${repr(size)}`);
};

const TRUE: readonly Value[] = ['yes', 'on', '1', 'true', 1];
const toBool = (input: Value, native: boolean): Value => {
  const value = requireDefined(input);
  if (value === null) return native ? false : null;
  if (typeof value === 'boolean') return value;
  const wanted = isString(value) ? textOf(value).toLowerCase() : value;
  return TRUE.some(item => equals(item, wanted));
};

const UNITS = 'YZEPTGMK';
/** Ansible's bytes_to_human. */
const humanReadable = (size: number, bits: boolean, unit: string | undefined): string => {
  const base = bits ? 'bits' : 'Bytes';
  const suffix = bits ? 'b' : 'B';
  const ranges = [...[...UNITS].map((letter, at) => ({ name: letter, limit: 2 ** (10 * (UNITS.length - at)) })), { name: '', limit: 1 }];
  const chosen = ranges.find(({ name, limit }) => (unit === undefined ? size >= limit : unit.toUpperCase() === (name || 'B'))) ?? {
    name: '',
    limit: 1,
  };
  const label = chosen.limit === 1 ? base : chosen.name + suffix;
  return `${format(new Float(size / chosen.limit), '.2f')} ${label}`;
};
/** Ansible's human_to_bytes: `10M`, `1.5 GB`, `2Kb` with isbits. */
const humanToBytes = (input: Value, defaultUnit: Value | undefined, bits: boolean): Value => {
  const text = str(input);
  const [, amount, given] = /^\s*(\d*\.?\d*)(?:\s*([A-Za-z]+))?\s*$/.exec(text) ?? [];
  if (amount === undefined || amount === '' || amount === '.')
    throw evaluationError(`human_to_bytes() can't interpret following string: ${text}`);
  const unit = given ?? (defaultUnit === undefined || defaultUnit === null ? undefined : str(defaultUnit));
  if (unit === undefined) return integer(BigInt(roundHalfEven(Number(amount), 0)));
  const power = 'BKMGTPEZY'.indexOf((unit[0] ?? '').toUpperCase());
  const rest = unit.slice(1);
  const short = bits ? 'b' : 'B';
  const long = bits ? ['bit', 'bits'] : ['byte', 'bytes'];
  const single =
    (unit[0] ?? '').toUpperCase() === 'B'
      ? unit === short || long.includes(unit.toLowerCase()) || unit.length === 1
      : rest === '' ||
        rest === short ||
        rest === `i${short}` ||
        long.includes(unit.toLowerCase().replace(/^(?:kilo|mega|giga|tera|peta|exa|zeta|yotta|.)/, ''));
  if (power < 0 || !single) throw evaluationError(`human_to_bytes() can't interpret following string: ${text}`);
  return integer(BigInt(roundHalfEven(Number(amount) * 2 ** (10 * power), 0)));
};

/** Jinja's filesizeformat. */
const fileSize = (bytes: number, binary: boolean): string => {
  const base = binary ? 1024 : 1000;
  const prefixes = binary ? ['KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB', 'ZiB', 'YiB'] : ['kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'];
  if (bytes === 1) return '1 Byte';
  if (bytes < base) return `${Math.trunc(bytes)} Bytes`;
  const power = prefixes.findIndex((_, at) => bytes < base ** (at + 2)) + 1 || prefixes.length;
  return `${format(new Float(bytes / base ** power), '.1f')} ${prefixes[power - 1]}`;
};

export const numberFilters: Filters = {
  int: defineFilter(['default', 'base'], (input, [otherwise = 0, base]) => toInteger(input, otherwise, integerArgument(base, 10))),
  float: defineFilter(['default'], (input, [otherwise = new Float(0)]) => toFloat(input, otherwise)),
  abs: defineFilter([], input => {
    const value = requireDefined(input);
    if (value instanceof TimeDelta) return value.position < 0n ? negate(value) : value;
    if (!isNumber(value)) throw evaluationError(`bad operand type for abs(): '${typeName(value)}'`);
    if (value instanceof Float) return new Float(Math.abs(value.value));
    return toNumber(value) < 0 ? applyOperator('*', value, -1) : applyOperator('+', value, 0);
  }),
  round: defineFilter(['precision', 'method'], (input, [precision, method = 'common']) =>
    round(input, integerArgument(precision, 0), str(method)),
  ),
  bool: defineFilter([], (input, _, { native }) => toBool(input, native)),
  pow: defineFilter(['y'], (input, [exponent]) => power(numberOf(input, 'pow'), numberOf(exponent ?? null, 'pow')), 1),
  root: defineFilter(['base'], (input, [base]) => {
    const [value, degree] = [numberOf(input, 'root'), base === undefined ? 2 : numberOf(base, 'root')];
    if (degree === 0) throw evaluationError('float division by zero');
    if (value < 0 && degree !== 1) throw evaluationError('root() can only be used on numbers: math domain error');
    return degree === 2 ? new Float(Math.sqrt(value)) : power(value, 1 / degree);
  }),
  log: defineFilter(['base'], (input, [base]) => {
    const value = numberOf(input, 'log');
    const of = base === undefined ? Math.E : numberOf(base, 'log');
    if (value <= 0 || of <= 0) throw evaluationError('math domain error');
    if (of === 1) throw evaluationError('float division by zero');
    return new Float(of === 10 ? Math.log10(value) : of === Math.E ? Math.log(value) : Math.log(value) / Math.log(of));
  }),
  human_readable: defineFilter(['isbits', 'unit'], (input, [bits = false, unit]) =>
    humanReadable(readableSize(input), isTruthy(bits), unit === undefined || unit === null ? undefined : str(unit)),
  ),
  human_to_bytes: defineFilter(['default_unit', 'isbits'], (input, [unit, bits = false]) => humanToBytes(input, unit, isTruthy(bits))),
  filesizeformat: defineFilter(['binary'], (input, [binary = false]) => {
    const bytes = toFloat(input, null);
    if (!(bytes instanceof Float)) throw evaluationError(`could not convert to float: ${str(input)}`);
    return fileSize(bytes.value, isTruthy(binary));
  }),
};
