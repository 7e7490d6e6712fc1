import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('every lab of the tests is taken down, though one fails, and no other directory', () => {
  const root = mkdtempSync(join(tmpdir(), 'labs-'));
  const labs = ['shared', 'shared-test-10.89.24.0', 'cluster', 'kplay-test-a/bare/lab', 'kplay-test-a/bare/lab-test-10.89.24.64'];
  for (const name of [...labs, 'demo', 'bin', 'kplay-test-b/no/lab']) mkdirSync(join(root, name), { recursive: true });
  for (const name of [...labs, 'demo']) writeFileSync(join(root, name, 'network'), '');
  cpSync('test/setup/labs-down.sh', join(root, 'test/setup/labs-down.sh'));
  const kplay = '#!/bin/sh\necho "$* $KPLAY_LAB_DIR$KPLAY_LAB_NETWORK"\n[ "${KPLAY_LAB_DIR##*/}" != shared ]\n';
  writeFileSync(join(root, 'bin/kplay'), kplay, { mode: 0o755 });
  const env = {
    PATH: process.env['PATH'],
    TMPDIR: root,
    KPLAY_LAB_DIR: join(root, 'shared'),
    KPLAY_LAB_NETWORK: '10.89.0.0/24',
    KPLAY_CLUSTER_LAB: join(root, 'cluster'),
  };
  const { status, stdout } = spawnSync('bash', [join(root, 'test/setup/labs-down.sh')], { env, encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, labs.map(name => `lab down ${join(root, name)}\n`).join('')]);
});
