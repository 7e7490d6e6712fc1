import type { Value } from './value.ts';

/** Ansible's `hash_behaviour = merge`: two dicts become one, at any depth, and of all else the higher one counts (ansible.utils.vars.merge_hash). */
export const merged = (low: Value | undefined, high: Value): Value => {
  if (!(low instanceof Map && high instanceof Map)) return high;
  const result = new Map(low);
  for (const [key, value] of high) result.set(key, merged(low.get(key), value));
  return result;
};
