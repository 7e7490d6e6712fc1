import { evaluationError } from '../../value/errors.ts';
import { isDict, isList, isSequence, isText, textOf } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { type Dict, Tuple, type Value } from '../../value/value.ts';
import type { Lookup } from '../evaluation.ts';
import { isYes } from '../../value/boolean.ts';

const wrongTerms = (message = ''): Error => evaluationError(`subelements lookup expects a list of two or three items, ${message}`);

const isSkipped = (element: Dict): boolean => (element.get('skipped') ?? false) !== false;

/** An element with each item of the list that the keys lead to; the element itself loses that list. */
const pairsOf = (element: Dict, keys: readonly string[], skipMissing: boolean): Value[] => {
  const outer = new Map(element);
  let holder = outer;
  for (const [at, key] of keys.entries()) {
    const value = holder.get(key);
    if (value === undefined) {
      // As in Ansible, the next key is then looked for in the same dict.
      if (skipMissing) continue;
      throw evaluationError(`could not find '${key}' key in iterated item '${str(holder)}'`);
    }
    if (at === keys.length - 1) {
      if (!isList(value)) throw evaluationError(`the key ${key} should point to a list, got '${str(value)}'`);
      holder.delete(key);
      return value.map(item => Tuple.fromItems([outer, item]));
    }
    if (isDict(value)) {
      const inner = new Map(value);
      holder.set(key, inner);
      holder = inner;
    } else if (!skipMissing) throw evaluationError(`the key ${key} should point to a dictionary, got '${str(value)}'`);
  }
  return [];
};

/** ansible/plugins/lookup/subelements.py */
export const subelements: Lookup = terms => {
  const [given = null, path = null, flags = new Map()] = terms;
  const source = isSequence(given) || isDict(given) ? given : [given];
  if (terms.length < 2 || terms.length > 3) throw wrongTerms();
  if (!isText(path)) throw wrongTerms('first a dict or a list, second a string pointing to the subkey');
  if (!isDict(flags)) throw wrongTerms("the optional third item must be a dict with flags ('skip_missing',)");
  // A skipped task's result has no lists to offer.
  if (isDict(source) && isSkipped(source)) return [];
  const skipMissing = isYes(flags.get('skip_missing') ?? false);
  return (isDict(source) ? [...source.values()] : source).flatMap(element => {
    if (!isDict(element)) throw evaluationError(`subelements lookup expects a dictionary, got '${str(element)}'`);
    return isSkipped(element) ? [] : pairsOf(element, textOf(path).split('.'), skipMissing);
  });
};
