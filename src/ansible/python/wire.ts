import { CalendarDate, DateTime } from '../value/datetime.ts';
import { KplayError } from '../../model/errors.ts';
import { dictOf } from '../value/dict.ts';
import { Bytes, isList, isMapping, type ObjectMapping, RangeOrView, VerbatimText } from '../value/kinds.ts';
import { floatRepr, str } from '../value/repr.ts';
import { markUnsafe, UnsafeText } from '../value/unsafe.ts';
import { VaultedText } from '../value/vaulted.ts';
import { Float, Tuple, Undefined, type Value } from '../value/value.ts';

/** A value as JSON. What JSON has not, and every container, is a list that begins with the name of its type (serve.py has the other side). */
export type Wire = null | boolean | number | string | readonly Wire[];

/** `hold` keeps an object that acts as a mapping, and gives the number that the other side asks for its items by. */
export const pack = (value: Value, hold: (mapping: ObjectMapping) => number): Wire => {
  if (value === null || typeof value === 'boolean' || typeof value === 'string' || typeof value === 'number') return value;
  if (typeof value === 'bigint') return ['int', String(value)];
  if (value instanceof Float) return ['float', floatRepr(value.value)];
  if (Array.isArray(value)) return [listName(value), ...Array.from(value, item => pack(item, hold))];
  if (value instanceof Map) return ['dict', ...[...value].flatMap(([key, item]) => [pack(key, hold), pack(item, hold)])];
  if (value instanceof Undefined) return ['undefined', value.message];
  if (value instanceof Bytes) return ['bytes', value.bytes.toString('base64')];
  if (value instanceof VaultedText) return ['vault', value.text, value.ciphertext];
  if (value instanceof UnsafeText) return ['unsafe', value.text];
  if (value instanceof VerbatimText) return value.text;
  if (value instanceof DateTime)
    return ['datetime', Math.floor(value.fields.getTime() / 1000), value.offsetMinutes ?? null, value.microsecond];
  if (value instanceof CalendarDate) return ['date', value.toString()];
  return isMapping(value) ? ['held', hold(value), value.typeName] : str(value);
};
/** Encrypted values for which there is no password become undefined, so that only a plugin that uses them fails. */
export const withoutUndecryptable = (value: Value): Value => {
  if (isList(value)) return value.map(withoutUndecryptable);
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, withoutUndecryptable(item)]));
  try {
    if (value instanceof VaultedText) void value.text;
    return value;
  } catch (error) {
    if (error instanceof KplayError && error.code === 'E_VAULT') return new Undefined(error.message);
    throw error;
  }
};
const listName = (value: Value[]): string => {
  if (value instanceof Tuple) return 'tuple';
  return value instanceof RangeOrView && value.typeName === 'set' ? 'set' : 'list';
};

/** `unsafe` says what becomes of text that must not be run as a template. */
export const unpack = (wire: Wire, unsafe: (text: string) => Value = markUnsafe): Value => {
  if (wire === null || typeof wire !== 'object') return wire;
  const [type, ...packed] = wire;
  if (type === 'unsafe') return unsafe(String(packed[0]));
  if (typeof type === 'string' && SCALARS.has(type)) return unpackScalar(type, packed);
  const parts = packed.map(part => unpack(part, unsafe));
  switch (type) {
    case 'list':
      return parts;
    case 'tuple':
      return Tuple.fromItems(parts);
    case 'set':
      return RangeOrView.fromItems('set', parts);
    case 'dict':
      return dictOf(parts.flatMap((key, at) => (at % 2 === 0 ? [[key, parts[at + 1] ?? null] as const] : [])));
    default:
      throw new Error(`unknown type ${String(type)}`);
  }
};
const SCALARS: ReadonlySet<string> = new Set(['int', 'float', 'bytes', 'undefined', 'verbatim', 'date', 'datetime']);
const unpackScalar = (type: string, [part, offsetMinutes, microsecond]: readonly Wire[]): Value => {
  const text = String(part);
  switch (type) {
    case 'int':
      return BigInt(text);
    case 'float':
      return new Float(Number(text.replace('inf', 'Infinity')));
    case 'bytes':
      return new Bytes(Buffer.from(text, 'base64'));
    case 'undefined':
      return new Undefined(text);
    case 'date':
      return new CalendarDate(new Date(text));
    case 'verbatim':
      return new VerbatimText(text);
    default:
      return new DateTime(
        new Date(Number(part) * 1000),
        typeof offsetMinutes === 'number' ? offsetMinutes : undefined,
        Number(microsecond),
      );
  }
};
