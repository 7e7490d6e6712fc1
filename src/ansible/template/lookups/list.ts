import { checkItems, checkProduct } from '../budget.ts';
import { evaluationError, messageOf } from '../../value/errors.ts';
import { percentFormat } from '../../value/text/percent.ts';
import { isMapping, pairsOf, isSequence, isText, typeName } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { Tuple, type Value } from '../../value/value.ts';
import { type PythonRegex, pythonRegex } from '../../value/text/python-regex.ts';
import type { EvaluationContext } from '../evaluation.ts';
import type { Lookups } from './define.ts';
import type { Lookup } from '../evaluation.ts';
import { subelements } from './subelements.ts';

/** One level, as with_items. */
const flattened = (terms: readonly Value[]): Value[] => terms.flatMap(term => (isSequence(term) ? [...term] : [term]));
const deeply = (terms: readonly Value[]): Value[] =>
  terms.flatMap(term => {
    if (term === 'None' || term === 'null' || term === null) return [];
    return isSequence(term) ? deeply(term) : [term];
  });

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

const nested: Lookup = terms => {
  if (terms.length === 0) throw evaluationError('with_nested requires at least one element in the nested list');
  const lists = terms.map(term => (isSequence(term) ? [...term] : [term]));
  checkProduct(lists);
  return lists.reduce<Value[][]>(
    (rows, list) => rows.flatMap(row => list.map(item => [...row, ...(isSequence(item) ? item : [item])])),
    [[]],
  );
};
const together: Lookup = terms => {
  if (terms.length === 0) throw evaluationError('with_together requires at least one element in each list');
  const lists = terms.map(term => (isSequence(term) ? term : [term]));
  const size = Math.max(...lists.map(list => list.length));
  return Array.from({ length: size }, (_, at) => flattened(lists.map(list => (at < list.length ? (list[at] ?? null) : null))));
};
const NUMBER = '(0?x?[0-9a-f]+)';
const SHORTCUT = new RegExp(`^(?:${NUMBER}-)?${NUMBER}(?:/${NUMBER})?(?::(.+))?$`, 'i');
/** Python's int(text, 0), where a leading zero alone means octal. */
const number = (text: string | undefined, otherwise: number): number => {
  if (text === undefined) return otherwise;
  const value = Number(text.replace(/^(-?)0(?=\d)/, '$10o').replace(/^-(0[ox].*)$/, '$1'));
  if (!Number.isInteger(value)) throw evaluationError(`Invalid type for a number of with_sequence: '${text}'`);
  return /^-0[ox]/.test(text) ? -value : value;
};
const FIELDS = ['start', 'end', 'stride', 'count', 'format'] as const;
const fieldsOf = (term: string, named: ReadonlyMap<string, Value>): Map<string, string> => {
  const given = new Map([...named].map(([name, value]): [string, string] => [name, str(value)]));
  const [, start, end, stride, format] = SHORTCUT.exec(term) ?? [];
  if (end !== undefined) {
    for (const [name, value] of Object.entries({ start, end, stride, format })) if (value !== undefined) given.set(name, value);
    return given;
  }
  for (const [, name = '', quoted, bare = ''] of term.matchAll(/(\w+)=(?:["']([^"']*)["']|(\S*))/g)) given.set(name, quoted ?? bare);
  for (const name of given.keys())
    if (!FIELDS.some(field => field === name)) throw evaluationError(`unrecognized arguments to with_sequence: ['${name}']`);
  return given;
};
const oneSequence = (term: string, named: ReadonlyMap<string, Value>): Value[] => {
  const given = fieldsOf(term, named);
  const [start, stride] = [number(given.get('start'), 1), number(given.get('stride'), 1)];
  const format = given.get('format') ?? '%d';
  const count = given.has('count') ? number(given.get('count'), 0) : undefined;
  if (count === undefined && !given.has('end')) throw evaluationError('must specify count or end in with_sequence');
  if (count !== undefined && given.has('end')) throw evaluationError("can't specify both count and end in with_sequence");
  if (count === 0) return [];
  const end = count === undefined ? number(given.get('end'), 0) : start + count * stride - 1;
  if (stride > 0 && end < start) throw evaluationError('to count backwards make stride negative');
  if (stride < 0 && end > start) throw evaluationError("to count forward don't make stride negative");
  if (format.split('%').length !== 2) throw evaluationError(`bad formatting string: ${format}`);
  const length = stride === 0 ? 0 : Math.floor((end - start) / stride) + 1;
  checkItems('the sequence', length);
  return Array.from({ length }, (_, at) => percentFormat(format, start + at * stride));
};
const sequence: Lookup = (terms, named, { native }) =>
  (native && terms.length === 0 ? [''] : terms).flatMap(term => oneSequence(str(term), named));

const notText = (term: Value, its: string): Error =>
  evaluationError(`Invalid setting identifier, "${str(term)}" is not a string, ${its} a <class '${typeName(term)}'>`);
const searchPattern = (text: string): PythonRegex => {
  try {
    return pythonRegex(text);
  } catch (error) {
    throw evaluationError(`Unable to use "${text}" as a search parameter: ${messageOf(error)}`);
  }
};
const vars: Lookup = (terms, named, context) =>
  terms.map(term => {
    if (!isText(term)) throw notText(term, 'its');
    const value = context.scope.lookup(str(term));
    const otherwise = named.get('default');
    if (value !== undefined) return value;
    if (otherwise === undefined) throw evaluationError(`No variable found with this name: ${str(term)}`);
    return otherwise;
  });
const varNames: Lookup = (terms, _, context) => {
  const names = [...context.scope.names()];
  return terms.flatMap(term => {
    if (!isText(term)) throw notText(term, 'it is');
    const pattern = searchPattern(str(term));
    return names.filter(name => pattern.test(name));
  });
};
const inventoryHostNames: Lookup = (terms, _, context) => context.io.hostNames(terms.map(str).join(','));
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
  cartesian: nested,
  together,
  subelements,
  sequence,
  vars,
  varnames: varNames,
  inventory_hostnames: inventoryHostNames,
  random_choice: (terms, _, context) => randomChoice(terms, context),
};
