import { ExactNumber } from '../../model/exact-number.ts';
import type { Plain } from '../../model/module.ts';
import { requireDefined } from './errors.ts';
import { isMapping, pairsOf, VerbatimText } from './kinds.ts';
import { repr, str } from './repr.ts';
import { Float, type Value } from './value.ts';

/** A dict's key as json.dumps writes it. */
export const jsonKey = (key: Value): string => {
  if (key === null) return 'null';
  if (typeof key === 'boolean') return String(key);
  return key instanceof Float ? repr(key) : str(key);
};

/** A value as a module's arguments take it: JSON. Tuples become arrays; an undefined raises E_UNDEFINED. */
export const toPlain = (value: Value): Plain => {
  const given = requireDefined(value);
  if (given === null || typeof given === 'boolean' || typeof given === 'number' || typeof given === 'string') return given;
  if (typeof given === 'bigint') return new ExactNumber(String(given));
  if (given instanceof Float) return Number.isInteger(given.value) ? new ExactNumber(repr(given)) : given.value;
  if (given instanceof VerbatimText) return given.text;
  if (Array.isArray(given)) return Array.from(given, toPlain);
  if (isMapping(given)) return Object.fromEntries(pairsOf(given).map(([key, item]) => [jsonKey(key), toPlain(item)]));
  return str(given);
};
