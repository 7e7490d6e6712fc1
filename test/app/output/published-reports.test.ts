import { lstatSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { folder, kplay } from '../../cli/_kplay.ts';

const RUN = ['run', 'site.yml', '-i', 'a,', '-c', 'local'];
const FILES = ['--report', 'run.html', '--junit', 'run.xml'];
const site = (tasks: string, more = ''): string => `- hosts: all\n  gather_facts: false\n  tags: web\n${more}  tasks:\n${tasks}`;
const both = (dir: string): string[] => ['run.html', 'run.xml'].map(name => readFileSync(join(dir, name), 'utf8'));

test('the output of a task that did not fail is in both, and the page says how the run was started', async () => {
  const dir = folder({ 'site.yml': site('    - command: expr 1111 "*" 1111\n') });
  expect((await kplay(dir, [...RUN, '--junit', 'run.xml'])).code).toBe(0);
  await kplay(dir, [...RUN, '--report', 'run.html', '-e', 'colour=mauve', '--limit', 'a']);
  const [page] = both(dir);
  for (const text of both(dir)) expect(text).toContain('1234321');
  for (const part of ['<dt>extraVars</dt><dd>colour</dd>', '<dt>limit</dt><dd>a</dd>', '#web']) expect(page).toContain(part);
  expect(page).not.toContain('mauve');
});

test('secrets of the vault, of no_log, of -e and of logins are in neither, whoever says them', async () => {
  const vaulted = encrypt(Buffer.from('db: "SESAME\\"1"\npin: 90817263\n'), { label: 'default', password: Buffer.from('pw') });
  const tasks = `    - {command: echo SESAME2, no_log: true}
    - name: "as {{ db }}"
      shell: echo {{ item | quote }} {{ db | b64encode }}; echo {{ db | to_json | quote }} >&2; false
      loop: ["{{ db }}", "{{ api_token }}", "{{ pin | string }}", SESAME4]
`;
  const dir = folder({ 'site.yml': site(tasks, '  vars_files: [vault.yml]\n'), 'vault.yml': vaulted, pw: 'pw', become: 'SESAME4' });
  const secrets = ['--vault-password-file', 'pw', '--become-password-file', 'become', '-e', 'a=b api_token=SESAME3'];
  expect((await kplay(dir, [...RUN, ...FILES, ...secrets])).stdout).toMatch(/SESAME"1[^]*U0VTQU1F[^]*SESAME3[^]*90817263[^]*SESAME4/);
  for (const text of both(dir)) {
    expect(text).toContain('item=********');
    expect(text).not.toMatch(/SESAME|U0VTQU1F|90817263/);
  }
});

test.each([
  ['a playbook that does not parse', { 'site.yml': site('    - {debug: {}, whenn: x}\n') }, 'Not started'],
  ['an included file that is no YAML', { 'site.yml': site('    - include_tasks: "{{ \'bad\' }}.yml"\n'), 'bad.yml': '- [' }, 'verdict bad'],
])('%s leaves no green report of the day before', async (_what, files, verdict) => {
  const dir = folder({ ...files, 'run.html': 'green', 'run.xml': 'green' });
  expect((await kplay(dir, [...RUN, ...FILES])).code).not.toBe(0);
  expect(both(dir)).toEqual([expect.stringContaining(verdict), expect.stringMatching(/<(error|failure) /)]);
});

test.each(['missing/run.xml', 'site.yml/run.xml', '.'])('--junit %s is refused before anything runs', async name => {
  const { code, stdout, stderr } = await kplay(folder({ 'site.yml': site('    - debug:\n') }), [...RUN, '--junit', name]);
  expect([code, stdout, stderr]).toEqual([1, '', expect.stringMatching(/^ERROR! the report .* cannot be written/)]);
});

test('a folder that is gone by the end costs a warning, and neither the exit code nor the other report; a link stays one', async () => {
  const dir = folder({ 'site.yml': site('    - file: {path: "{{ playbook_dir }}/out", state: absent}\n'), 'out/x': '', 'real.xml': '' });
  symlinkSync('real.xml', join(dir, 'run.xml'));
  const { code, stderr } = await kplay(dir, [...RUN, '--report', 'out/run.html', '--junit', 'run.xml']);
  expect([code, stderr]).toEqual([0, expect.stringContaining('[WARNING]: the report ./out/run.html cannot be written: ENOENT')]);
  expect([lstatSync(join(dir, 'run.xml')).isSymbolicLink(), readFileSync(join(dir, 'real.xml'), 'utf8')]).toEqual([
    true,
    expect.stringContaining('tests="1"'),
  ]);
});
