import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { canRunSshd, type Sshd, startSshd } from '../../hosts/transport/_sshd.ts';
import { kplay, onTerminal, started } from '../../cli/_kplay.ts';
import { daemons, sshProject } from './_daemons.ts';

const KEEP = ['--keep-connections', '60s'];
/** A script that prints which program of kplay runs it: main.js or daemon.js. That is its nearest ancestor process from dist/cli. */
const WHO = `p=$$; while ! tr '\\0' ' ' </proc/$p/cmdline | grep -q dist/cli/; do p=$(awk '/^PPid/ { print $2 }' /proc/$p/status); done
tr '\\0' '\\n' </proc/$p/cmdline | grep dist/cli/ | sed 's/.*[/]//'`;

describe.runIf(canRunSshd)('a command that the daemon runs', () => {
  let sshd: Sshd;
  beforeAll(async () => {
    sshd = await startSshd();
  });
  afterAll(() => sshd.stop());

  const project = (files: Readonly<Record<string, string>> = {}): string => sshProject(sshd, { 'who.sh': WHO, ...files });
  /** A project whose connections are kept already. */
  const kept = async (files: Readonly<Record<string, string>> = {}): Promise<string> => {
    const dir = project(files);
    expect((await kplay(dir, ['exec', 'web1', '-i', 'hosts', '-m', 'ping', ...KEEP])).code).toBe(0);
    expect(daemons(dir)).toHaveLength(1);
    return dir;
  };
  const shell = (script: string): string[] => ['exec', 'localhost', '-i', 'hosts', '-c', 'local', '-m', 'shell', '-a', script];
  const said = async (dir: string, script: string, ...flags: readonly string[]): Promise<string> =>
    (await kplay(dir, [...shell(script), ...flags])).stdout.trim().split('\n').slice(1).join('\n');

  test('runs in its process, but only where kept connections are asked for', async () => {
    const dir = await kept();
    expect(await said(dir, 'sh who.sh', ...KEEP)).toBe('daemon.js');
    expect(await said(dir, 'sh who.sh')).toBe('main.js');
    expect(await said(dir, 'sh who.sh', '--keep-connections', '0s')).toBe('main.js');
  });

  test('has the environment, the folder and the umask of whoever typed it, and leaves none of them behind', async () => {
    const dir = await kept({ 'deeper/who.sh': WHO });
    const look = 'sh who.sh; umask; pwd; echo $MINE $TZ; date +%H';
    const line = [...shell(look), ...KEEP];
    line[3] = '../hosts';
    const umask = process.umask(0o027);
    onTestFinished(() => void process.umask(umask));
    const here = await kplay(join(dir, 'deeper'), line, { HOME: dir, MINE: 'mine', TZ: 'Asia/Tokyo' });
    expect(here.stdout).toMatch(/daemon\.js\n0027\n\.\nmine Asia\/Tokyo\n/);
    process.umask(umask);
    expect(await said(dir, 'sh who.sh; umask; pwd; echo "[$MINE]"', ...KEEP)).toBe(
      `daemon.js\n${umask.toString(8).padStart(4, '0')}\n.\n[]`,
    );
  });

  const PLAY = `- hosts: web1
  gather_facts: false
  tasks:
    - {name: look, command: echo hi, changed_when: false}
    - {name: fails, command: sh -c 'echo bad >&2; exit 3'}
`;
  test('prints and ends as it does without one', async () => {
    const dir = await kept({ 'site.yml': PLAY, 'broken.yml': '- hosts: [' });
    const timeless = (text: string): string => text.replaceAll(/"(?:start|end|delta)": "[^"]*"/g, '');
    for (const line of [['run', 'site.yml'], ['run', 'site.yml', '--check', '-v'], ['run', 'broken.yml'], ['run', 'none.yml'], ['exec']]) {
      const args = [...line, '-i', 'hosts'];
      const [alone, over] = [await kplay(dir, args), await kplay(dir, [...args, ...KEEP])];
      expect({ ...over, stdout: timeless(over.stdout) }).toEqual({ ...alone, stdout: timeless(alone.stdout) });
    }
  });

  test('is interrupted as it is without one, and the daemon runs the next one', async () => {
    const dir = await kept();
    const before = daemons(dir);
    const { child, ran } = started(dir, [
      'exec',
      'web1',
      '-i',
      'hosts',
      '-m',
      'shell',
      '-a',
      `echo $$ >${dir}/pid; mv ${dir}/pid ${dir}/begun; exec sleep 1000`,
      ...KEEP,
    ]);
    await expect.poll(() => existsSync(join(dir, 'begun')), { timeout: 20_000 }).toBe(true);
    child.kill('SIGINT');
    const { code, stderr, stdout } = await ran;
    expect(code).toBe(130);
    expect(stdout + stderr).toContain('SIGINT: stopping the running tasks');
    expect(existsSync(`/proc/${readFileSync(join(dir, 'begun'), 'utf8').trim()}`)).toBe(false);
    expect((await kplay(dir, ['exec', 'web1', '-i', 'hosts', '-m', 'ping', ...KEEP])).code).toBe(0);
    expect(daemons(dir)).toEqual(before);
  });

  test('leaves the daemon no login that it has given up', async () => {
    const dir = await kept({ 'reset.yml': '- hosts: web1\n  gather_facts: false\n  tasks:\n    - ping:\n    - meta: reset_connection\n' });
    expect((await kplay(dir, ['run', 'reset.yml', '-i', 'hosts', ...KEEP])).code).toBe(0);
    await expect.poll(() => daemons(dir)).toEqual([]);
  });

  test('whose daemon is killed says so, and the next one runs by itself', async () => {
    const dir = await kept({ 'wait.yml': '- hosts: web1\n  gather_facts: false\n  tasks:\n    - {name: long, command: sleep 1000}\n' });
    const [daemon] = daemons(dir) as [number];
    const { child, ran } = started(dir, ['run', 'wait.yml', '-i', 'hosts', ...KEEP]);
    child.stdout!.on('data', (text: string) => text.includes('TASK [long]') && process.kill(daemon, 'SIGKILL'));
    const { code, stderr } = await ran;
    expect(code).toBe(1);
    expect(stderr).toContain('the connection daemon exited while running this command');
    expect(await said(dir, 'sh who.sh', ...KEEP)).toBe('main.js');
  });

  test('is one at a time: the other one runs by itself', async () => {
    const dir = await kept();
    const first = started(dir, [...shell('sh who.sh; mkfifo there; read answer <there'), ...KEEP]);
    await expect.poll(() => existsSync(join(dir, 'there')), { timeout: 20_000 }).toBe(true);
    expect(await said(dir, 'sh who.sh; echo done >there', ...KEEP)).toBe('main.js');
    expect((await first.ran).stdout).toContain('daemon.js');
  });

  test('asks on the terminal of whoever typed it, and is shown live there', async () => {
    const dir = await kept({
      'ask.yml': `- hosts: web1
  gather_facts: false
  vars_prompt: [{name: colour, prompt: Which colour, private: false}]
  tasks: [{name: tell, debug: {msg: "{{ colour }} it is, by {{ lookup('pipe', 'sh ./who.sh') }}"}}]
`,
    });
    const { code, screen } = await onTerminal(dir, ['run', 'ask.yml', '-i', 'hosts', ...KEEP], {
      question: 'Which colour',
      answer: 'blue',
    });
    expect(code).toBe(0);
    expect(screen).toMatch(/blue it is, by daemon\.js/);
    expect(screen).toMatch(/✔ PLAY \[web1\] {2}1 host, 1 task/);
  });

  test('shows much output whole', async () => {
    const dir = await kept();
    const shown = await said(dir, "head -c 300000 /dev/zero | tr '\\0' x", ...KEEP);
    expect([shown.length, shown.replaceAll('x', '')]).toEqual([300_000, '']);
  });

  test('ends where nobody reads what it prints', async () => {
    const dir = await kept({
      'much.yml': `- hosts: web1
  gather_facts: false
  tasks:
    - {name: much, debug: {msg: "{{ 'x' * 1000000 }}"}}
    - {name: then, copy: {dest: '{{ playbook_dir }}/done', content: x}}
`,
    });
    const { child, ran } = started(dir, ['run', 'much.yml', '-i', 'hosts', ...KEEP]);
    child.stdout!.once('data', () => child.stdout!.destroy());
    expect([(await ran).code, existsSync(join(dir, 'done'))]).toEqual([130, false]);
  });

  test('leaves what only its own process can read to it', async () => {
    const dir = await kept({ password: '#!/bin/sh\necho secret\n' });
    const { child, ran } = started(dir, [...shell('sh who.sh'), ...KEEP, '--become-password-file', '-']);
    // Only send the password once kplay waits for it in read(2) of descriptor 0.
    await vi.waitFor(() => expect(readFileSync(`/proc/${child.pid}/syscall`, 'utf8')).toMatch(/^(?:0|63) 0x0 /), { timeout: 10_000 });
    child.stdin!.end('secret\n');
    expect((await ran).stdout).toMatch(/^main\.js$/m);
    // This fails, because Node.js gives its children a socket as stdin, which cannot be opened by name. But the daemon must not have run it.
    expect(await said(dir, 'sh who.sh', ...KEEP, '--become-password-file', '/dev/stdin')).not.toContain('daemon.js');
    await said(dir, 'chmod 700 password', ...KEEP);
    expect(await said(dir, 'sh who.sh', ...KEEP, '--vault-password-file', 'password')).toBe('main.js');
  });
});
