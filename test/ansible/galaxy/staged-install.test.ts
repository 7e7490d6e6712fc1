import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { StagedInstall } from '../../../src/ansible/galaxy/staged-install.ts';
import type { Tree } from '../../../src/ansible/galaxy/tree.ts';
import { folderWith } from './_sources.ts';

const holding = (text: string): Tree => new Map([['x', { kind: 'file', bytes: Buffer.from(text), isExecutable: false }]]);

test('if one folder cannot be replaced, none is, and nothing is left beside them', () => {
  const dir = folderWith({ 'a/x': 'old', 'b/x': 'old' });
  {
    using placement = new StagedInstall();
    for (const name of ['new', 'a', 'b']) placement.prepare(join(dir, name), holding('new'));
    // Somebody's file stands where the old one would go.
    mkdirSync(join(dir, '.b.kplay-old'));
    writeFileSync(join(dir, '.b.kplay-old/mine'), '');
    expect(() => placement.apply()).toThrow('cannot be written');
  }
  expect(['a', 'b'].map(name => readFileSync(join(dir, name, 'x'), 'utf8'))).toEqual(['old', 'old']);
  expect(readdirSync(dir).toSorted()).toEqual(['.b.kplay-old', 'a', 'b']);
});

test('what a kill left between two moves is put back', () => {
  const dir = folderWith({ 'a/x': 'old' });
  renameSync(join(dir, 'a'), join(dir, '.a.kplay-old'));
  {
    using placement = new StagedInstall();
    placement.prepare(join(dir, 'a'), holding('new'));
    expect(readFileSync(join(dir, 'a/x'), 'utf8')).toBe('old');
  }
  expect([existsSync(join(dir, 'a')), readdirSync(dir)]).toEqual([true, ['a']]);
});
