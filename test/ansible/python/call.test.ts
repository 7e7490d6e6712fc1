import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { uploadStep } from '../../../src/ansible/python/call.ts';

test('an archive arrives although what lies beside it goes meanwhile', () => {
  const home = mkdtempSync(join(tmpdir(), 'kplay-call-'));
  writeFileSync(join(home, 'find'), '#!/bin/sh\necho "find: $1: No such file or directory" >&2\nexit 1\n', { mode: 0o755 });
  const { script, stdin } = uploadStep({ name: 'tools', bytes: () => Buffer.from('zip') });
  const { status, stderr } = spawnSync('/bin/sh', ['-c', script], {
    input: stdin as Buffer,
    env: { HOME: home, PATH: `${home}:${process.env['PATH']}` },
  });
  expect([status, stderr.toString()]).toEqual([0, '']);
  const folder = join(home, '.cache/kplay/modules');
  expect(readdirSync(folder)).toEqual(['tools.zip']);
  expect(readFileSync(join(folder, 'tools.zip'), 'utf8')).toBe('zip');
});
