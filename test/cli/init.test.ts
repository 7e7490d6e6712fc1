import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseTargets } from '../../src/app/init/targets.ts';
import { freePort } from '../hosts/transport/_keys.ts';
import { canRunSshd, type Sshd, startSshd } from '../hosts/transport/_sshd.ts';
import { kplayHere } from './_in-process.ts';
import { folder, kplay } from './_kplay.ts';

const THREE = '127.0.0.[1:3]:1';
test.for([
  [['root@127.0.0.1:1', '127.0.0.2:1'], 'the name comes before the hosts'],
  [['../prod', '127.0.0.1:1'], 'cannot be the name of a cluster'],
  [['pki', '127.0.0.1:1'], 'cannot be the name of a cluster'],
  [['prod', THREE], '3 control plane nodes need a virtual IP (VIP)'],
  [['prod', THREE, '--vip', '127.0.0.9/8'], 'is not an IPv4 address'],
  [['prod', THREE, '--control-planes', '2'], 'use an odd number'],
  [['prod', THREE, '--control-planes', '5'], 'needs at least 5 hosts'],
  [['prod', '127.0.0.1:1', '--network', '10.0.0.0'], 'is not an IPv4 CIDR'],
  [['prod', '127.0.0.1:1', '--kube-version', '1.37'], 'give a full version'],
  [['prod', '127.0.0.1:1', '--kube-version', '1.20.0'], 'is not a supported Kubernetes release'],
  [['prod', '127.0.0.1:1', 'ops@127.0.0.1:1'], '127.0.0.1:1 is given more than once'],
  [['prod', '127.0.0.1:1', '--platform', 'addons,metric'], 'did you mean "metrics"'],
  [['prod', '127.0.0.1:70000'], 'is not a valid host'],
  [['prod', 'root:hunter2@127.0.0.1'], "'root:…@127.0.0.1' is not a valid host"],
] as const)('init %j is refused', async ([args, why]) => {
  const cwd = folder({});
  expect(await kplayHere(cwd, ['init', ...args], {})).toMatchObject({ code: 5, stderr: expect.stringContaining(why) });
  expect(readdirSync(cwd)).toEqual([]);
});

test('hosts are given with users, ports, ranges and IPv6 addresses', () => {
  expect(
    parseTargets(['me@corp@a.test', 'n[1:2]:2222', 'root@[2001:db8::1]:22']).map(({ user, host, port }) => [user, host, port]),
  ).toEqual([
    ['me@corp', 'a.test', undefined],
    [undefined, 'n1', 2222],
    [undefined, 'n2', 2222],
    ['root', '2001:db8::1', 22],
  ]);
});

test('an existing inventory is kept', async () => {
  const cwd = folder({ 'inventories/prod': 'mine\n' });
  const ran = await kplayHere(cwd, ['init', 'prod', '127.0.0.1:1'], {});
  expect(ran).toMatchObject({ code: 1, stderr: expect.stringContaining('already exists') });
  expect(readFileSync(join(cwd, 'inventories/prod'), 'utf8')).toBe('mine\n');
});

describe.skipIf(!canRunSshd)('with a host', () => {
  let sshd: Sshd;
  beforeAll(async () => void (sshd = await startSshd()));
  afterAll(() => sshd.stop());
  const init = (cwd: string, name: string, ...args: readonly string[]) => {
    const login = ['--private-key', sshd.userKey, '--ssh-common-args', `-o UserKnownHostsFile=${sshd.dir}/known`, '--accept-new'];
    return kplay(cwd, ['init', name, `root@127.0.0.1:${sshd.port}`, ...args, ...login]);
  };

  test('each cluster with a platform gets its own secret, which only the vault password opens', async () => {
    const cwd = folder({ password: 'hunter2\n', t: '{{ platform_parts | join(",") }} [{{ ingress_domain }}] {{ platform_secret }}' });
    const master = /^\[masters\]\n(\S+)/m;
    const vault = ['--vault-password-file', 'password'];
    const render = (name: string, ...args: readonly string[]) =>
      kplay(cwd, [
        'render',
        't',
        '-i',
        `inventories/${name}`,
        '--host',
        master.exec(readFileSync(join(cwd, 'inventories', name), 'utf8'))![1]!,
        ...args,
      ]);
    const secrets = [];
    for (const name of ['prod', 'test-1']) {
      const { code, stdout } = await init(cwd, name, '--platform', 'metrics,ingress,metrics', ...vault);
      expect([code, stdout]).toEqual([
        0,
        expect.stringMatching(/set ingress_address and ingress_domain.*\n.*--vault-password-file \S+password platform.yaml/),
      ]);
      secrets.push(/^ingress,metrics \[\] ([\da-f]{48})$/m.exec((await render(name, ...vault)).stdout)![1]!);
    }
    expect(new Set(secrets).size).toBe(2);
    expect(readFileSync(join(cwd, 'inventories/group_vars/platform_prod.yml'), 'utf8')).not.toContain(secrets[0]);
    expect((await render('prod')).code).not.toBe(0);
    expect(await init(cwd, 'test_1', '--platform', 'metrics', ...vault)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('already exists'),
    });
    expect(await init(cwd, 'plain', '--platform', 'addons,storage')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('set [cephs] and ceph_devices in the inventory'),
    });
    expect(readdirSync(join(cwd, 'inventories/group_vars'))).toHaveLength(2);
  });

  test('the inventory is all that a later run needs, and a second cluster can share the directory', async () => {
    const cwd = folder({ password: 'hunter2\n' });
    const first = await init(cwd, 'prod', '--become-password-file', 'password');
    expect(first).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('kplay run -i inventories/prod --become-password-file ./password site.yaml'),
    });
    expect(readFileSync(join(cwd, 'inventories/prod'), 'utf8')).not.toContain('hunter2');
    expect(await kplay(cwd, ['exec', 'masters', '-i', 'inventories/prod', '-m', 'ping'])).toMatchObject({ code: 0 });
    const second = await init(cwd, 'test');
    expect(second.code).toBe(0);
    expect(second.stderr).not.toContain('.gitignore');
    expect(readdirSync(join(cwd, 'inventories')).toSorted()).toEqual(['.gitignore', 'prod', 'test']);
  });

  test('an existing .gitignore is kept, with a hint', async () => {
    const cwd = folder({ 'clusters/.gitignore': 'pki/\n' });
    const ran = await init(cwd, 'prod', '--directory', 'clusters');
    expect(ran.code).toBe(0);
    expect(ran.stderr.replaceAll('\n', ' ')).toContain('clusters/.gitignore already exists and was not changed. Add backups/ *.conf');
    expect(readFileSync(join(cwd, 'clusters/.gitignore'), 'utf8')).toBe('pki/\n');
  });

  test('all unreachable hosts are reported, and nothing is written', async () => {
    const cwd = folder({});
    const closed = [`127.0.0.1:${await freePort()}`, `127.0.0.2:${sshd.port}`];
    const ran = await init(cwd, 'prod', ...closed, '--control-planes', '1');
    expect(ran).toMatchObject({ code: 4, stderr: expect.stringContaining('cannot inspect 2 of 3 hosts') });
    for (const host of closed) expect(ran.stderr).toContain(`\n  ${host}: `);
    expect(readdirSync(cwd)).toEqual([]);
  });
});
