import { checkLimit } from '../../model/limits/limits.ts';
import { integerArgument, type BoundArguments as Bound, type Method, namedMethod as of, type NamedArguments } from './call.ts';
import { compare, contains, equals } from './compare.ts';
import { deleteKey, dictOf, getValue, hasKey, setValue } from './dict.ts';
import { requireDefined, evaluationError, unsupportedError } from './errors.ts';
import { iterate } from './iterate.ts';
import { RangeOrView, isMapping, pairsOf, isTruthy } from './kinds.ts';
import { repr } from './repr.ts';
import { type Dict, Tuple, type Value } from './value.ts';

const extend = (list: Value[], items: readonly Value[]): null => {
  checkLimit('E_TEMPLATE', 'dataItems', 'the extended list', list.length + items.length);
  // A copy, as a list may be extended by itself.
  for (const item of items.slice()) list.push(item);
  return null;
};

const itemsIn = (source: Value): (readonly [Value, Value])[] => {
  if (isMapping(source)) return pairsOf(source);
  return iterate(source).map((pair, at) => {
    const [key, value, extra] = iterate(pair);
    if (key === undefined || value === undefined || extra !== undefined)
      throw evaluationError(`dictionary update sequence element #${at} has length ${iterate(pair).length}; 2 is required`);
    return [key, value];
  });
};
/** dict.update and dict(): a mapping or pairs, then names. */
export const update = (dict: Dict, [source, extra]: readonly Value[], named: NamedArguments): null => {
  if (extra !== undefined) throw evaluationError('update expected at most 1 argument');
  if (source !== undefined) for (const [key, value] of itemsIn(source)) setValue(dict, key, value);
  for (const [key, value] of named) setValue(dict, key, value);
  return null;
};

/** Not `??`: None is a value. */
const orElse = (present: Value | undefined, otherwise: Value): Value => (present === undefined ? otherwise : present);
const popItem = (dict: Dict): Value => {
  const last = [...dict].at(-1);
  if (!last) throw evaluationError("'popitem(): dictionary is empty'");
  dict.delete(last[0]);
  return Tuple.fromItems(last);
};
const popKey = (dict: Dict, [key = null, otherwise]: Bound): Value => {
  const present = getValue(dict, key);
  const value = present === undefined ? otherwise : present;
  if (value === undefined) throw evaluationError(repr(key));
  deleteKey(dict, key);
  return value;
};
const setDefault = (dict: Dict, [key = null, value = null]: Bound): Value => {
  const present = getValue(dict, key);
  if (present !== undefined) return present;
  setValue(dict, key, value);
  return value;
};

/** The methods of dict. */
export const dictMethods: ReadonlyMap<string, Method<Dict>> = new Map([
  of<Dict>('items', [], dict =>
    RangeOrView.fromItems(
      'dict_items',
      [...dict].map(pair => Tuple.fromItems(pair)),
    ),
  ),
  of<Dict>('keys', [], dict => RangeOrView.fromItems('dict_keys', dict.keys())),
  of<Dict>('values', [], dict => RangeOrView.fromItems('dict_values', dict.values())),
  of<Dict>('get', ['key', 'default'], (dict, [key = null, otherwise = null]) => orElse(getValue(dict, requireDefined(key)), otherwise), 1),
  ['update', update],
  of<Dict>('pop', ['key', 'default'], popKey, 1),
  of<Dict>('popitem', [], popItem),
  of<Dict>('setdefault', ['key', 'default'], setDefault, 1),
  of<Dict>('copy', [], dict => new Map(dict)),
  of<Dict>('fromkeys', ['keys', 'value'], (_, [keys = null, value = null]) => dictOf(iterate(keys).map(key => [key, value])), 1),
  of<Dict>('clear', [], dict => (dict.clear(), null)),
  of<Dict>('__len__', [], dict => dict.size),
  of<Dict>('__contains__', ['key'], (dict, [key = null]) => hasKey(dict, key), 1),
  of<Dict>(
    '__getitem__',
    ['key'],
    (dict, [key = null]) => {
      const value = getValue(dict, key);
      if (value === undefined) throw evaluationError(repr(key));
      return value;
    },
    1,
  ),
  of<Dict>('__setitem__', ['key', 'value'], (dict, [key = null, value = null]) => (setValue(dict, key, value), null), 2),
]);

const place = (list: readonly Value[], [wanted = null, start, stop]: Bound): number => {
  const [from = 0, to = 0] = [integerArgument(start, 0), integerArgument(stop, list.length)].map(at => (at < 0 ? at + list.length : at));
  const found = list.findIndex((item, at) => at >= from && at < to && (item === wanted || equals(item, wanted)));
  if (found < 0) throw evaluationError(`${repr(wanted)} is not in list`);
  return found;
};
const popAt = (list: Value[], [index]: Bound): Value => {
  if (list.length === 0) throw evaluationError('pop from empty list');
  const at = integerArgument(index, -1);
  const [removed] = at < -list.length ? [] : list.splice(at, 1);
  if (removed === undefined) throw evaluationError('pop index out of range');
  return removed;
};
const insert = (list: Value[], [index, item = null]: Bound): null => {
  list.splice(integerArgument(index, 0), 0, item);
  return null;
};

/** What list and tuple both have. */
export const tupleMethods: ReadonlyMap<string, Method<Value[]>> = new Map([
  of<Value[]>('index', ['value', 'start', 'stop'], place, 1),
  of<Value[]>('count', ['value'], (list, [item = null]) => list.filter(other => equals(other, item)).length, 1),
  of<Value[]>('__getitem__', ['index'], (list, [index]) => popAt([...list], [index]), 1),
  of<Value[]>('__len__', [], list => list.length),
  of<Value[]>('__contains__', ['value'], (list, [item = null]) => contains(list, item), 1),
]);

/** The methods of list. */
export const listMethods: ReadonlyMap<string, Method<Value[]>> = new Map([
  ...tupleMethods,
  of<Value[]>('append', ['object'], (list, [item = null]) => (list.push(item), null), 1),
  of<Value[]>('extend', ['iterable'], (list, [items = null]) => extend(list, iterate(items)), 1),
  of<Value[]>('insert', ['index', 'object'], insert, 2),
  of<Value[]>('pop', ['index'], popAt),
  of<Value[]>('remove', ['value'], (list, [item = null]) => (list.splice(place(list, [item]), 1), null), 1),
  of<Value[]>('reverse', [], list => (list.reverse(), null)),
  of<Value[]>('sort', ['key', 'reverse'], (list, [key = null, reverse = false]) => {
    if (key !== null) throw unsupportedError('the key of list.sort()');
    const backwards = isTruthy(reverse);
    list.sort((left, right) => (backwards ? compare(right, left) : compare(left, right)));
    return null;
  }),
  of<Value[]>('copy', [], list => [...list]),
  of<Value[]>('clear', [], list => (list.splice(0), null)),
]);

/** Methods that change what they are called on. */
export const MUTATORS: ReadonlySet<string> = new Set(
  'append extend insert pop remove reverse sort clear update popitem setdefault __setitem__'.split(' '),
);
