import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shlexJoin, shlexSplit, shlexWords } from '../../../src/ansible/value/text/shlex.ts';

test.for([
  ['a  b\tc\n d', ['a', 'b', 'c', 'd']],
  [`a'b c'd "e \\"f\\" \\g"`, ['ab cd', 'e "f" \\g']],
  [`x '' ""`, ['x', '', '']],
  ['a\\ b \\\\ c#d', ['a b', '\\', 'c#d']],
  ['a \\\nb', ['a', '\nb']],
  ['', []],
] as const)('%j splits as shlex does', ([line, words]) => {
  expect(shlexSplit(line)).toEqual(words);
});

test.for(['a "b', "a 'b", 'a \\'])('%j is refused', line => {
  expect(() => shlexSplit(line)).toThrow(expect.objectContaining({ code: 'E_ARGS' }));
});

test('words that are joined and split again are the same words', () => {
  fc.assert(
    fc.property(fc.array(fc.string({ unit: 'grapheme' })), words => {
      expect(shlexSplit(shlexJoin(words))).toEqual(words);
    }),
  );
});

test('where there are comments, the first # outside quotes begins one', () => {
  expect(shlexSplit(`a'#'\\# b#c "`, { comments: true })).toEqual(['a##', 'b']);
  expect(shlexSplit('# all', { comments: true })).toEqual([]);
});

test('a word says where it ends', () => {
  expect(shlexWords(`'a b'.sh  -x`)[0]).toEqual({ value: 'a b.sh', end: 8 });
});
