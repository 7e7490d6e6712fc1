import { checkProduct } from '../budget.ts';
import { evaluationError } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isList, isMapping, pairsOf, isSequence, isText } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { Tuple, type Value } from '../../value/value.ts';
import type { EvaluationContext, Lookup } from '../evaluation.ts';
import type { Lookups } from './define.ts';
import { stripped } from './text.ts';
import { subelements } from './subelements.ts';

/** One level, as with_items. */
const flattened = (terms: readonly Value[]): Value[] => terms.flatMap(term => (isSequence(term) ? [...term] : [term]));
/** A term as a list: a dict stands for its keys, and any other single value for a list of one. */
const listOf = (term: Value): readonly Value[] => {
  if (typeof term === 'string') return [stripped(term)];
  return Array.isArray(term) || isMapping(term) ? iterate(term) : [term];
};

const unwrapped = (term: Value): Value => (isList(term) && term.length === 1 ? unwrapped(term[0]!) : term);
/** All levels. As in Ansible, the text `None` or `null` ends its list. */
const deeply = (terms: readonly Value[]): Value[] => {
  const items = terms.map(unwrapped);
  const end = items.findIndex(item => isText(item) && ['None', 'null'].includes(str(item)));
  return items
    .slice(0, end < 0 ? undefined : end)
    .flatMap(item => (isSequence(item) ? deeply(item) : isText(item) ? listOf(item) : [item]));
};

const pairs = (term: Value): Value[] => {
  if (!isMapping(term)) throw evaluationError('with_dict expects a dict');
  return pairsOf(term).map(
    ([key, value]): Value =>
      new Map<Value, Value>([
        ['key', key],
        ['value', value],
      ]),
  );
};

/** As in Ansible, a row is flattened by one more level for each list that follows. */
const nested: Lookup = terms => {
  const lists = terms.map(listOf);
  const [first, ...rest] = lists;
  if (!first) throw evaluationError('with_nested requires at least one element in the nested list');
  checkProduct(lists.map(list => [...list]));
  return rest
    .reduce((rows, list) => rows.flatMap((row): Value[] => list.map(item => flattened([row, item]))), first)
    .map(row => flattened(iterate(row)));
};
const cartesian: Lookup = terms => {
  if (terms.length === 0) throw evaluationError('with_cartesian requires at least one element in each list');
  const lists = terms.map(term => [...listOf(term)]);
  checkProduct(lists);
  return lists.reduce<Value[][]>((rows, list) => rows.flatMap(row => list.map(item => [...row, ...flattened([item])])), [[]]);
};
const together: Lookup = terms => {
  if (terms.length === 0) throw evaluationError('with_together requires at least one element in each list');
  const lists = terms.map(listOf);
  const size = Math.max(...lists.map(list => list.length));
  return Array.from({ length: size }, (_, at) => flattened(lists.map(list => list[at] ?? null)));
};

const patternsOf = (term: Value): string[] => (isList(term) ? term.flatMap(patternsOf) : [str(term)]);
const inventoryHostNames: Lookup = (terms, _, context) => context.io.hostNames(terms.flatMap(patternsOf));
const randomChoice = (terms: readonly Value[], context: EvaluationContext): Value[] => {
  context.rejectIfSpeculative('random_choice');
  const item = terms[Math.floor(context.io.random() * terms.length)];
  return item === undefined ? [] : [item];
};

export const listLookups: Lookups = {
  items: flattened,
  list: terms => terms,
  flattened: deeply,
  indexed_items: terms => flattened(terms).map((item, at) => Tuple.fromItems([at, item])),
  dict: terms => terms.flatMap(pairs),
  nested,
  cartesian,
  together,
  subelements,
  inventory_hostnames: inventoryHostNames,
  random_choice: (terms, _, context) => randomChoice(terms, context),
};
