import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalog } from '../../src/tasks/index.ts';
import { kplayHere } from './_in-process.ts';

test('doc shows a module by any of its names, with arguments, defaults and choices', async () => {
  const { code, stdout } = await kplayHere('/', ['doc', 'ansible.builtin.apt', 'user'], {});
  expect(code).toBe(0);
  expect(stdout).toMatch(/^apt\n {2}Manage packages[^]*\n {2}update_cache[^]*\n\nuser\n/);
  expect(stdout).toMatch(/\n {2}state[^\n]*default present\n[^]*?One of [^\n]*absent/);
  expect(stdout.split('\n').filter(line => line.length > 80)).toEqual([]);
});
test('doc --list has a line for each module', async () => {
  const { stdout } = await kplayHere('/', ['doc', '--list'], {});
  expect(
    stdout
      .trimEnd()
      .split('\n')
      .map(line => line.split(' ')[0]),
  ).toEqual(catalog().names());
});
test('of a module that others wrote it shows what that says', async () => {
  const root = mkdtempSync(join(tmpdir(), 'kplay-doc-'));
  const folder = join(root, 'ansible_collections/acme/tools/plugins/modules');
  mkdirSync(folder, { recursive: true });
  const options =
    'options:\n  state: {description: [Whether, "C(open) or V(shut)."], choices: [open, shut], default: open, aliases: [is]}\n';
  writeFileSync(
    join(folder, 'box.py'),
    `DOCUMENTATION = r'''\nshort_description: Keep a box\ndescription: See M(acme.tools.lid).\n${options}'''\n`,
  );
  const { stdout } = await kplayHere('/', ['doc', 'acme.tools.box'], { ANSIBLE_COLLECTIONS_PATH: root });
  expect(stdout).toBe(
    'acme.tools.box\n  Keep a box\n  See acme.tools.lid.\n\n  state, default open\n      Whether open or shut.\n      One of open, shut.\n      Aliases: is.\n',
  );
});
test('a module that is not there is refused with the nearest one', async () => {
  expect(await kplayHere('/', ['doc', 'ansible.builtin.copyy'], {})).toMatchObject({
    code: 5,
    stdout: '',
    stderr: expect.stringContaining('"copy"'),
  });
});
