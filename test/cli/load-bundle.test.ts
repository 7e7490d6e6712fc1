import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compileCacheDirectory } from '../../src/cli/load-bundle.ts';

const directory = (): string => mkdtempSync(join(tmpdir(), 'home-'));

test('compiled code is cached in XDG_CACHE_HOME, or else below HOME', () => {
  const [cache, home] = [directory(), directory()];
  expect(compileCacheDirectory({ XDG_CACHE_HOME: cache, HOME: home })).toBe(`${cache}/kplay/code`);
  expect(compileCacheDirectory({ XDG_CACHE_HOME: 'relative', HOME: home })).toBe(`${home}/.cache/kplay/code`);
});

test('nothing is cached where the directory is missing or other users can write', () => {
  const open = directory();
  chmodSync(open, 0o777);
  for (const env of [{}, { HOME: join(open, 'missing') }, { HOME: open }]) expect(compileCacheDirectory(env)).toBeUndefined();
});
