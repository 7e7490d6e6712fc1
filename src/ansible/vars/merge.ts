import { merged } from '../value/merge.ts';
import type { Value } from '../value/value.ts';

/** Mappings of variables as one; later ones win, or are merged into those before. */
export const mergedVars = <K extends Value>(all: readonly ReadonlyMap<K, Value>[], merges: boolean): Map<K, Value> => {
  const result = new Map<K, Value>();
  for (const vars of all) for (const [name, value] of vars) result.set(name, merges ? merged(result.get(name), value) : value);
  return result;
};
