import { TimeValue } from './datetime.ts';
import { evaluationError, undefinedError } from './errors.ts';
import { Bytes, isNumber, VerbatimText, toNumber, typeName } from './kinds.ts';
import { type Dict, Tuple, Undefined, type Value } from './value.ts';

const hasCanonicalText = (key: Value): boolean => isNumber(key) || key instanceof Tuple || key instanceof TimeValue || key instanceof Bytes;
/** Equal keys have equal texts. */
const canonical = (key: Value): string => {
  if (typeof key === 'bigint') return `#${key}`;
  if (isNumber(key)) return `#${toNumber(key)}`;
  if (key instanceof Tuple) return `(${key.map(canonical).join()})`;
  if (key instanceof TimeValue) return `${key.typeName}${key.position}`;
  if (key instanceof Bytes) return `b${key.bytes.toString('hex')}`;
  return typeof key === 'string' ? JSON.stringify(key) : '';
};

/** A key as the Map holds it: equal Python keys (1, 1.0 and True; equal tuples) are one key. */
const storedKey = (dict: Dict, key: Value): Value => {
  if (typeof key === 'string') return key;
  if (key instanceof VerbatimText && !(key instanceof Bytes)) return key.text;
  if (dict.has(key)) return key;
  if (key instanceof Undefined) throw undefinedError(key);
  if (key instanceof Map || (Array.isArray(key) && !(key instanceof Tuple))) throw evaluationError(`unhashable type: '${typeName(key)}'`);
  if (!hasCanonicalText(key)) return key;
  const wanted = canonical(key);
  for (const other of dict.keys()) {
    // Plain numbers were compared by `has`.
    if (typeof other === 'number' && typeof key === 'number') continue;
    if (hasCanonicalText(other) && canonical(other) === wanted) return other;
  }
  return key;
};

/** dict[key]; undefined when there is none. An unhashable key is a TypeError. */
export const getValue = (dict: Dict, key: Value): Value | undefined => dict.get(storedKey(dict, key));
export const hasKey = (dict: Dict, key: Value): boolean => dict.has(storedKey(dict, key));
export const setValue = (dict: Dict, key: Value, value: Value): void => void dict.set(storedKey(dict, key), value);
export const deleteKey = (dict: Dict, key: Value): boolean => dict.delete(storedKey(dict, key));

/** dict(pairs). */
export const dictOf = (pairs: Iterable<readonly [Value, Value]>): Dict => {
  const dict: Dict = new Map();
  for (const [key, value] of pairs) setValue(dict, key, value);
  return dict;
};
