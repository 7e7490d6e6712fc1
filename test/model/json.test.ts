import { expect, test } from 'vitest';
import { mergedFields, orderedFields, parsePlain } from '../../src/model/json.ts';

test.for(['{"b":1,"10":{"9":1.0,"1":[]},"2":"\\"3\\":"}', '{"a\\\\":":","1":["x",":"],"__proto__":0}'])(
  '%s keeps the order of its keys',
  text => {
    expect(JSON.stringify(parsePlain(text))).toBe(text);
  },
);

test('merging keeps the order of keys that look like numbers', () => {
  const fields = (...keys: string[]): Record<string, string> => orderedFields(keys.map(key => [key, key]));
  expect(Object.keys(mergedFields(fields('a', '9'), fields('1', 'a')))).toEqual(['a', '9', '1']);
});
