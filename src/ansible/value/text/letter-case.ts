/** The title case of a character, where it is not the upper case with the rest lowered. */
const titleCase = (char: string): string => {
  const digraph = ['Ǆǅǆ', 'Ǉǈǉ', 'Ǌǋǌ', 'Ǳǲǳ'].find(forms => forms.includes(char))?.[1];
  const [first = '', ...rest] = char.toUpperCase();
  return digraph ?? (/\p{Script=Georgian}/u.test(char) ? char : first + rest.join('').toLowerCase());
};

/** Python's str.capitalize. The whole text is lowered at once, because a final sigma depends on its neighbors. */
export const capitalize = (text: string): string => {
  const [first] = text;
  return first === undefined ? '' : titleCase(first) + text.toLowerCase().slice(first.toLowerCase().length);
};
export const title = (text: string): string => text.replace(/\p{Cased}+/gu, capitalize);
export const swapCase = (text: string): string =>
  text.replace(/(\p{Uppercase})|\p{Lowercase}/gu, (char, upper: string | undefined, at: number) => {
    if (upper === undefined) return char.toUpperCase();
    const isFinalSigma = char === 'Σ' && /^\p{Cased}.(?!\p{Cased})/u.test(text.slice(Math.max(at - 1, 0), at + 2));
    return isFinalSigma ? 'ς' : char.toLowerCase();
  });
export const caseFold = (text: string): string =>
  [...text].map(char => (char === 'ı' ? char : char.toLowerCase().toUpperCase().toLowerCase())).join('');

export const isUpper = (text: string): boolean => /\p{Uppercase}/u.test(text) && !/[\p{Lowercase}\p{Lt}]/u.test(text);
export const isLower = (text: string): boolean => /\p{Lowercase}/u.test(text) && !/[\p{Uppercase}\p{Lt}]/u.test(text);
export const isTitle = (text: string): boolean =>
  text.match(/\p{Cased}+/gu)?.every(word => /^[\p{Uppercase}\p{Lt}]\p{Lowercase}*$/u.test(word)) ?? false;
