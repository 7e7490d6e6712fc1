import { existsSync, mkdirSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unarchive } from '../../../src/tasks/archives/unarchive.ts';
import { assemble } from '../../../src/tasks/edit/assemble.ts';
import { lineinfile } from '../../../src/tasks/edit/lineinfile.ts';
import { copy } from '../../../src/tasks/files/copy.ts';
import { fetch } from '../../../src/tasks/files/fetch.ts';
import { find } from '../../../src/tasks/files/find.ts';
import { parseTimestamp } from '../../../src/tasks/files/timestamps.ts';
import { runAction, runOnce, shells } from '../_converge.ts';
import { LATIN1, latin1Tree, script } from './_cases.ts';

const fresh = (): string => mkdtempSync(join(tmpdir(), 'kplay-'));

test.for(shells)('names that are not UTF-8 are returned in $name', async shell => {
  const dir = fresh();
  latin1Tree(dir);
  const { files } = await runAction(find, { paths: dir, recurse: true, get_checksum: true }, { shell });
  expect(files).toMatchObject([{ path: join(dir, 'd', LATIN1, LATIN1), checksum: 'ec641dcd5a045c0401341acb3722194999e1a6f5' }]);
});

test('the limit of find holds for all paths together', async () => {
  const dir = fresh();
  script('mkdir a b; touch a/1 b/2 b/3')(dir);
  expect(await runAction(find, { paths: [join(dir, 'a'), join(dir, 'b')], limit: 1 })).toMatchObject({ matched: 1 });
});

test('a zip archive is skipped in check mode', async () => {
  const dir = fresh();
  script('touch a; zip -qm t.zip a')(dir);
  const { result } = await runOnce(
    unarchive,
    { src: join(dir, 't.zip'), dest: dir, remote_src: true },
    { mode: { check: true, diff: false } },
  );
  expect([result['skipped'], existsSync(join(dir, 'a'))]).toEqual([true, false]);
});

test('a line inserted after an unterminated last line is a line of its own', async () => {
  const path = join(fresh(), 'f');
  writeFileSync(path, 'last');
  await runOnce(lineinfile, { path, line: 'new', insertafter: 'last' });
  expect(readFileSync(path, 'utf8')).toBe('last\nnew\n');
});

test('mode preserve keeps the mode of an edited file', async () => {
  const path = join(fresh(), 'f');
  writeFileSync(path, '', { mode: 0o600 });
  await runOnce(lineinfile, { path, line: 'new', mode: 'preserve' });
  expect(statSync(path).mode & 0o777).toBe(0o600);
});

test('assemble creates the directory of dest', async () => {
  const dir = fresh();
  mkdirSync(join(dir, 'parts'));
  await runOnce(assemble, { src: join(dir, 'parts'), dest: join(dir, 'new/f') });
  expect(existsSync(join(dir, 'new/f'))).toBe(true);
});

test('copy returns no source for content', async () => {
  const { result } = await runOnce(copy, { dest: join(fresh(), 'f'), content: 'x' });
  expect(Object.keys(result)).toEqual(expect.arrayContaining(['dest', 'checksum']));
  expect(result).not.toHaveProperty('src');
});

test('a time format with month names is refused', () => {
  expect(() => parseTimestamp('3 Feb', '%d %b')).toThrow("'b' is a bad directive");
});

test('fetch refuses an argument that it does not have', () => {
  expect(() => fetch.args.parse({ src: '/a', dest: '/b', mode: '0600' })).toThrow(/mode/);
});
