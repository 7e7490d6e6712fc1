import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { daemons, sshProject } from '../app/daemon/_daemons.ts';
import { agentWith, newKey, sshdWith } from '../hosts/transport/_logins.ts';
import { canRunSshd } from '../hosts/transport/_sshd.ts';
import { kplay } from './_kplay.ts';

const KEEP = ['--keep-connections', '60s'];

describe.runIf(canRunSshd)('a run that needs OpenSSH', () => {
  test('falls back from the connection daemon, and -vv prints why', async () => {
    const dir = sshProject(await sshdWith(['KexAlgorithms sntrup761x25519-sha512@openssh.com']));
    const { code, stdout } = await kplay(dir, ['exec', 'web1', '-i', 'hosts', '-m', 'ping', '-vv', ...KEEP]);
    expect([code, stdout]).toEqual([0, expect.stringContaining('<web1> SSH client: OpenSSH, because web1 has no algorithm in common')]);
  });

  test("follows Ansible's variables for the executable, the timeout and host key checking", async () => {
    const dir = sshProject(await sshdWith([]));
    writeFileSync(join(dir, 'known'), '');
    writeFileSync(join(dir, 'wrapper'), '#!/bin/sh\necho "$*" >>"$0.log"\nexec ssh "$@"\n', { mode: 0o755 });
    const vars = `ansible_ssh_executable=${dir}/wrapper ansible_ssh_timeout=33 ansible_host_key_checking=false ansible_ssh_pkcs11_provider=none`;
    expect(await kplay(dir, ['exec', 'web1', '-i', 'hosts', '-m', 'ping', '-e', vars])).toMatchObject({ code: 0 });
    expect(readFileSync(join(dir, 'wrapper.log'), 'utf8')).toMatch(/StrictHostKeyChecking=no .*ConnectTimeout=33 .* -I none /);
  });

  test("forwards each run's own agent to the one task that asks for it, so that git can use it", async () => {
    const sshd = await sshdWith([]);
    const dir = sshProject(sshd, {
      'site.yml': `
- hosts: web1
  gather_facts: false
  tasks:
    - shell: test -z "$SSH_AUTH_SOCK"
    - git:
        repo: ssh://root@127.0.0.1:${sshd.port}{{ playbook_dir }}/origin
        dest: '{{ playbook_dir }}/clone'
        ssh_opts: -F none -o BatchMode=yes -o UserKnownHostsFile={{ playbook_dir }}/known
      vars: { ansible_ssh_extra_args: -A }
`,
      'origin/file': 'cloned',
    });
    execFileSync('sh', ['-c', 'git init -q && git add file && git -c user.name=a -c user.email=a@example.com commit -qm first'], {
      cwd: join(dir, 'origin'),
    });
    const run = async (key: string): Promise<{ code: unknown; stdout: string }> =>
      kplay(dir, ['run', 'site.yml', '-i', 'hosts', '-vv', ...KEEP], { SSH_AUTH_SOCK: await agentWith(sshd, key) });
    expect(await run(newKey(sshd))).toMatchObject({ code: 2, stdout: expect.stringContaining('Permission denied') });
    expect(daemons(dir)).toHaveLength(1);
    expect(await run(sshd.userKey)).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/SSH client: built-in[^]*SSH client: OpenSSH, because ForwardAgent is set/),
    });
    expect(readFileSync(join(dir, 'clone/file'), 'utf8')).toBe('cloned');
  });
});
