import type { Value } from '../value/value.ts';
import { PythonRandom } from './python-random.ts';
import type { EvaluationContext } from './evaluation.ts';

/** A random whole number, at least 0 and below the limit. */
export type RandomBelow = (limit: number) => number;

/** With a seed it gives the numbers that Python gives. Without one it is impure, and `what` names who asked. */
export const randomBelow = (seed: Value, what: string, context: EvaluationContext): RandomBelow => {
  if (seed === null) context.rejectIfSpeculative(what);
  const seeded = seed === null ? undefined : new PythonRandom(seed);
  return limit => (seeded ? seeded.below(limit) : Math.floor(context.io.random() * limit));
};
