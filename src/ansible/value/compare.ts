import { dateAsText, Moment, TimeValue } from './datetime.ts';
import { hasKey, getValue } from './dict.ts';
import { requireDefined, evaluationError } from './errors.ts';
import {
  Bytes,
  RangeOrView,
  VerbatimText,
  isArray,
  isMapping,
  isNumber,
  isText,
  type PyNumber,
  textOf,
  toNumber,
  typeName,
  unwrapText,
} from './kinds.ts';
import { type Dict, Float, PyObject, Tuple, Undefined, type Value } from './value.ts';

const numbersEqual = (left: PyNumber, right: PyNumber): boolean => {
  if (typeof left === 'bigint' || typeof right === 'bigint') {
    const [a, b] = [left, right].map(side => (side instanceof Float ? side.value : typeof side === 'boolean' ? Number(side) : side));
    // Loose equality of a bigint and a number is mathematical equality.
    return a == b;
  }
  return toNumber(left) === toNumber(right);
};

const sameKind = (left: Value[], right: Value[]): boolean => typeName(left) === typeName(right);

export const isSetLike = (value: Value): boolean => value instanceof RangeOrView && /^(?:set|dict_keys|dict_items)$/.test(value.typeName);

const dictsEqual = (left: Dict, right: Dict): boolean => {
  if (left.size !== right.size) return false;
  for (const [key, value] of left) {
    const other = getValue(right, key);
    if (other === undefined || !equals(value, other)) return false;
  }
  return true;
};

/** Python's `==`. An undefined on either side raises E_UNDEFINED. */
export const equals = (left: Value, right: Value): boolean => {
  if (left === right && !(left instanceof Undefined)) return true;
  if (typeof left === 'string' && typeof right === 'string') return false;
  if (left instanceof Undefined && left.lenient) return right instanceof Undefined && right.lenient;
  if (right instanceof Undefined && right.lenient) return false;
  const [a, b] = [requireDefined(left), requireDefined(right)];
  if (isNumber(a)) return isNumber(b) && numbersEqual(a, b);
  if (isText(a)) return isText(b) && a instanceof Bytes === b instanceof Bytes && textOf(a) === textOf(b);
  if (isArray(a) && isArray(b) && isSetLike(a)) return isSetLike(b) && a.length === b.length && a.every(item => contains(b, item));
  if (isArray(a)) return isArray(b) && sameKind(a, b) && a.length === b.length && a.every((item, at) => equals(item, b[at] ?? null));
  if (a instanceof Map) return b instanceof Map && dictsEqual(a, b);
  return a instanceof TimeValue && a.isComparableTo(b) && a.position === b.position;
};

/** Orders UTF-16 units as the code points that they encode: surrogates come last. */
const rank = (unit: number): number => (unit >= 0xe000 ? unit - 0x800 : unit >= 0xd800 ? unit + 0x2000 : unit);
const textBefore = (left: string, right: string): boolean => {
  const length = Math.min(left.length, right.length);
  for (let at = 0; at < length; at++) {
    const [a, b] = [left.charCodeAt(at), right.charCodeAt(at)];
    if (a !== b) return rank(a) < rank(b);
  }
  return left.length < right.length;
};

export type Order = '<' | '<=' | '>' | '>=';
const ordered = <T>(order: Order, left: T, right: T, before: (left: T, right: T) => boolean): boolean => {
  switch (order) {
    case '<':
      return before(left, right);
    case '>':
      return before(right, left);
    case '<=':
      return !before(right, left);
    case '>=':
      return !before(left, right);
  }
};

const numberBefore = (left: PyNumber, right: PyNumber): boolean => {
  const [a, b] = [left, right].map(side => (typeof side === 'bigint' ? side : toNumber(side)));
  return (a ?? 0) < (b ?? 0);
};

/** Python's `<`, `<=`, `>`, `>=`; types that have no order are a TypeError. */
export const inOrder = (order: Order, left: Value, right: Value): boolean => {
  if (typeof left === 'number' && typeof right === 'number') return ordered(order, left, right, (a, b) => a < b);
  const [a, b] = [unwrapText(requireDefined(left)), unwrapText(requireDefined(right))];
  if (isNumber(a) && isNumber(b)) {
    // A comparison with NaN is never true.
    if (Number.isNaN(toNumber(a)) || Number.isNaN(toNumber(b))) return false;
    return ordered(order, a, b, numberBefore);
  }
  if (typeof a === 'string' && typeof b === 'string') return ordered(order, a, b, textBefore);
  if (isArray(a) && isArray(b) && sameKind(a, b) && !(a instanceof RangeOrView)) {
    const at = a.findIndex((item, index) => index >= b.length || !equals(item, b[index] ?? null));
    const [first, second] = [a[at], b[at]];
    return first === undefined || second === undefined
      ? ordered(order, a.length, b.length, (x, y) => x < y)
      : inOrder(order, first, second);
  }
  return objectsInOrder(order, a, b);
};
const objectsInOrder = (order: Order, a: Value, b: Value): boolean => {
  if (a instanceof Bytes && b instanceof Bytes) return inOrder(order, a.bytes.compare(b.bytes), 0);
  if (a instanceof TimeValue && a.isComparableTo(b)) return ordered(order, a.position, b.position, (x, y) => x < y);
  if (a instanceof Moment && typeName(a) === typeName(b)) throw evaluationError("can't compare offset-naive and offset-aware datetimes");
  if ((a instanceof Moment && typeof b === 'string') || (b instanceof Moment && typeof a === 'string'))
    return inOrder(order, dateAsText(a), dateAsText(b));
  throw evaluationError(`'${order}' not supported between instances of '${typeName(a)}' and '${typeName(b)}'`);
};

/** For stable sorts: negative, zero, positive. */
export const compare = (left: Value, right: Value): number => (inOrder('<', left, right) ? -1 : inOrder('<', right, left) ? 1 : 0);

/** Python's `needle in haystack`. */
export const contains = (haystack: Value, needle: Value): boolean => {
  const where = dateAsText(requireDefined(haystack));
  if (where instanceof Bytes && typeof needle === 'number') return where.bytes.includes(needle);
  if (isText(where)) {
    const what = dateAsText(requireDefined(needle));
    if (!isText(what)) throw evaluationError(`'in <string>' requires string as left operand, not ${typeName(what)}`);
    return textOf(where).includes(textOf(what));
  }
  if (isArray(where)) return where.some(item => item === needle || equals(item, needle));
  if (where instanceof Map) return hasKey(where, needle);
  if (isMapping(where)) return where.keys().some(key => equals(key, needle));
  throw evaluationError(`argument of type '${typeName(where)}' is not iterable`);
};

/** Python's `is`. */
export const identical = (left: Value, right: Value): boolean => {
  if (left instanceof Float || left instanceof VerbatimText || left instanceof PyObject) return left === right;
  if (left instanceof Tuple && right instanceof Tuple) return left === right || (left.length === 0 && right.length === 0);
  return left === right;
};
