import { spawnSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fnmatch } from '../../../src/ansible/value/text/fnmatch.ts';

test('a pattern matches what it does in Python', () => {
  const [pattern, name] = ['*?[[]]!^-\\abc.$/\n', 'ab-]^!\\\n😀'].map(letters =>
    fc.string({ unit: fc.constantFrom(...letters), maxLength: 7 }),
  ) as [fc.Arbitrary<string>, fc.Arbitrary<string>];
  const pairs = [['1.2.3-1', '1.2*'], ['1.2', '1.[!3]'], ['1.2', '1x2'], ...fc.sample(fc.tuple(name, pattern), 20_000)] as [
    string,
    string,
  ][];
  const script = 'import fnmatch, json, sys; print(json.dumps([fnmatch.fnmatchcase(*pair) for pair in json.load(sys.stdin)]))';
  const { stdout } = spawnSync('python3', ['-c', script], { input: JSON.stringify(pairs), encoding: 'utf8' });
  const theirs = JSON.parse(stdout) as boolean[];
  expect(pairs.filter(([text, glob], index) => fnmatch(glob).test(text) !== theirs[index])).toEqual([]);
  expect(theirs.filter(Boolean).length).toBeGreaterThan(500);
});
