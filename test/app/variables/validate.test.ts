import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { folder, kplay } from '../../cli/_kplay.ts';

const ROLES = { ANSIBLE_ROLES_PATH: resolve('playbooks/roles') };
const inventory = (...lines: readonly string[]): string => `[masters]
a ansible_connection=local
[etcds]
a
[nodes]
[all:vars]
kube_version=1.37.3
etcd_version=3.7.4
registry=r.example
${lines.join('\n')}
`;
/** Uses the role that has the shared defaults and no tasks. */
const printing = (expression: string, use = 'roles: [cluster]'): string =>
  `- hosts: a\n  gather_facts: false\n  ${use}\n  post_tasks:\n    - copy: {dest: out.json, content: "{{ ${expression} | to_json }}"}\n`;
const printed = (dir: string): unknown => JSON.parse(readFileSync(`${dir}/out.json`, 'utf8'));
const reported = (stderr: string): readonly string[] => stderr.match(/(?<=^ {2})\S+( \S+)?: (invalid value|unknown variable \w+)/gm) ?? [];

test('with defaults 2 all mistakes are reported at once, each with its place, and nothing runs', async () => {
  const dir = folder({
    hosts: inventory('kube_defaults=2', 'kube_pod_cdir=10.1.0.0/16', '[nodes]', 'n[1:3] node_address=10.0.0.300 ansible_password=hunter2'),
    'more.yml': 'nodes:\n  hosts:\n    n1:\n      flannel_port: vxlan\n',
    'group_vars/masters/pki.yml': 'pki_days: 30\npki_key_type: RSA-2084\n',
    'host_vars/a.yml': 'etcd_tls: perhaps\n',
    'extra.yml': '\nkube_layers: [dsn]\n',
    'own.yml': printing('1'),
  });
  const args = ['run', '-i', 'hosts', '-i', 'more.yml', 'own.yml', '-e', 'drain_timeout=5m', '-e', '@extra.yml'];
  const { code, stdout, stderr } = await kplay(dir, args, ROLES);
  expect([code, stdout]).toEqual([4, '']);
  expect(reported(stderr)).toEqual([
    '-e: invalid value',
    'extra.yml:2: invalid value',
    'group_vars/masters/pki.yml:2: invalid value',
    'host_vars/a.yml:1: invalid value',
    'hosts:11: unknown variable kube_pod_cdir',
    'hosts:13: invalid value',
    'more.yml:4: invalid value',
  ]);
  expect(stderr).toContain('did you mean "kube_pod_cidr"?');
  expect(stderr).toContain('did you mean "RSA-2048"?');
  expect(stderr).not.toContain('hunter2');
});

test('with defaults 1 they are warnings, and the run goes on', async () => {
  const dir = folder({ hosts: inventory('kube_pod_cdir=10.1.0.0/16', 'pki_days=long'), 'own.yml': printing('pki_days') });
  const { code, stderr } = await kplay(dir, ['run', '-i', 'hosts', 'own.yml'], ROLES);
  expect([code, printed(dir)]).toEqual([0, 'long']);
  expect(stderr).toMatch(/WARNING.*hosts:10: unknown variable kube_pod_cdir.*WARNING.*hosts:11: invalid value/s);
});

test.for([
  ['site.yaml', ['-e', 'kube_pattern=podman'], 'kube_pattern is docker, systemd, systemd-docker, static-pods or self-hosted'],
  ['imports.yml', ['-e', 'kube_defaults=3'], 'kube_defaults is 1 or 2'],
  ['includes.yml', ['-e', 'kube_defaults={{1+1}} etcd_tsl=true'], 'did you mean "etcd_tls"?'],
  ['drain.yaml', ['-e', 'kube_defaults=2 nodes=a'], 'did you mean "node"?'],
  ['renew.yaml', ['-e', 'kube_defaults=2 renew=authority'], 'renew is all or authorities'],
] as const)('--syntax-check of %s refuses %j', async ([playbook, args, message]) => {
  const dir = folder({
    hosts: inventory(),
    'imports.yml': `- import_playbook: ${resolve('playbooks/cordon.yaml')}\n`,
    'includes.yml': printing('1', 'tasks: [include_role: {name: cluster}]'),
  });
  const { code, stderr } = await kplay(dir, ['run', '-i', 'hosts', '--syntax-check', playbook, ...args], ROLES);
  expect([code, stderr]).toEqual([4, expect.stringContaining(message)]);
});

