import { chmodSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const PLAY = `- hosts: all
  gather_facts: false
  tasks:
    - copy: { dest: '{{ playbook_dir }}/etc/a', content: one }
      notify: restart
    - lineinfile: { path: '{{ playbook_dir }}/etc/c', line: two, create: true }
    - file: { path: '{{ playbook_dir }}/etc/d', state: directory }
    - file: { path: '{{ playbook_dir }}/etc/old', state: absent }
    - command: 'true'
      changed_when: false
  handlers:
    - name: restart
      shell: echo restart >>{{ playbook_dir }}/log
      changed_when: false
  post_tasks:
    - copy: { dest: '{{ playbook_dir }}/etc/b', content: three }
    - command: 'true'
      changed_when: anywhere is defined
`;
/** Runs the play on a host with a sync(1) of its own, $log being the file where handlers say that they ran, too. */
const host = (sync: string) => {
  const dir = folder({ 'play.yml': PLAY, 'etc/old': '' });
  const log = join(dir, 'log');
  const bin = folder({ sync: `#!/bin/sh\nlog=${log}\n${sync}\n` });
  chmodSync(join(bin, 'sync'), 0o755);
  return async (...more: readonly string[]) => {
    rmSync(log, { force: true });
    const env = { PATH: `${bin}:${process.env['PATH']}` };
    const { code, stderr } = await kplay(dir, ['run', 'play.yml', '-i', 'localhost,', '-c', 'local', ...more], env);
    const said = existsSync(log) ? readFileSync(log, 'utf8') : '';
    return { code, stderr, said: said.replaceAll(dir, '').trim().split('\n') };
  };
};

test('what a chain of tasks changed is sent to the disk once, before handlers and at the end', async () => {
  const run = host('echo "sync $*" >>"$log"; exec /bin/sync "$@"');
  const said = ['sync -- /etc/a /etc/c /etc/d /etc', 'restart', 'sync -- /etc/b /etc'];
  expect(await run()).toEqual({ code: 0, stderr: '', said });
  for (const more of [[], ['--check']]) expect(await run(...more)).toEqual({ code: 0, stderr: '', said: [''] });
});

test('a command that changed something may have done so on any disk of the host', async () => {
  const run = host('echo "sync $*" >>"$log"; exec /bin/sync "$@"');
  const { code, stderr, said } = await run('-e', 'anywhere=');
  expect({ code, stderr, said }).toEqual({
    code: 0,
    stderr: '',
    said: [expect.anything(), 'restart', expect.stringMatching(/^sync -f -- .*\//)],
  });
});

test('kplay exec syncs what a module wrote, and nothing for a command', async () => {
  const bin = folder({ sync: '#!/bin/sh\necho "$*" >>log\n' });
  chmodSync(join(bin, 'sync'), 0o755);
  const dir = folder({ log: '' });
  const exec = (...words: readonly string[]) =>
    kplay(dir, ['exec', 'localhost', '-c', 'local', ...words], { PATH: `${bin}:${process.env['PATH']}` });
  expect((await exec('-m', 'command', '-a', 'true')).code).toBe(0);
  expect(readFileSync(join(dir, 'log'), 'utf8')).toBe('');
  expect((await exec('-m', 'copy', '-a', `dest=${dir}/a content=a`)).code).toBe(0);
  expect(readFileSync(join(dir, 'log'), 'utf8')).toBe(`-- ${dir}/a ${dir}\n`);
});

test('a sync that takes no arguments sends everything, and one that fails is told of', async () => {
  expect(await host('[ $# = 0 ] && echo all >>"$log"')()).toEqual({ code: 0, stderr: '', said: ['all', 'restart', 'all'] });
  const { code, stderr } = await host('echo "usage: sync -f" >&2; echo "Input/output error" >&2; exit 1')();
  expect([code, stderr]).toEqual([0, expect.stringMatching(/localhost: sync failed, changes may not be on disk: .*Input/s)]);
});
