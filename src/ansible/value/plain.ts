import { ExactNumber } from '../../model/exact-number.ts';
import { orderedFields } from '../../model/json.ts';
import type { Plain } from '../../model/module.ts';
import { Moment } from './datetime.ts';
import { requireDefined } from './errors.ts';
import { isMapping, isNumber, pairsOf, VerbatimText } from './kinds.ts';
import { repr, str } from './repr.ts';
import { Float, TYPED_KEYS, type Value } from './value.ts';

/** A dict's key as json.dumps writes it. */
export const jsonKey = (key: Value): string => {
  if (key === null) return 'null';
  if (typeof key === 'boolean') return String(key);
  return key instanceof Float ? repr(key) : str(key);
};

const toFields = (pairs: readonly (readonly [Value, Value])[]): Plain => {
  const fields = orderedFields(pairs.map(([key, item]) => [jsonKey(key), toPlain(item)]));
  const typed = pairs.filter(([key]) => key === null || isNumber(key));
  return typed.length === 0
    ? fields
    : Object.defineProperty(fields, TYPED_KEYS, { value: new Map(typed.map(([key]) => [jsonKey(key), key])) });
};

/** A value as a module's arguments take it: JSON. Tuples become arrays; an undefined raises E_UNDEFINED. */
export const toPlain = (value: Value): Plain => {
  const given = requireDefined(value);
  if (given === null || typeof given === 'boolean' || typeof given === 'number' || typeof given === 'string') return given;
  if (typeof given === 'bigint') return new ExactNumber(String(given));
  if (given instanceof Float) return Number.isInteger(given.value) ? new ExactNumber(repr(given)) : given.value;
  if (given instanceof VerbatimText) return given.text;
  if (Array.isArray(given)) return Array.from(given, toPlain);
  if (isMapping(given)) return toFields(pairsOf(given));
  // As Ansible's JSON encoder writes it.
  return given instanceof Moment ? given.isoformat() : str(given);
};
