import { type Method, method, type NamedArguments, textArgument } from './call.ts';
import { dictMethods, listMethods, tupleMethods } from './container-methods.ts';
import { DateTime, strftime, TimeDelta } from './datetime.ts';
import { getValue } from './dict.ts';
import { requireDefined, evaluationError } from './errors.ts';
import {
  Builtin,
  RangeOrView,
  isInteger,
  isMapping,
  pairsOf,
  VerbatimText,
  NamedTuple,
  objectName,
  PyType,
  typeName,
  unwrapText,
} from './kinds.ts';
import { repr } from './repr.ts';
import { strFormat } from './text/str-format.ts';
import { textMethods } from './text/methods.ts';
import { Float, PyObject, Tuple, Undefined, type Value } from './value.ts';

const allTextMethods: ReadonlyMap<string, Method<string>> = new Map([
  ...textMethods,
  ['format', (text, args, named) => strFormat(text, args, named, { attribute: getAttribute, item: getItem })],
]);
const timeMethods: ReadonlyMap<string, Method<DateTime>> = new Map([
  [
    'strftime',
    method<DateTime>('strftime', ['format'], (time, [format]) => strftime(textArgument(format, 'strftime() argument 1'), time), 1),
  ],
  ['isoformat', method<DateTime>('isoformat', ['sep'], (time, [separator = 'T']) => time.toString(textArgument(separator, 'sep')))],
  ['timestamp', method<DateTime>('timestamp', [], time => new Float(time.epoch()))],
  ['weekday', method<DateTime>('weekday', [], time => (time.fields.getUTCDay() + 6) % 7)],
  ['isoweekday', method<DateTime>('isoweekday', [], time => time.fields.getUTCDay() || 7)],
  ['date', method<DateTime>('date', [], time => time.toString().slice(0, 10))],
  ['time', method<DateTime>('time', [], time => new DateTime(time.fields).toString().slice(11))],
]);
const deltaMethods: ReadonlyMap<string, Method<TimeDelta>> = new Map([
  ['total_seconds', method<TimeDelta>('total_seconds', [], delta => delta.totalSeconds())],
]);
type IntLike = boolean | number | bigint;
const integerMethods: ReadonlyMap<string, Method<IntLike>> = new Map([
  ['bit_length', method<IntLike>('bit_length', [], value => BigInt(value).toString(2).replace(/^-?0?/, '').length)],
  ['conjugate', method<IntLike>('conjugate', [], value => value)],
]);
const floatMethods: ReadonlyMap<string, Method<Float>> = new Map([
  ['is_integer', method<Float>('is_integer', [], ({ value }) => Number.isInteger(value))],
]);

const methodsOf = (value: Value): ReadonlyMap<string, Method<never>> | undefined => {
  if (typeof value === 'string') return allTextMethods;
  if (value instanceof Map) return dictMethods;
  if (value instanceof Tuple || value instanceof RangeOrView) return tupleMethods;
  if (Array.isArray(value)) return listMethods;
  if (value instanceof DateTime) return timeMethods;
  if (value instanceof TimeDelta) return deltaMethods;
  if (value instanceof Float) return floatMethods;
  return isInteger(value) ? integerMethods : undefined;
};

/** Objects that act as dicts (hostvars) have dict's reading methods. */
const asDict = (value: PyObject): ReadonlyMap<string, Method<never>> | undefined => (isMapping(value) ? dictMethods : undefined);
const dictFrom = (value: Value): Value => (value instanceof PyObject && isMapping(value) ? new Map(pairsOf(value)) : value);

/** Python's getattr without Jinja's fallback to items; undefined when there is no such attribute. */
const attribute = (value: Value, name: string): Value | undefined => {
  const foundAttribute = value instanceof PyObject ? value.attribute?.(name) : undefined;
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
  if (value instanceof PyObject) return value.item?.(key);
  if (!isInteger(key) || (value instanceof RangeOrView && value.typeName !== 'range')) return undefined;
  const items = typeof value === 'string' ? [...value] : Array.isArray(value) ? value : [];
  const at = Number(key);
  return items[at < 0 ? at + items.length : at];
};

const shownKey = (key: Value): string => (key instanceof Undefined ? 'AnsibleUndefined' : repr(key));
const missing = (value: Value, key: Value): Undefined =>
  new Undefined(
    typeof key === 'string'
      ? `'${objectName(value)}' has no attribute ${repr(key)}`
      : `${objectName(value)} has no element ${shownKey(key)}`,
  );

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

/** value.name(…) without making a bound method where the value has one built in. */
export const callMethod = (given: Value, name: string, args: readonly Value[], named: NamedArguments): Value => {
  const value = given instanceof VerbatimText ? given.text : given;
  const found = value instanceof PyObject ? undefined : methodsOf(value)?.get(name);
  // The table was chosen by the value's own type.
  return found ? found(value as never, args, named) : callValue(getAttribute(value, name), args, named);
};
