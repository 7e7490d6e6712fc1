import { ExactNumber } from './exact-number.ts';

/** A JSON value, as modules return them. `register` converts it to a template value. */
export type Plain = null | boolean | number | ExactNumber | string | readonly Plain[] | { readonly [key: string]: Plain };
export type Fields = { readonly [key: string]: Plain };

/** Undefined if the text is not JSON. */
export const parseJson = (text: string, parse: (text: string) => unknown = JSON.parse): unknown => {
  try {
    return parse(text);
  } catch {
    return undefined;
  }
};

/** JSON.parse passes each number's source text to the reviver, which TypeScript's types lack. */
const exact = JSON as unknown as {
  parse(text: string, revive: (key: string, value: Plain, context: { readonly source?: string }) => Plain): Plain;
};
/** Reads JSON that a program in Python may have written: 1.0 is not 1, and an integer keeps all its digits. Throws a SyntaxError. */
export const parsePlain = (text: string): Plain =>
  /\.0+\b|\d{16}/.test(text) ? exact.parse(text, (_key, value, { source = '' }) => exactly(value, source)) : (JSON.parse(text) as Plain);
const exactly = (value: Plain, source: string): Plain => {
  const [, whole, zeros] = /^(-?\d+)(\.0+)?$/.exec(source) ?? [];
  if (whole === undefined) return value;
  if (zeros !== undefined) return new ExactNumber(`${whole}.0`);
  return Number.isSafeInteger(value) ? value : new ExactNumber(whole);
};

/** Whether a value is an object in JSON. */
export const isFields = (value: Plain | undefined): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof ExactNumber);

/** Merges two dicts recursively. For other values, `high` wins. */
export const mergedFields = (low: Fields, high: Fields): Fields => ({
  ...low,
  ...Object.fromEntries(
    Object.entries(high).map(([key, value]) => {
      const before = low[key];
      return [key, isFields(before) && isFields(value) ? mergedFields(before, value) : value];
    }),
  ),
});
