import { join } from 'node:path';
import { expect, test } from 'vitest';
import { OPTIONS } from '../../src/app/settings/definitions/index.ts';
import type { Option } from '../../src/app/settings/option.ts';
import { folderWith } from '../ansible/galaxy/_sources.ts';
import { kplayHere } from './_in-process.ts';

const CFG = `[defaults]
forks = 7
remote_user = them
[ssh_connection]
ssh_args = -o ProxyCommand="sshpass -p hunter2 ssh x"
[galaxy]
token = hunter3
server = https://me:hunter4@127.0.0.1/
`;

test('config dump tells each value and where it comes from: option, environment, kplay.config.yaml, ansible.cfg, default', async () => {
  const dir = folderWith({ 'ansible.cfg': CFG, 'kplay.config.yaml': 'timeout: 3\n' });
  const { code, stdout } = await kplayHere(dir, ['config', 'dump', '-u', 'me'], { ANSIBLE_BECOME: '1' });
  expect(code).toBe(0);
  const lines = stdout.split('\n');
  for (const line of [
    'remote_user (--user) = me',
    'become (ANSIBLE_BECOME) = true',
    `timeout (${join(dir, 'kplay.config.yaml')}) = 3`,
    `forks (${join(dir, 'ansible.cfg')}) = 7`,
    'window (default) = 1000',
  ])
    expect(lines).toContain(line);
  const settable = Object.values<Option>(OPTIONS).filter(({ config, ansible }) => config !== undefined || ansible !== undefined);
  expect(lines.length - 1).toBe(settable.length);
});
test('--only-changed leaves defaults out, and no password is printed', async () => {
  const dir = folderWith({ 'ansible.cfg': CFG });
  for (const format of [[], ['--json']]) {
    const { stdout } = await kplayHere(dir, ['config', 'dump', '--only-changed', ...format], {});
    expect(stdout).not.toMatch(/hunter|default\b/);
    expect(stdout).toMatch(/token[^]*not shown/);
  }
});
