import type { Value } from '../../value/value.ts';
import type { NamedArguments } from '../../value/call.ts';
import type { EvaluationContext } from '../evaluation.ts';

/** One answer for each term, or several; never changes anything but what its kind is for (password). */
export type Lookup = (terms: readonly Value[], named: NamedArguments, context: EvaluationContext) => readonly Value[];
export type Lookups = Readonly<Record<string, Lookup>>;
