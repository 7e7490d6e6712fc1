import { compare } from '../../value/compare.ts';
import { CalendarDate, DateTime } from '../../value/datetime.ts';
import { isMapping, isText, type Mapping, pairsOf, textOf } from '../../value/kinds.ts';
import { floatRepr, str } from '../../value/repr.ts';
import { Float, type Value } from '../../value/value.ts';
import { VaultedText } from '../../value/vaulted.ts';

/** A value that is written as one text. */
export interface Scalar {
  readonly text: string;
  /** It is a str: written without quotes only if YAML would not read another type. */
  readonly isString: boolean;
}
export const scalarOf = (value: Value): Scalar | undefined => {
  if (isText(value)) return { text: textOf(value), isString: true };
  if (value === null) return { text: 'null', isString: false };
  if (typeof value === 'boolean' || typeof value === 'number' || typeof value === 'bigint') return { text: String(value), isString: false };
  if (value instanceof Float) return { text: floatText(value.value), isString: false };
  return value instanceof DateTime || value instanceof CalendarDate ? { text: str(value), isString: false } : undefined;
};
const floatText = (value: number): string => {
  if (Number.isNaN(value)) return '.nan';
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf';
  const text = floatRepr(value);
  // Without a point YAML 1.1 would read a text.
  return text.includes('.') || !text.includes('e') ? text : text.replace('e', '.0e');
};

const sorted = (pairs: readonly [Value, Value][]): readonly [Value, Value][] => {
  try {
    return pairs.toSorted(([left], [right]) => compare(left, right));
  } catch {
    // Keys of several types have no order: PyYAML leaves them as they are.
    return pairs;
  }
};
/** A mapping's pairs in the order in which they are written. */
export const orderedPairs = (mapping: Mapping, sortKeys: boolean): readonly (readonly [Value, Value])[] =>
  sortKeys ? sorted(pairsOf(mapping)) : pairsOf(mapping);

interface Anchor {
  readonly name: string;
  written: boolean;
}
export type Anchors = ReadonlyMap<Value, Anchor>;

/** Names for values that are found in several places, in the order in which they are found again (PyYAML's Serializer.anchor_node). */
export const anchorsIn = (root: Value, sortKeys: boolean): Anchors => {
  const seen = new Set<Value>();
  const anchors = new Map<Value, Anchor>();
  const walk = (value: Value): void => {
    if (!Array.isArray(value) && !isMapping(value) && !(value instanceof VaultedText) && !(value instanceof DateTime)) return;
    if (seen.has(value)) {
      if (!anchors.has(value)) anchors.set(value, { name: `id${String(anchors.size + 1).padStart(3, '0')}`, written: false });
      return;
    }
    seen.add(value);
    if (Array.isArray(value)) value.forEach(walk);
    else if (isMapping(value)) orderedPairs(value, sortKeys).flat().forEach(walk);
  };
  walk(root);
  return anchors;
};
