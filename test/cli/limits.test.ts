import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Ran, folder, kplay } from './_kplay.ts';

const play = (tasks: readonly object[], vars: object = {}): string => JSON.stringify([{ hosts: 'all', gather_facts: false, vars, tasks }]);
const run = (dir: string, hosts = 'a,'): Promise<Ran> => kplay(dir, ['run', 'site.yml', '-i', hosts, '-c', 'local']);

test('a task that is past a limit fails like any other, and the run goes on', async () => {
  const chain = Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`v${at}`, `{{ v${at + 1} }}`]));
  const past: readonly (readonly [object, string])[] = [
    [{ include_tasks: 'self.yml' }, 'self.yml exceeds the limit of 500 levels'],
    [{ include_role: { name: 'self' } }, 'at self exceeds the limit of 500 levels'],
    [{ debug: { msg: '{{ v0 }}' } }, 'exceeds the limit of 250 levels'],
    [{ debug: { msg: "{{ lookup('template', 'self.j2') }}" } }, 'recursive loop detected'],
    [{ shell: 'while :; do yes; done' }, 'killed: its output exceeds the limit of 128 MiB'],
    [{ slurp: { src: '{{ playbook_dir }}/huge' } }, 'huge exceeds the limit of 120 MiB'],
  ];
  const rescue = [{ debug: { msg: 'rescued: {{ ansible_failed_result.msg }}' } }];
  const dir = folder({
    'site.yml': play(
      past.map(([task]) => ({ block: [task], rescue })),
      chain,
    ),
    'self.yml': '[include_tasks: self.yml]',
    'self.j2': "{{ lookup('template', 'self.j2') }}",
    'roles/self/tasks/main.yml': '[include_role: {name: self}]',
    huge: '',
  });
  truncateSync(join(dir, 'huge'), 2 ** 34);
  const { code, stdout, stderr } = await run(dir);
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout.match(/rescued: .*/g)).toEqual(past.map(([, message]) => expect.stringContaining(message)));
});

test('a file that imports itself twice is refused before the run', async () => {
  const dir = folder({ 'site.yml': play([{ import_tasks: 'a.yml' }]), 'a.yml': '[import_tasks: a.yml, import_tasks: a.yml]' });
  expect(await run(dir)).toMatchObject({ code: 4, stderr: expect.stringMatching(/a\.yml:1:.*exceeds the limit of 100 levels/) });
});

test('a huge range of hosts is refused with its place', async () => {
  const dir = folder({ 'site.yml': play([]), hosts: '[web]\nweb[0:99999999]\n' });
  expect(await run(dir, 'hosts')).toMatchObject({ code: 1, stderr: expect.stringMatching(/limit of 200,000 hosts[^]*hosts:2/) });
});
