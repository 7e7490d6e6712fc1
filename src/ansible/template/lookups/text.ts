import { NO_NAMED_ARGUMENTS } from '../../value/call.ts';
import { str } from '../../value/repr.ts';
import { textMethods } from '../../value/text/methods.ts';

/** Python's whitespace is not JavaScript's: a byte order mark stays. */
export const stripped = (text: string, method: 'strip' | 'lstrip' | 'rstrip' = 'strip'): string =>
  str(textMethods.get(method)!(text, [], NO_NAMED_ARGUMENTS));

/** Python's `bytes.splitlines`, which knows fewer line breaks than that of `str`. */
export const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/(?:\r\n|\r|\n)$/, '').split(/\r\n|\r|\n/));
