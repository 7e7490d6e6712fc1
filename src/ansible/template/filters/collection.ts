import { getItem } from '../../value/access.ts';
import { applyOperator } from '../../value/arithmetic.ts';
import { integerArgument } from '../../value/call.ts';
import { compare, equals, inOrder } from '../../value/compare.ts';
import { evaluationError, requireDefined, uncaughtError } from '../../value/errors.ts';
import { iterate, length } from '../../value/iterate.ts';
import { isList, isNumber, isString, isText, NamedTuple, textOf, isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { Float, Undefined, type Value } from '../../value/value.ts';
import { type RandomBelow, randomBelow } from '../random.ts';
import type { Filter } from '../evaluation.ts';
import { attributeGetter, comparisonKey, type Filters, foldCase, defineFilter } from './define.ts';
import { setFilters } from './set.ts';
import { shapeFilters } from './shape.ts';

const sorted = (items: readonly Value[], key: (item: Value) => Value, reverse: boolean): Value[] =>
  items
    .map(item => ({ item, key: key(item) }))
    .toSorted((left, right) => (reverse ? compare(right.key, left.key) : compare(left.key, right.key)))
    .map(({ item }) => item);
/** `a,b.c` sorts by several attributes. */
const keyedByAll = (attribute: Value, caseSensitive: boolean): ((item: Value) => Value) => {
  const names = isText(attribute) ? textOf(attribute).split(',') : [attribute];
  const getters = names.map(name => comparisonKey(name, caseSensitive));
  const [only] = getters;
  return getters.length === 1 && only ? only : item => getters.map(get => get(item));
};

const extreme = (which: 'min' | 'max'): Filter =>
  defineFilter(['case_sensitive', 'attribute'], (input, [caseSensitive = false, attribute = null]) => {
    const items = iterate(input);
    const key = comparisonKey(attribute, isTruthy(caseSensitive));
    let best = items[0];
    if (best === undefined) return new Undefined('No aggregated item, sequence was empty.');
    for (const item of items.slice(1)) if (inOrder(which === 'min' ? '<' : '>', key(item), key(best))) best = item;
    return best;
  });

/** What map and select go through: nothing at all for anything empty, None included. */
const itemsOf = (input: Value): readonly Value[] => (isTruthy(input) ? iterate(input) : []);

/** The error for a filter or test that only the evaluation has named. */
const notLoaded = (name: string): Error => {
  const reason = /^\w+(\.\w+)*$/.test(name) ? name : `invalid plugin name: ansible.builtin.${name}`;
  return uncaughtError('TemplateSyntaxError', `Could not load "${name}": '${reason}'`);
};

const mapFilter: Filter = (input, args, named, context) => {
  const items = itemsOf(input);
  const attribute = named.get('attribute');
  if (args.length === 0 && attribute !== undefined) return items.map(attributeGetter(attribute, named.get('default')));
  const [name = null, ...rest] = args;
  if (name === null) throw evaluationError('map requires a filter argument');
  const filter = context.services.filter(str(name));
  if (!filter) throw notLoaded(str(name));
  return items.map(item => filter(item, rest, named, context));
};
/** select, reject, selectattr and rejectattr. */
const selection =
  (keep: boolean, byAttribute: boolean): Filter =>
  (input, args, named, context) => {
    const [attribute = null] = args;
    if (byAttribute && attribute === null) throw evaluationError('Missing parameter for attribute name');
    const get = byAttribute ? attributeGetter(attribute) : (item: Value): Value => item;
    const [name, ...rest] = byAttribute ? args.slice(1) : args;
    if (name === undefined) return itemsOf(input).filter(item => isTruthy(get(item)) === keep);
    const test = context.services.test(str(name));
    if (!test) throw notLoaded(str(name));
    return itemsOf(input).filter(item => test(get(item), rest, named, context) === keep);
  };

const groupBy = (input: Value, attribute: Value, otherwise: Value, caseSensitive: boolean): Value => {
  const get = attributeGetter(attribute, otherwise);
  const key = (item: Value): Value => (caseSensitive ? get(item) : foldCase(get(item)));
  const groups: { key: Value; items: Value[] }[] = [];
  for (const item of sorted(iterate(input), key, false)) {
    const last = groups.at(-1);
    const of = key(item);
    if (last && equals(last.key, of)) last.items.push(item);
    else groups.push({ key: of, items: [item] });
  }
  return groups.map(({ key: of, items }) => NamedTuple.fromRecord({ grouper: caseSensitive ? of : get(items[0] ?? null), list: items }));
};

const randomItem = (input: Value, from: Value, by: Value, below: RandomBelow): Value => {
  const value = requireDefined(input);
  if (typeof value === 'number') {
    const [start, step] = [integerArgument(from, 0), integerArgument(by, 1) || 1];
    const choices = Math.ceil((value - start) / step);
    if (choices <= 0) throw evaluationError(`empty range for randrange() (${start}, ${value}, ${value - start})`);
    return start + step * below(choices);
  }
  if (value === null || value instanceof Float) throw evaluationError('random can only be used on sequences and integers');
  if (isTruthy(from) || isTruthy(by)) throw evaluationError('start and step can only be used with integer values');
  const items = iterate(value);
  const item = items.length === 0 ? undefined : items[below(items.length)];
  if (item === undefined) throw evaluationError('Cannot choose from an empty sequence');
  return item;
};
/** What is no sequence comes back as it is. */
const shuffled = (input: Value, below: RandomBelow): Value => {
  if (input === null || typeof input === 'boolean' || isNumber(input)) return input;
  const items = [...iterate(input)];
  for (let at = items.length - 1; at > 0; at--) {
    const other = below(at + 1);
    [items[at], items[other]] = [items[other] ?? null, items[at] ?? null];
  }
  return items;
};

const reversed = (input: Value): Value => {
  const value = requireDefined(input);
  return isString(value) ? [...textOf(value)].reverse().join('') : [...iterate(value)].reverse();
};
const firstOf = (input: Value, which: 'first' | 'last'): Value => {
  const items = iterate(input);
  const item = items.at(which === 'first' ? 0 : -1);
  return item === undefined ? new Undefined(`No ${which} item, sequence was empty.`) : item;
};

export const collectionFilters: Filters = {
  ...setFilters,
  ...shapeFilters,
  list: defineFilter([], input => [...iterate(input)]),
  first: defineFilter([], input => firstOf(input, 'first')),
  last: defineFilter([], input => firstOf(input, 'last')),
  length: defineFilter([], length),
  count: defineFilter([], length),
  join: defineFilter(['d', 'attribute'], (input, [glue = '', attribute = null]) => {
    const get = attributeGetter(attribute);
    return iterate(input)
      .map(item => str(get(item)))
      .join(str(glue));
  }),
  sort: defineFilter(['reverse', 'case_sensitive', 'attribute'], (input, [reverse = false, caseSensitive = false, attribute = null]) =>
    sorted(iterate(input), keyedByAll(attribute, isTruthy(caseSensitive)), isTruthy(reverse)),
  ),
  min: extreme('min'),
  max: extreme('max'),
  sum: defineFilter(['attribute', 'start'], (input, [attribute = null, start = 0]) =>
    iterate(input)
      .map(attributeGetter(attribute))
      .reduce<Value>((total, item) => applyOperator('+', total, item), start),
  ),
  reverse: defineFilter([], reversed),
  map: mapFilter,
  select: selection(true, false),
  reject: selection(false, false),
  selectattr: selection(true, true),
  rejectattr: selection(false, true),
  groupby: defineFilter(
    ['attribute', 'default', 'case_sensitive'],
    (input, [attribute = null, otherwise = null, caseSensitive = false], { native }) =>
      // Natively an item without the attribute is an error before the default is looked at.
      groupBy(input, attribute, native ? null : otherwise, isTruthy(caseSensitive)),
    1,
  ),
  extract: defineFilter(
    ['container', 'morekeys'],
    (input, [container = null, more = null]) =>
      [input, ...(more === null ? [] : isList(more) ? more : [more])].reduce<Value>((value, key) => getItem(value, key), container),
    1,
  ),
  random: defineFilter(['start', 'step', 'seed'], (input, [start = null, step = null, seed = null], context) =>
    randomItem(input, start, step, randomBelow(seed, 'random', context)),
  ),
  shuffle: defineFilter(['seed'], (input, [seed = null], context) =>
    shuffled(input, randomBelow(isTruthy(seed) ? seed : null, 'shuffle', context)),
  ),
};
