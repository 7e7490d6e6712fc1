import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { notices, packagesOf } from '../../scripts/notices.ts';

test('a file belongs to the innermost package, scoped or not', () => {
  const inputs = ['src/main.ts', 'node_modules/a/x.js', 'node_modules/a/lib/y.js', 'node_modules/a/node_modules/@s/b/z.js'];
  expect(packagesOf(inputs)).toEqual(['node_modules/a', 'node_modules/a/node_modules/@s/b']);
});

test('a package without a license file fails the build', () => {
  const directory = mkdtempSync(join(tmpdir(), 'package-'));
  writeFileSync(join(directory, 'package.json'), '{"name": "bare", "version": "1.0.0"}');
  expect(() => notices([directory])).toThrow('bare 1.0.0 is bundled but has no license file');
});

test('the build writes the notices of direct and indirect dependencies', () => {
  const written = readFileSync('dist/THIRD-PARTY-NOTICES.txt', 'utf8');
  for (const name of ['ssh2', 'asn1', 'yaml', 'zod', 'commander']) expect(written).toMatch(new RegExp(`^${name} \\d`, 'm'));
  expect(written).toContain(readFileSync('node_modules/ssh2/LICENSE', 'utf8').trim());
});
