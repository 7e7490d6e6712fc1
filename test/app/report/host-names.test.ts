import fc from 'fast-check';
import { expect, test } from 'vitest';
import { hostNames } from '../../../src/app/report/host-names.ts';

const expanded = (text: string): string[] =>
  text.split(', ').flatMap(part => {
    const [, before, first, last, after] = /^(.*)\[(\d+):(\d+)\](.*)$/.exec(part) ?? [];
    if (first === undefined) return [part];
    return Array.from(
      { length: Number(last) - Number(first) + 1 },
      (_, i) => before + String(Number(first) + i).padStart(first.length, '0') + after,
    );
  });

test.each([
  [['web08', 'web09', 'web10', 'db1', 'db2'], 80, 'web[08:10], db1, db2'],
  [['10.0.0.9', '10.0.0.10', '10.0.0.11'], 80, '10.0.0.[9:11]'],
  [['a', 'bb', 'cc', 'dddddddddddddd'], 16, 'a, bb and 2 more'],
  [['a-name-that-is-too-long', 'b'], 5, 'a-name-that-is-too-long and 1 more'],
])('%o in %i characters', (names, width, text) => expect(hostNames(names, width)).toBe(text));

test('ranges stand for exactly the names that were given', () => {
  const block = fc.tuple(fc.constantFrom('w', 'r1-w', 'r2-w'), fc.nat(12), fc.nat(5), fc.nat(3), fc.constantFrom('', '.dc1', '.dc2'));
  fc.assert(
    fc.property(fc.array(block, { minLength: 1 }), blocks => {
      const names = blocks.flatMap(([before, first, more, digits, after]) =>
        Array.from({ length: more + 1 }, (_, i) => before + String(first + i).padStart(digits, '0') + after),
      );
      expect(expanded(hostNames(names, Infinity))).toEqual(names);
    }),
  );
});
