import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keyScript } from '../../../src/tasks/system/accounts.ts';
import { userArgs } from '../../../src/tasks/system/user-args.ts';

const PASSPHRASE = "it's $a \\n long one";

test('a key is made with its passphrase, which no environment holds', () => {
  const home = mkdtempSync(join(tmpdir(), 'kplay-key-'));
  const file = join(home, '.ssh', 'id');
  const wanted = userArgs.parse({ name: 'ann', generate_ssh_key: true, ssh_key_type: 'ed25519', ssh_key_passphrase: PASSPHRASE });
  const account = `entry() { echo "ann:x:$(id -u):$(id -g)::${home}:/bin/sh"; }`;
  const spy = `printf '#!/bin/sh\nenv >${home}/environment\nexec %s "$@"\n' "$(command -v ssh-keygen)" >${home}/ssh-keygen
chmod 700 ${home}/ssh-keygen; PATH=${home}:$PATH`;
  execFileSync('sh', { input: ['set -e', account, spy, keyScript(wanted, file)].join('\n'), timeout: 20_000 });

  const opens = (passphrase: string): boolean => spawnSync('ssh-keygen', ['-y', '-P', passphrase, '-f', file]).status === 0;
  expect([PASSPHRASE, '', 'another'].map(opens)).toEqual([true, false, false]);
  const environment = readFileSync(join(home, 'environment'), 'utf8');
  expect(environment).toContain('SSH_ASKPASS=');
  expect(environment).not.toContain('long one');
  expect(readdirSync(join(home, '.ssh')).toSorted()).toEqual(['id', 'id.pub']);
});

test('no key is left without its passphrase where ssh-keygen cannot ask for it', () => {
  const home = mkdtempSync(join(tmpdir(), 'kplay-key-'));
  const wanted = userArgs.parse({ name: 'ann', generate_ssh_key: true, ssh_key_type: 'ed25519', ssh_key_passphrase: PASSPHRASE });
  const account = `entry() { echo "ann:x:$(id -u):$(id -g)::${home}:/bin/sh"; }`;
  // As on a file system that is mounted noexec.
  const input = ['set -e', account, 'chmod() { :; }', keyScript(wanted, join(home, '.ssh', 'id'))].join('\n');
  const { status, stderr } = spawnSync('sh', { input, encoding: 'utf8', timeout: 20_000 });
  expect(stderr).toContain('no key was generated');
  expect(status).toBe(1);
  expect(readdirSync(join(home, '.ssh'))).toEqual([]);
});
