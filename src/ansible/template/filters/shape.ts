import { checkItems, checkProduct } from '../budget.ts';
import { getItem } from '../../value/access.ts';
import { integerArgument } from '../../value/call.ts';
import { requireDefined, evaluationError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isList, isSequence, isText, textOf, isTruthy } from '../../value/kinds.ts';
import { repr, str } from '../../value/repr.ts';
import { Tuple, Undefined, type Value } from '../../value/value.ts';
import { type Filters, defineFilter } from './define.ts';

const zipped = (lists: readonly (readonly Value[])[], size: number, fill: Value): Value[] =>
  Array.from({ length: size }, (_, at) =>
    Tuple.fromItems(
      lists.map(list => {
        const item = list[at];
        return item === undefined ? fill : item;
      }),
    ),
  );
const product = (lists: readonly (readonly Value[])[]): Value[] => {
  checkProduct(lists);
  return lists
    .reduce<Value[][]>((rows, list) => rows.flatMap(row => list.map(item => [...row, item])), [[]])
    .map(row => Tuple.fromItems(row));
};
/** Rows of `size` out of `count` items. */
const checkChoices = (kind: 'combinations' | 'permutations', count: number, size: number): void => {
  if (size < 0) throw evaluationError('r must be non-negative');
  if (size > count) return;
  const factors = kind === 'combinations' ? Math.min(size, count - size) : size;
  let rows = 1;
  for (let at = 0; at < factors; at++) rows = (rows * (count - at)) / (kind === 'combinations' ? at + 1 : 1);
  checkItems(`the list of ${kind}`, rows * (size + 1));
};
const combinations = (items: readonly Value[], size: number): Value[][] => {
  if (size === 0) return [[]];
  const firsts = items.slice(0, Math.max(0, items.length - size + 1));
  return firsts.flatMap((item, at) => combinations(size === 1 ? [] : items.slice(at + 1), size - 1).map(rest => [item, ...rest]));
};
const permutations = (items: readonly Value[], size: number): Value[][] => {
  if (size === 0) return [[]];
  if (size > items.length) return [];
  return items.flatMap((item, at) => permutations(size === 1 ? [] : items.toSpliced(at, 1), size - 1).map(rest => [item, ...rest]));
};

const flatten = (items: readonly Value[], levels: number | undefined, skipNulls: boolean): Value[] =>
  items.flatMap(item => {
    if (skipNulls && (item === null || item === 'None' || item === 'null')) return [];
    if (!isSequence(item)) return [item];
    if (levels === undefined) return flatten(item, undefined, skipNulls);
    return levels >= 1 ? flatten(item, levels - 1, skipNulls) : [item];
  });

const batch = (items: readonly Value[], size: number, fill: Value): Value[] => {
  // Jinja never fills a batch of such a size: all items go into one.
  if (size < 1) return items.length === 0 ? [] : [...(size === 0 ? [[]] : []), [...items]];
  if (fill !== null) checkItems('the batch', size);
  const rows: Value[][] = [];
  for (let at = 0; at < items.length; at += size) rows.push(items.slice(at, at + size));
  const last = rows.at(-1);
  while (fill !== null && last && last.length < size) last.push(fill);
  return rows;
};
/** Jinja's slice: `count` columns, the first ones longer by one. */
const columns = (items: readonly Value[], count: number, fill: Value): Value[] => {
  checkItems('the list of slices', count);
  const size = Math.floor(items.length / count);
  const longer = items.length % count;
  return Array.from({ length: count }, (_, at) => {
    const start = at * size + Math.min(at, longer);
    const part = items.slice(start, start + size + (at < longer ? 1 : 0));
    if (fill !== null && at >= longer) part.push(fill);
    return part;
  });
};

const subelements = (input: Value, path: Value, skipMissing: boolean): Value => {
  const source = requireDefined(input);
  const elements = source instanceof Map ? [...source.values()] : isList(source) ? source : undefined;
  if (!elements) throw evaluationError('obj must be a list of dicts or a nested dict');
  if (!isList(path) && !isText(path)) throw evaluationError('subelements must be a list or a string');
  const keys = isList(path) ? path : textOf(path).split('.');
  return elements.flatMap(element => {
    let values: Value = element;
    for (const key of keys) {
      if (!(values instanceof Map)) throw evaluationError(`the key ${str(key)} should point to a dictionary, got '${str(values)}'`);
      const next: Value = getItem(values, key);
      if (next instanceof Undefined || !values.has(key)) {
        if (skipMissing) return [];
        throw evaluationError(`could not find ${repr(key)} key in iterated item ${repr(values)}`);
      }
      values = next;
    }
    if (!isList(values)) throw evaluationError(`the key ${repr(keys.at(-1) ?? null)} should point to a list, got ${repr(values)}`);
    return values.map(value => Tuple.fromItems([element, value]));
  });
};

/** Filters that give lists another shape: pairs, rows, columns, combinations. */
export const shapeFilters: Filters = {
  zip: (input, args) => {
    const lists = [input, ...args].map(iterate);
    return zipped(lists, Math.min(...lists.map(list => list.length)), null);
  },
  zip_longest: (input, args, named) => {
    const lists = [input, ...args].map(iterate);
    return zipped(lists, Math.max(...lists.map(list => list.length)), named.get('fillvalue') ?? null);
  },
  product: (input, args, named) => {
    const lists = [input, ...args].map(iterate);
    const repeat = integerArgument(named.get('repeat'), 1);
    checkItems('the product', repeat * lists.length);
    return product(Array.from({ length: repeat }, () => lists).flat());
  },
  combinations: defineFilter(
    ['r'],
    (input, [r]) => {
      const [items, size] = [iterate(input), integerArgument(r, 0)];
      checkChoices('combinations', items.length, size);
      return combinations(items, size).map(row => Tuple.fromItems(row));
    },
    1,
  ),
  permutations: defineFilter(['r'], (input, [r]) => {
    const items = iterate(input);
    const size = integerArgument(r, items.length);
    checkChoices('permutations', items.length, size);
    return permutations(items, size).map(row => Tuple.fromItems(row));
  }),
  flatten: defineFilter(['levels', 'skip_nulls'], (input, [levels, skip = true]) =>
    flatten(iterate(input), levels === undefined || levels === null ? undefined : integerArgument(levels, 0), isTruthy(skip)),
  ),
  batch: defineFilter(['linecount', 'fill_with'], (input, [size, fill = null]) => batch(iterate(input), integerArgument(size, 1), fill), 1),
  slice: defineFilter(
    ['slices', 'fill_with'],
    (input, [count, fill = null]) => columns(iterate(input), integerArgument(count, 1), fill),
    1,
  ),
  subelements: defineFilter(
    ['subelements', 'skip_missing'],
    (input, [path = '', skip = false]) => subelements(input, path, isTruthy(skip)),
    1,
  ),
};
