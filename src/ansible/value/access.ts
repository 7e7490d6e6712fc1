import type { Method, NamedArguments } from './call.ts';
import { dateAsText, Moment, TimeValue } from './datetime.ts';
import { dictMethods, listMethods, tupleMethods } from './container-methods.ts';
import { getValue } from './dict.ts';
import { requireDefined, evaluationError, unsupportedError } from './errors.ts';
import {
  Builtin,
  Bytes,
  isNumber,
  RangeOrView,
  isInteger,
  isMapping,
  pairsOf,
  NamedTuple,
  objectName,
  PyType,
  typeName,
  unwrapText,
} from './kinds.ts';
import { floatMethods, integerMethods, numberAttribute } from './number-methods.ts';
import { bytesMethods } from './text/bytes-methods.ts';
import { clockMethods, dateMethods, dateTimeMethods, deltaMethods } from './time/methods.ts';
import { repr } from './repr.ts';
import { strFormat } from './text/str-format.ts';
import { textMethods } from './text/methods.ts';
import { Float, PyObject, Tuple, Undefined, type Value } from './value.ts';

const ACCESS = {
  attribute: (value: Value, name: string) => getAttribute(value, name),
  item: (value: Value, key: Value) => getItem(value, key),
};
const allTextMethods: ReadonlyMap<string, Method<string>> = new Map([
  ...textMethods,
  ['format', (text, args, named) => strFormat(text, args, name => named.get(name), ACCESS)],
  ['format_map', (text, [mapping = null]) => strFormat(text, [], name => item(mapping, name), ACCESS)],
]);
const TIME_METHODS: Readonly<Record<string, ReadonlyMap<string, Method<never>>>> = {
  datetime: dateTimeMethods,
  date: dateMethods,
  time: clockMethods,
  timedelta: deltaMethods,
};

/** Python's attributes that kplay lacks, by type. They must be errors: `default` would hide an undefined value. */
const UNSUPPORTED: Readonly<Record<string, RegExp>> = {
  bytes: /^(?:maketrans|translate)$/,
  float: /^(?:hex|fromhex)$/,
  datetime: /^(?:combine|fromisocalendar|max|min|now|resolution|today|utcnow)$/,
  date: /^(?:fromisocalendar|fromisoformat|max|min|resolution|today)$/,
  time: /^(?:fromisoformat|max|min|resolution)$/,
  timedelta: /^(?:max|min|resolution)$/,
  timezone: /^(?:dst|fromutc|max|min|tzname|utc|utcoffset)$/,
  range: /^(?:start|stop|step)$/,
  dict_keys: /^(?:isdisjoint|mapping)$/,
  dict_items: /^(?:isdisjoint|mapping)$/,
  dict_values: /^mapping$/,
  set: /^(?:add|clear|copy|discard|pop|remove|union|update|is(?:disjoint|subset|superset)|(?:(?:symmetric_)?difference|intersection)(?:_update)?)$/,
};
const SPECIAL_METHOD =
  /^__(?:r?(?:add|sub|mul|mod|and|or|xor|[lr]shift)|eq|ne|[lg][te]|str|repr|format|hash|iter|len|contains|(?:get|set|del)item|doc|dir)__$/;

const methodsOf = (value: Value): ReadonlyMap<string, Method<never>> | undefined => {
  if (typeof value === 'string') return allTextMethods;
  if (value instanceof Map) return dictMethods;
  if (value instanceof Tuple || value instanceof RangeOrView) return tupleMethods;
  if (Array.isArray(value)) return listMethods;
  if (value instanceof Bytes) return bytesMethods;
  if (value instanceof TimeValue) return TIME_METHODS[value.typeName];
  if (value instanceof Float) return floatMethods;
  return isInteger(value) ? integerMethods : undefined;
};

/** Objects that act as dicts (hostvars) have dict's reading methods. */
const asDict = (value: PyObject): ReadonlyMap<string, Method<never>> | undefined => (isMapping(value) ? dictMethods : undefined);
const dictFrom = (value: Value): Value => (value instanceof PyObject && isMapping(value) ? new Map(pairsOf(value)) : value);

