const FLOAT = /^[+-]?(?:(?:\d(?:_?\d)*\.?(?:\d(?:_?\d)*)?|\.\d(?:_?\d)*)(?:e[+-]?\d+)?|inf(?:inity)?|nan)$/i;
/** Python's float(text); undefined where it raises. */
export const parseFloatText = (text: string): number | undefined => {
  const clean = text.trim();
  if (!FLOAT.test(clean)) return undefined;
  if (/nan$/i.test(clean)) return Number.NaN;
  if (/inf/i.test(clean)) return clean.startsWith('-') ? -Infinity : Infinity;
  return Number(clean.replaceAll('_', ''));
};