test("overridden values, other hosts, the roles' own names and declared names are not reported", async () => {
  const own = ['kube_vips=a', 'kube_custom_variables=kube_vips', 'backup_file=a', 'renew=yearly', 'force=always'];
  const dir = folder({ hosts: inventory('kube_defaults=2', 'pki_days=long', ...own, '[web]', 'w registry=[1] etcd_tsl=1') });
  const ran = await kplay(dir, ['run', '-i', 'hosts', '--syntax-check', 'renew.yaml', '-e', 'pki_days=30']);
  expect([ran.code, ran.stderr]).toEqual([0, '']);
});

test.for(['lab-cluster', 'lab', 'cd-prod'])('inventories/%s has no mistake', async name => {
  const ran = await kplay(folder({}), ['run', '-i', resolve('inventories', name), '--syntax-check', 'etcd-backup.yaml']);
  expect([ran.code, ran.stderr]).toEqual([0, '']);
});

test('a mistake in an encrypted file is reported without its value', async () => {
  const vaulted = encrypt(Buffer.from('artifact_proxy: ann:hunter2@proxy\n'), { label: 'default', password: Buffer.from('pw') });
  const dir = folder({ hosts: inventory('kube_defaults=2'), 'group_vars/all.yml': vaulted, pw: 'pw' });
  const { stderr } = await kplay(dir, ['run', '-i', 'hosts', '--syntax-check', 'cordon.yaml', '--vault-password-file', 'pw']);
  expect(reported(stderr)).toEqual(['group_vars/all.yml:1: invalid value']);
  expect(stderr).not.toContain('hunter2');
});

const TYPED = '[preflight_max_clock_skew, etcd_anew, kube_layers, etcd_tls, pki_all, host_swap, pki_days, own]';
const STRINGS = ['-e', `preflight_max_clock_skew=120 etcd_anew=false kube_layers='["proxy"]' own=1`];
const project = (files: Readonly<Record<string, string>>): string =>
  folder({
    hosts: inventory('kube_defaults=2', 'etcd_tls=false'),
    'group_vars/all.yml': 'pki_all: "no"\nhost_swap: off\npki_days: "10"\n',
    'host_vars/a.yml': 'pki_days: 20\n',
    ...files,
  });

test('strings get their types, at their own precedence, also after the inventory is refreshed', async () => {
  const dir = project({ 'own.yml': printing(TYPED, 'roles: [cluster]\n  tasks: [meta: refresh_inventory]') });
  expect((await kplay(dir, ['run', '-i', 'hosts', 'own.yml', ...STRINGS], ROLES)).code).toBe(0);
  expect(printed(dir)).toEqual([120, false, ['proxy'], false, false, 'off', 20, '1']);
});

test("a user's own playbook, even with a role called cluster, is neither checked nor converted", async () => {
  const dir = project({ 'own.yml': printing(TYPED), 'roles/cluster/tasks/main.yml': '[]' });
  const ran = await kplay(dir, ['run', '-i', 'hosts', 'own.yml', ...STRINGS, '-e', 'kube_pattern=podman kube_pod_cdir=1'], ROLES);
  expect([ran.code, ran.stderr]).toEqual([0, '']);
  expect(printed(dir)).toEqual(['120', 'false', '["proxy"]', 'false', 'no', false, 20, '1']);
});

test('a plan and a resumed run get the same types', async () => {
  const dir = project({
    'own.yml': printing('kube_layers', `roles: [cluster]\n  tasks: [{assert: {that: "'go' is file"}}]`),
    'plain.yml': printing('etcd_anew'),
  });
  const run = (...args: readonly string[]) => kplay(dir, [...args, ...STRINGS], ROLES);
  expect((await run('run', '-i', 'hosts', 'own.yml')).code).toBe(2);
  await kplay(dir, ['exec', 'a', '-i', 'hosts', '-m', 'copy', '-a', 'dest=go content=1']);
  expect(await run('run', '--resume')).toMatchObject({ code: 0 });
  expect(printed(dir)).toEqual(['proxy']);
  await run('plan', '-i', 'hosts', 'plain.yml', '-o', 'plan.json');
  expect(await run('run', '--plan', 'plan.json')).toMatchObject({ code: 0 });
  expect(printed(dir)).toBe(false);
});
