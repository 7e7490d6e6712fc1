import { type ErrorCode, KplayError } from '../../../model/errors.ts';

/** A word of a command line and where its text ends in it. */
interface Word {
  readonly value: string;
  readonly end: number;
}
interface ShlexOptions {
  /** A `#` outside quotes begins a comment. */
  readonly comments?: boolean;
  /** What an open quote or a trailing backslash is: E_ARGS, if it is not said. */
  readonly code?: ErrorCode;
}

const TOKEN = /\\([^]?)|'([^']*)('?)|"((?:\\[^]|[^"\\])*)("?)|[ \t\r\n]+|[^\\'" \t\r\n]+/g;

/**
 * Words as Python's shlex.split() finds them: nothing is expanded, and a backslash before a newline keeps the newline. Fails with Python's own
 * messages.
 */
export const shlexWords = (line: string, { comments = false, code = 'E_ARGS' }: ShlexOptions = {}): readonly Word[] => {
  const words: Word[] = [];
  let word: string | undefined;
  let end = 0;
  const finish = (): void => {
    if (word !== undefined) words.push({ value: word, end });
    word = undefined;
  };
  for (const match of line.matchAll(TOKEN)) {
    const [token, ...quoted] = match;
    const comment = comments && quoted.every(group => group === undefined) ? token.indexOf('#') : -1;
    const piece = comment < 0 ? pieceOf(match, code) : token.slice(0, comment) || undefined;
    if (piece === undefined) finish();
    else {
      word = (word ?? '') + piece;
      end = match.index + (comment < 0 ? token.length : comment);
    }
    if (comment >= 0) break;
  }
  finish();
  return words;
};

/** What one token adds to the word it is in; undefined for white space. */
const pieceOf = ([token, escaped, single, singleEnd, double, doubleEnd]: RegExpMatchArray, code: ErrorCode): string | undefined => {
  if (escaped === '') throw new KplayError(code, 'No escaped character');
  if (singleEnd === '' || doubleEnd === '') throw new KplayError(code, 'No closing quotation');
  if (escaped !== undefined) return escaped;
  if (single !== undefined) return single;
  if (double !== undefined) return double.replace(/\\(["\\])/g, '$1');
  return /^[ \t\r\n]/.test(token ?? '') ? undefined : token;
};

/** Only the words' values. */
export const shlexSplit = (line: string, options?: ShlexOptions): string[] => shlexWords(line, options).map(({ value }) => value);

/** Python's shlex.join(). */
export const shlexJoin = (words: readonly string[]): string =>
  words.map(word => (word !== '' && /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`)).join(' ');
