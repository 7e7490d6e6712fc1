import { contains } from '../../value/compare.ts';
import { evaluationError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isDict, isList, isNumber, isText, textOf, isTruthy, toNumber } from '../../value/kinds.ts';
import type { Value } from '../../value/value.ts';
import { comparisonKey, type Filters, defineFilter } from './define.ts';

/** The same for equal values, and mostly another for others. */
const hashOf = (value: Value): string => {
  if (isText(value)) return textOf(value);
  if (isNumber(value)) return String(toNumber(value));
  if (Array.isArray(value)) return value.map(hashOf).join();
  return value instanceof Map ? [...value.values()].map(hashOf).toSorted().join() : '';
};

/** Values under Python's `==`, lists and dicts too. Only those of one hash are compared, so the filters take linear time. */
class ValueSet {
  readonly #buckets = new Map<string, Value[]>();
  constructor(values: readonly Value[] = []) {
    for (const value of values) this.add(value);
  }
  has(value: Value): boolean {
    return contains(this.#bucketOf(value), value);
  }
  /** Returns whether it is new. */
  add(value: Value): boolean {
    const bucket = this.#bucketOf(value);
    if (contains(bucket, value)) return false;
    bucket.push(value);
    return true;
  }
  #bucketOf(value: Value): Value[] {
    const hash = hashOf(value);
    const bucket = this.#buckets.get(hash) ?? [];
    this.#buckets.set(hash, bucket);
    return bucket;
  }
}

/** Items that are equal to none before them. */
export const distinct = (items: readonly Value[], key: (item: Value) => Value = item => item): Value[] => {
  const seen = new ValueSet();
  return items.filter(item => seen.add(key(item)));
};
/** The distinct items of `left` that are in `right`, or those that are not. */
const sifted = (left: Value, right: Value, areIn: boolean): Value[] => {
  const [items, others] = [distinct(iterate(left)), new ValueSet(iterate(right))];
  return items.filter(item => others.has(item) === areIn);
};

/** What cannot be hashed is compared item by item, but not with these settings. */
const uniqueItems = (items: readonly Value[], attribute: Value, caseSensitive: Value): Value => {
  const key = comparisonKey(attribute, isTruthy(caseSensitive));
  const isUnhashable = (value: Value): boolean => isDict(value) || isList(value);
  if ((caseSensitive === false || isTruthy(attribute)) && items.some(item => isUnhashable(key(item))))
    throw evaluationError(
      "Jinja2's unique filter failed and we cannot fall back to Ansible's version as it does not support the parameters supplied",
    );
  return distinct(items, key);
};
/** Filters that take lists for sets. */
export const setFilters: Filters = {
  // Ansible's own order is that of Python's sets, random from run to run for texts: first seen is as good.
  union: defineFilter(['b'], (a, [b]) => distinct([...iterate(a), ...iterate(b ?? null)]), 1),
  intersect: defineFilter(['b'], (a, [b = null]) => sifted(a, b, true), 1),
  difference: defineFilter(['b'], (a, [b = null]) => sifted(a, b, false), 1),
  symmetric_difference: defineFilter(['b'], (a, [b = null]) => [...sifted(a, b, false), ...sifted(b, a, false)], 1),
  unique: defineFilter(['case_sensitive', 'attribute'], (input, [caseSensitive = null, attribute = null]) =>
    uniqueItems(iterate(input), attribute, caseSensitive),
  ),
};
