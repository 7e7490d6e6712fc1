import { statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeDirectory } from '../../../src/model/files/make-directory.ts';
import { scratch } from '../../ansible/template/_templar.ts';

test('makes the missing parents with the same mode, and accepts a directory that exists', () => {
  const dir = scratch();
  expect([makeDirectory(join(dir, 'a/b/c'), 0o700), makeDirectory(join(dir, 'a/b/c'))]).toEqual([true, false]);
  expect(['a', 'a/b/c'].map(path => statSync(join(dir, path)).mode & 0o777)).toEqual([0o700, 0o700]);
});

test('fails where no directory can be made', () => {
  const dir = scratch();
  writeFileSync(join(dir, 'file'), '');
  symlinkSync('nowhere', join(dir, 'link'));
  for (const path of ['/proc/kplay', '/proc/kplay/a/b', '', ...['file', 'file/a', 'link', 'link/a'].map(name => join(dir, name))])
    expect(() => makeDirectory(path), path).toThrow(/^E[A-Z]+: /);
});
