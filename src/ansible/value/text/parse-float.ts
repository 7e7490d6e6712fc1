const FLOAT = /^[+-]?(?:(?:\d(?:_?\d)*\.?(?:\d(?:_?\d)*)?|\.\d(?:_?\d)*)(?:e[+-]?\d+)?|inf(?:inity)?|nan)$/i;
/** Python reads the digits of every script. Unicode encodes each set as a run from 0 to 9. */
export const asciiDigits = (text: string): string =>
  text.replace(/[^\P{Nd}0-9]/gu, digit => {
    let below = 0;
    while (/\p{Nd}/u.test(String.fromCodePoint((digit.codePointAt(0) ?? 0) - below - 1))) below++;
    return String(below % 10);
  });

/** Python's float(text); undefined where it raises. */
export const parseFloatText = (text: string): number | undefined => {
  const clean = asciiDigits(text).trim();
  if (!FLOAT.test(clean)) return undefined;
  if (/nan$/i.test(clean)) return Number.NaN;
  if (/inf/i.test(clean)) return clean.startsWith('-') ? -Infinity : Infinity;
  return Number(clean.replaceAll('_', ''));
};
