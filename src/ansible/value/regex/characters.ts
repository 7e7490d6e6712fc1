export type CharacterTest = (code: number) => boolean;
export type PositionTest = (text: string, at: number) => boolean;

export const NEWLINE = 10;

/** The UTF-16 units of a code point. */
export const sizeOf = (code: number): number => (code > 0xffff ? 2 : 1);
/** Where the code point before `at` starts. */
export const stepBack = (text: string, at: number): number => (at > 1 && (text.codePointAt(at - 2) ?? 0) > 0xffff ? at - 2 : at - 1);

const isAsciiDigit: CharacterTest = code => code >= 48 && code <= 57;
const isAsciiLetter: CharacterTest = code => (code >= 65 && code <= 90) || (code >= 97 && code <= 122);
const isAsciiWord: CharacterTest = code => isAsciiLetter(code) || isAsciiDigit(code) || code === 95;
const isAsciiSpace: CharacterTest = code => code === 32 || (code >= 9 && code <= 13);
const beyondAscii = (code: number, pattern: RegExp): boolean => code > 127 && pattern.test(String.fromCodePoint(code));

const ASCII_CLASSES = { d: isAsciiDigit, w: isAsciiWord, s: isAsciiSpace } as const;
const UNICODE_CLASSES: Readonly<Record<keyof typeof ASCII_CLASSES, CharacterTest>> = {
  d: code => isAsciiDigit(code) || beyondAscii(code, /\p{Nd}/u),
  w: code => isAsciiWord(code) || beyondAscii(code, /[\p{L}\p{N}]/u),
  s: code => isAsciiSpace(code) || (code >= 28 && code <= 31) || beyondAscii(code, /[\x85\p{Z}]/u),
};

/** `\d`, `\w`, `\s` and their negations, by letter. */
export const characterClass = (letter: string, ascii: boolean): CharacterTest | undefined => {
  const name = letter.toLowerCase();
  if (name !== 'd' && name !== 'w' && name !== 's') return undefined;
  const test = (ascii ? ASCII_CLASSES : UNICODE_CLASSES)[name];
  return name === letter ? test : code => !test(code);
};

const upperCase = (code: number): number => {
  const [only = '', more] = String.fromCodePoint(code).toUpperCase();
  return more === undefined ? (only.codePointAt(0) ?? code) : code;
};
/** The same number for characters that differ only in case. */
export const foldCase = (code: number, ascii: boolean): number => {
  if (ascii || code < 128) return isAsciiLetter(code) ? code | 32 : code;
  return String.fromCodePoint(upperCase(code)).toLowerCase().codePointAt(0) ?? code;
};
export const ignoringCase =
  (test: CharacterTest, ascii: boolean): CharacterTest =>
  code => {
    const lower = foldCase(code, ascii);
    return test(code) || test(lower) || ((!ascii || isAsciiLetter(code)) && test(upperCase(lower)));
  };

export const atStart: PositionTest = (_, at) => at === 0;
export const atEnd: PositionTest = (text, at) => at === text.length;
export const atLineStart: PositionTest = (text, at) => at === 0 || text.charCodeAt(at - 1) === NEWLINE;
export const atLineEnd: PositionTest = (text, at) => at === text.length || text.charCodeAt(at) === NEWLINE;
/** `$` outside multiline mode also matches before a final newline. */
export const atLastLineEnd: PositionTest = (text, at) => at >= text.length - 1 && atLineEnd(text, at);

/** `\b`, or `\B` if not `wanted`. Before Python 3.14, neither matches in an empty string. */
export const wordBoundary = (wanted: boolean, ascii: boolean): PositionTest => {
  const isWord = (ascii ? ASCII_CLASSES : UNICODE_CLASSES).w;
  return (text, at) => text !== '' && (isWord(text.codePointAt(stepBack(text, at)) ?? 0) !== isWord(text.codePointAt(at) ?? 0)) === wanted;
};
