/** What a reader of a line misses, or takes for a blank: no-break and zero-width spaces, control characters, marks of byte order. A part of a pattern. */
export const INVISIBLE = String.raw`(?![ \t\r\n])[\s\p{Cc}\p{Cf}]`;

/** `U+00A0`, by which a character can be searched for. */
export const codePoint = (char: string): string => `U+${char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

/** A line with what is not seen written out: `a<U+00A0>b`. */
export const showInvisible = (line: string): string => line.replaceAll(new RegExp(INVISIBLE, 'gu'), char => `<${codePoint(char)}>`);
