import { ExactNumber } from './exact-number.ts';

/** A JSON value, as modules return them. `register` converts it to a template value. */
export type Plain = null | boolean | number | ExactNumber | string | readonly Plain[] | { readonly [key: string]: Plain };
export type Fields = { readonly [key: string]: Plain };

/**
 * Object.fromEntries that keeps the order of all keys, as a Python dict does. JavaScript moves keys such as "8080" to the front, so only an
 * object that has some out of place is wrapped in a proxy. Spreading it loses the order.
 */
export const orderedFields = <Item>(entries: readonly (readonly [string, Item])[]): Record<string, Item> => {
  const fields = Object.fromEntries(entries);
  if (Object.keys(fields).every((key, at) => key === entries[at]?.[0])) return fields;
  const keys = entries.map(([key]) => key);
  return new Proxy(fields, {
    ownKeys: target => [...new Set([...keys.filter(key => Object.hasOwn(target, key)), ...Reflect.ownKeys(target)])],
  });
};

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
export const parsePlain = (text: string): Plain => {
  if (/"\d+"\s*:/.test(text)) return parseInOrder(text);
  return /\.0+\b|\d{16}/.test(text)
    ? exact.parse(text, (_key, value, { source = '' }) => exactly(value, source))
    : (JSON.parse(text) as Plain);
};
/** A suffix on every key keeps JSON.parse from reordering them. In valid JSON, a quote that no backslash escapes starts or ends a string. */
const parseInOrder = (text: string): Plain => {
  let isInString = false;
  const suffixed = text.replace(/\\.|"(\s*:)?/gs, (token, colon?: string) => {
    if (token.startsWith('\\')) return token;
    isInString = !isInString;
    return !isInString && colon !== undefined ? `_${token}` : token;
  });
  return exact.parse(suffixed, (_key, value, { source = '' }) =>
    isFields(value) ? orderedFields(Object.entries(value).map(([key, item]) => [key.slice(0, -1), item])) : exactly(value, source),
  );
};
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
export const mergedFields = (low: Fields, high: Fields): Fields =>
  orderedFields([
    ...Object.entries(low),
    ...Object.entries(high).map(([key, value]): [string, Plain] => {
      const before = low[key];
      return [key, isFields(before) && isFields(value) ? mergedFields(before, value) : value];
    }),
  ]);
