import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

const OWN_KEY = 'ssh-ed25519 AAAAown the administrator\n';

/** Repositories whose hook runs, in kplay's place, a program that writes down what it is asked and fails in uat. */
const server = async () => {
  const dir = folder({
    hosts: '[masters]\nh1 ansible_connection=local\n[nodes]\n',
    '.ssh/authorized_keys': OWN_KEY,
    run: '#!/bin/sh\necho "$*" >>asked\ncase $* in *"-i uat "*) exit 2 ;; esac\n',
    // What sshd does with a key that has a command.
    ssh: '#!/bin/sh\nSSH_ORIGINAL_COMMAND=$2 exec "$HOME/git/kplay/serve" ann\n',
  });
  for (const program of ['run', 'ssh']) chmodSync(join(dir, program), 0o755);
  const vars = {
    platform_parts: ['delivery'],
    apps: { shop: {} },
    delivery_dir: join(dir, 'git'),
    delivery_command: [join(dir, 'run')],
    delivery_branches: { main: ['sit', 'uat', 'prod'] },
    delivery_keys: { ann: 'ssh-ed25519 AAAAann' },
  };
  const platform = async (more = {}): Promise<string> => {
    const { stdout, stderr } = await kplay(dir, [
      'run',
      '-i',
      'hosts',
      'platform.yaml',
      '--tags=delivery',
      '-e',
      JSON.stringify({ ...vars, ...more }),
    ]);
    return stdout + stderr;
  };
  const env = { PATH: process.env['PATH'], HOME: dir, GIT_SSH: join(dir, 'ssh'), GIT_SSH_VARIANT: 'simple' };
  const git = (...args: readonly string[]): string =>
    spawnSync('git', ['-c', 'user.name=Ann', '-c', 'user.email=ann@apps.test', ...args], { cwd: dir, env, encoding: 'utf8' })
      .output.join('')
      .trim();
  expect(await platform()).toContain('failed=0');
  git('init', '--initial-branch=main');
  git('commit', '--allow-empty', '--message=first');
  return { dir, git, platform, read: (name: string) => readFileSync(join(dir, name), 'utf8') };
};

test('a push to a named branch is built once, and goes from one inventory to the next until it fails', async () => {
  const { dir, git, read } = await server();
  expect(git('push', 'server:shop.git', 'main', 'main:idea')).toContain('shop failed in uat, so later inventories are skipped');
  const commit = git('rev-parse', 'HEAD');
  expect(
    read('asked')
      .replaceAll(`-e app=shop -e version=${commit.slice(0, 12)} `, '')
      .split('\n'),
  ).toEqual([
    `-i sit build.yaml -e source=${dir}/git/shop.git -e revision=${commit}`,
    '-i sit deploy.yaml -e deploy_by=ann',
    '-i uat deploy.yaml -e deploy_by=ann',
    '',
  ]);
});

test('a key reaches the repositories of applications, and no others', async () => {
  const { dir, git, read } = await server();
  expect(read('.ssh/authorized_keys')).toContain(`restrict,command="${dir}/git/kplay/serve ann" ssh-ed25519 AAAAann\n`);
  expect(git('ls-remote', 'server:shop.git')).toBe('');
  for (const other of ['../.git', `${dir}/.git`, '*.git'])
    expect(git('ls-remote', `server:${other}`)).toContain('this key is restricted to');
});

test('a second run changes nothing, and commits go only with consent', async () => {
  const { dir, git, platform, read } = await server();
  expect(await platform()).toContain('changed=0');
  git('push', 'server:shop.git', 'main:idea');
  const removal = { platform_parts: [], remove: 'delivery' };
  expect(await platform(removal)).toContain('the only copy of commits');
  expect(await platform({ ...removal, with_data: true })).toContain('failed=0');
  expect([existsSync(join(dir, 'git')), read('.ssh/authorized_keys')]).toEqual([false, OWN_KEY]);
});
