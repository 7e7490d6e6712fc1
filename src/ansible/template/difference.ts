import { KplayError } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import { typeName } from '../value/kinds.ts';
import { repr } from '../value/repr.ts';
import type { Value } from '../value/value.ts';
import { type Semantics, semanticsOf } from './semantics.ts';

/** A result that ansible-core 2.18 and 2.19 make differently. */
export interface Difference {
  /** `a str in ansible-core 2.18, an int in 2.19`. Types alone: a value may be a secret. */
  readonly message: string;
  /** The template, unless it is a file. */
  readonly text?: string;
  readonly at?: Source;
}
export type OnDifference = (difference: Difference) => void;

const article = (noun: string): string => `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
/** The type of a result, and its value as text. */
const outcome = (make: () => Value): readonly [kind: string, value: string] => {
  try {
    const value = make();
    return [typeName(value), repr(value)];
  } catch (error) {
    if (error instanceof KplayError) return ['error', ''];
    throw error;
  }
};
const compareSemantics = (make: (semantics: Semantics) => Value): string | undefined => {
  const [[before, old], [after, recent]] = [outcome(() => make(semanticsOf['2.18'])), outcome(() => make(semanticsOf['2.19']))];
  if (before === after && old === recent) return undefined;
  if (before === after) return `a different ${after} in ansible-core 2.19 than in 2.18`;
  return `${article(before)} in ansible-core 2.18, ${article(after)} in 2.19`;
};
/** How the results made of the same pieces differ; undefined if they do not. `ended` gives a result the newlines of its template. */
export const resultDifference = (pieces: readonly Value[], isFile: boolean, ended: (result: Value) => Value): string | undefined =>
  compareSemantics(({ joinText, joinFile, convertFor, fileText }) =>
    isFile ? fileText(ended(joinFile(pieces))) : convertFor.value(ended(joinText(pieces))),
  );
/** The same of a condition's value. */
export const conditionDifference = (value: Value): string | undefined => compareSemantics(({ conditionHolds }) => conditionHolds(value));
