/** A regular expression fragment for invisible characters: no-break and zero-width spaces, control characters, byte order marks. */
export const INVISIBLE = String.raw`(?![ \t\r\n])[\s\p{Cc}\p{Cf}]`;

/** `U+00A0`, by which a character can be searched for. */
export const codePoint = (char: string): string => `U+${char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

/** Spells out invisible characters: `a<U+00A0>b`. */
export const showInvisible = (line: string): string => line.replaceAll(new RegExp(INVISIBLE, 'gu'), char => `<${codePoint(char)}>`);
