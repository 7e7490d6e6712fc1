import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { archive } from '../../../src/tasks/archives/archive.ts';
import { converge, dash, runOnce, shells } from '../_converge.ts';
import { script } from '../files/_cases.ts';

const folder = (): string => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-'));
  mkdirSync(join(dir, 'd/sub dir'), { recursive: true });
  for (const name of ['d/a.log', 'd/-b', 'd/sub dir/c']) writeFileSync(join(dir, name), name);
  symlinkSync('a.log', join(dir, 'd/link'));
  return dir;
};
const listed = (file: string): readonly string[] =>
  execFileSync('tar', ['-tf', file], { encoding: 'utf8' }).trimEnd().split('\n').toSorted();

describe.for(shells)('archive in $name', shell => {
  test('a folder is packed once, and again when it has changed', async () => {
    const dir = folder();
    const args = { path: join(dir, 'd'), dest: join(dir, 'x.tar.gz'), mode: '0600', exclusion_patterns: ['*.log'] };
    const { first, second } = await converge(archive, args, { shell });
    expect([first.result['changed'], second.result['changed']]).toEqual([true, false]);
    expect(first.result).toMatchObject({ dest: args.dest, dest_state: 'archive', arcroot: `${dir}/`, missing: [], mode: '0600' });
    expect(listed(args.dest)).toEqual(['d/-b', 'd/link', 'd/sub dir/', 'd/sub dir/c']);
    writeFileSync(join(dir, 'd/new'), '');
    expect((await runOnce(archive, args, { shell })).result['changed']).toBe(true);
    expect(readdirSync(dir)).toEqual(['d', 'x.tar.gz']);
  });
  test('a file alone is only compressed', async () => {
    const path = join(folder(), 'd/a.log');
    const { first, second } = await converge(archive, { path }, { shell });
    expect([first.result['dest_state'], second.result['changed']]).toEqual(['compress', false]);
    expect(execFileSync('gzip', ['-dc', `${path}.gz`], { encoding: 'utf8' })).toBe('d/a.log');
  });
  test('what was packed can be removed', async () => {
    const dir = folder();
    const args = {
      path: [join(dir, 'd/*'), join(dir, 'none')],
      exclude_path: [join(dir, 'd/*.log')],
      dest: join(dir, 'x.tar'),
      format: 'tar',
      remove: true,
    };
    const { result } = await runOnce(archive, args, { shell });
    expect([result['dest_state'], result['missing'], readdirSync(join(dir, 'd'))]).toEqual(['incomplete', [join(dir, 'none')], ['a.log']]);
  });
});

test('refuses', async () => {
  const dir = folder();
  await expect(runOnce(archive, { path: join(dir, 'd') })).rejects.toThrow('must specify "dest"');
  await expect(runOnce(archive, { path: join(dir, 'no*'), dest: '/x' })).rejects.toThrow('no source paths were found');
  await expect(runOnce(archive, { path: join(dir, 'd'), dest: join(dir, 'd/x.tgz'), remove: true })).rejects.toThrow(
    'can not be contained',
  );
  expect(existsSync(join(dir, 'd/x.tgz'))).toBe(false);
});

test('relative paths start at the working directory', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-'));
  script('mkdir top; touch top/a')(dir);
  const shell = { ...dash, argv: ['env', '-C', dir, ...dash.argv] };
  const { result } = await runOnce(archive, { path: 'top', dest: 'out.tgz' }, { shell });
  expect(result).toMatchObject({ arcroot: '', archived: ['top/a'] });
});
