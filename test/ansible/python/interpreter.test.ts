import { chmodSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pythonsOf } from '../../../src/ansible/python/interpreter.ts';

/** A folder with an `ansible` that has these lines. */
const binWith = (text: string, name = 'ansible'): string => {
  const folder = join(mkdtempSync(join(tmpdir(), 'kplay-python-')), 'bin');
  mkdirSync(folder);
  writeFileSync(join(folder, name), text);
  chmodSync(join(folder, name), 0o755);
  return folder;
};
const found = (...folders: readonly string[]): readonly string[] => [...pythonsOf({ PATH: folders.join(':') })];

test.each([
  ['#!/opt/ansible/bin/python\nimport sys\n', '/opt/ansible/bin/python'],
  ['#!/usr/bin/python3.12 -s\nimport sys\n', '/usr/bin/python3.12'],
  [`#!/bin/sh\n'''exec' "/a very long/way/bin/python3" "$0" "$@"\n' '''\n`, '/a very long/way/bin/python3'],
  [`#!/bin/sh\n'''exec' /way/bin/python3 "$0" "$@"\n' '''\n`, '/way/bin/python3'],
  [
    `#!/bin/sh\necho 'ansible [core 2.18.1]'\necho '  python version = 3.12.3 (main, Nov  6 2024) [GCC 13.2.0] (/shims/behind/python3)'\necho '  libyaml = True'\n`,
    '/shims/behind/python3',
  ],
])('the Python that runs ansible: %j', (text, python) => {
  expect(found(binWith(text))).toEqual([python]);
});

test('ansible-playbook tells as well, and what is broken is passed over', () => {
  const broken = binWith('#!/bin/sh\nexit 127\n');
  expect(found(broken, binWith('#!/opt/python3\n', 'ansible-playbook'))).toEqual(['/opt/python3']);
  expect(found(broken)).toEqual([]);
});

test('a wrapper before the real one, a bare Python and the one for hosts follow', () => {
  const wrapper = binWith('#!/bin/sh\necho another program\n');
  const python = binWith('', 'python3');
  const env = { PATH: [wrapper, binWith('#!/opt/python3\n'), python].join(':'), ANSIBLE_PYTHON_INTERPRETER: '/venv/bin/python' };
  expect([...pythonsOf(env)]).toEqual(['/opt/python3', join(python, 'python3'), '/venv/bin/python']);
});