/** Python's getattr without Jinja's fallback to items; undefined when there is no such attribute. */
const attribute = (value: Value, name: string): Value | undefined => {
  const foundAttribute = value instanceof PyObject ? value.attribute?.(name) : isNumber(value) ? numberAttribute(value, name) : undefined;
  if (foundAttribute !== undefined) return foundAttribute;
  if (value instanceof NamedTuple && value.names.includes(name)) return value[value.names.indexOf(name)];
  const found = methodsOf(value)?.get(name) ?? (value instanceof PyObject ? asDict(value)?.get(name) : undefined);
  // The table was chosen by the value's own type.
  if (found)
    return new Builtin(`built-in method ${name} of ${typeName(value)} object at 0x7f0000000000`, (args, named) =>
      found(dictFrom(value) as never, args, named),
    );
  return name === '__class__' ? new PyType(typeName(value)) : undefined;
};

const item = (value: Value, key: Value): Value | undefined => {
  if (value instanceof Map) return getValue(value, key);
  if (value instanceof PyObject && !(value instanceof Bytes)) return value.item?.(key);
  if (!isInteger(key) || (value instanceof RangeOrView && value.typeName !== 'range')) return undefined;
  const items = typeof value === 'string' ? [...value] : value instanceof Bytes ? value.bytes : Array.isArray(value) ? value : [];
  const at = Number(key);
  return items[at < 0 ? at + items.length : at];
};

const shownKey = (key: Value): string => (key instanceof Undefined ? 'AnsibleUndefined' : repr(key));
const missing = (value: Value, key: Value): Undefined => {
  if (typeof key === 'string' && (UNSUPPORTED[typeName(value)]?.test(key) || SPECIAL_METHOD.test(key)))
    throw unsupportedError(`${typeName(value)}.${key}`);
  return new Undefined(
    typeof key === 'string'
      ? `'${objectName(value)}' has no attribute ${repr(key)}`
      : `${objectName(value)} has no element ${shownKey(key)}`,
  );
};

const ofUndefined = (value: Undefined): Undefined => {
  // Ansible's undefined answers everything with itself; Jinja's plain one raises.
  if (value.lenient) throw evaluationError(value.message);
  return value;
};

/** Jinja's `value.name`: the attribute, else the item. */
export const getAttribute = (given: Value, name: string): Value => {
  if (given instanceof Undefined) return ofUndefined(given);
  const value = unwrapText(given);
  // Not `??`: None is a value.
  const foundAttribute = attribute(value, name);
  if (foundAttribute !== undefined) return foundAttribute;
  const foundItem = item(value, name);
  return foundItem === undefined ? missing(value, name) : foundItem;
};

/** Jinja's `value[key]`: the item, else the attribute. */
export const getItem = (given: Value, givenKey: Value): Value => {
  if (given instanceof Undefined) return ofUndefined(given);
  const [value, key] = [unwrapText(given), unwrapText(givenKey)];
  if (value instanceof Map || isMapping(value)) requireDefined(key);
  const foundItem = item(value, key);
  if (foundItem !== undefined) return foundItem;
  const foundAttribute = typeof key === 'string' ? attribute(value, key) : undefined;
  return foundAttribute === undefined ? missing(value, key) : foundAttribute;
};

/** value(…). */
export const callValue = (value: Value, args: readonly Value[], named: NamedArguments): Value => {
  const callee = requireDefined(value);
  if (callee instanceof PyObject && callee.call) return callee.call(args, named);
  throw evaluationError(`'${typeName(callee)}' object is not callable`);
};

/** Dates have a `replace` of their own, which takes numbers. */
const isTextCall = (name: string, [first]: readonly Value[]): boolean =>
  name === 'replace' ? typeof first === 'string' : allTextMethods.has(name);

/** value.name(…) without making a bound method where the value has one built in. */
export const callMethod = (given: Value, name: string, args: readonly Value[], named: NamedArguments): Value => {
  const value = unwrapText(given);
  if (value instanceof Moment && isTextCall(name, args)) return callMethod(dateAsText(value), name, args, named);
  const found = value instanceof PyObject ? undefined : methodsOf(value)?.get(name);
  // The table was chosen by the value's own type.
  return found ? found(value as never, args, named) : callValue(getAttribute(value, name), args, named);
};
