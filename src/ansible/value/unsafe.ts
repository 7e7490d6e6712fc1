import { VerbatimText } from './kinds.ts';
import type { Value } from './value.ts';

/** Text that is never templated (`!unsafe`): it behaves as the str it holds, and nothing evaluates what is in it. */
export class UnsafeText extends VerbatimText {}

const markTexts = (value: Value, such: (text: string) => boolean): Value => {
  if (typeof value === 'string') return such(value) ? new UnsafeText(value) : value;
  if (Array.isArray(value)) return value.map(item => markTexts(item, such));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, markTexts(item, such)]));
  return value;
};
/** Marks every text in a value that a template would look into; any other text is safe as it is. */
export const markUnsafe = (value: Value): Value => markTexts(value, text => /\{[{%#]/.test(text));
/** Marks every text in a value: conditions made of it would evaluate any other, too. */
export const markAllUnsafe = (value: Value): Value => markTexts(value, () => true);
