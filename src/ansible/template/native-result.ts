import { withoutCollection } from '../../model/builtin.ts';
import type { NamedArguments } from '../value/call.ts';
import { Moment } from '../value/datetime.ts';
import { evaluationError, undefinedError } from '../value/errors.ts';
import { isMapping, pairsOf, RangeOrView, VerbatimText, typeName } from '../value/kinds.ts';
import { OMIT } from '../value/omit.ts';
import { str } from '../value/repr.ts';
import { Float, Tuple, Undefined, type Value } from '../value/value.ts';
import type { JoinPieces } from './result.ts';

/** Results as ansible-core 2.19 makes them (ansible/_internal/_templating/_jinja_bits.py). */

/** Filters and tests that handle undefined arguments themselves. */
const TAKE_UNDEFINED: ReadonlySet<string> = new Set(['default', 'd', 'mandatory', 'ternary', 'type_debug', 'defined', 'undefined']);
export const takesUndefined = (plugin: string): boolean => TAKE_UNDEFINED.has(withoutCollection(plugin));
/** All other filters and tests return the first undefined value they are given, so that `default` can handle it in the end. */
export const firstUndefined = (values: readonly Value[], named: NamedArguments): Undefined | undefined =>
  [...values, ...named.values()].find((value): value is Undefined => value instanceof Undefined && !value.lenient);

const isNotOmitted = (value: Value): boolean => value !== OMIT;
/** As a piece of a text: tuples print as lists. */
const toPiece = (value: Value): Value => {
  if (Array.isArray(value) && !(value instanceof RangeOrView)) return Array.from(value.filter(isNotOmitted), toPiece);
  if (!(value instanceof Map)) return value;
  return new Map([...value].filter(([, item]) => isNotOmitted(item)).map(([key, item]) => [key, toPiece(item)]));
};
/** A single piece is the result and keeps its type; several are joined as text. Pieces that are None do not count; without any other the result is None. */
export const nativeResult: JoinPieces = pieces => {
  const given = pieces.filter(piece => piece !== null);
  const [only = null] = given;
  return given.length <= 1
    ? only
    : given
        .filter(isNotOmitted)
        .map(piece => str(toPiece(piece)))
        .join('');
};

const unsupportedType = (value: Value): Error => evaluationError(`Type '${typeName(value)}' is unsupported for variable storage.`);
const toStorableList = (items: Value[]): Value => {
  if (items instanceof RangeOrView && items.typeName === 'range') throw unsupportedType(items);
  const list = Array.from(items.filter(isNotOmitted), toStorable);
  const isList = !(items instanceof Tuple || items instanceof RangeOrView);
  return isList && list.length === items.length && list.every((item, at) => item === items[at]) ? items : list;
};
/** A result as variables hold it: tuples become lists, and what no YAML could say is E_TEMPLATE. */
export const toStorable = (value: Value): Value => {
  if (value === null || typeof value !== 'object' || value instanceof Float || value instanceof Moment || value === OMIT) return value;
  if (value instanceof VerbatimText) return value.text;
  if (Array.isArray(value)) return toStorableList(value);
  if (value instanceof Map) {
    const items = [...value].filter(([, item]) => isNotOmitted(item)).map(([key, item]): [Value, Value] => [key, toStorable(item)]);
    return items.length === value.size && items.every(([key, item]) => item === value.get(key)) ? value : new Map(items);
  }
  if (value instanceof Undefined && !value.lenient) throw undefinedError(value);
  if (!isMapping(value)) throw unsupportedType(value);
  return new Map(pairsOf(value).map(([key, item]): [Value, Value] => [key, toStorable(item)]));
};
