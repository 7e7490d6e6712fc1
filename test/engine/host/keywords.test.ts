import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay, type Ran } from '../../cli/_kplay.ts';

const run = async (tasks: readonly object[]): Promise<Ran & { readonly home: string }> => {
  const home = folder({ 'play.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]) });
  return { home, ...(await kplay(home, ['run', 'play.yml', '-i', 'localhost,', '-c', 'local'])) };
};

test('an empty delegate_to does not delegate, and warns', async () => {
  const { code, stdout, stderr } = await run([{ debug: { msg: 'ran' }, delegate_to: "{{ '' }}" }]);
  expect([code, stdout, stderr]).toEqual([
    0,
    expect.stringContaining('ok: [localhost] =>'),
    expect.stringMatching(/delegate_to\s+is\s+empty/),
  ]);
});

test('a keyword that counts as true although it evaluates to false gets a warning', async () => {
  const { stderr } = await run([
    { debug: null, run_once: "{{ 'no' }}" },
    { block: [{ debug: null }], check_mode: '{{ omit }}' },
    { set_fact: { a: 1 }, loop: [false], delegate_to: 'localhost', delegate_facts: '{{ item }}' },
    { fail: null, any_errors_fatal: '{{ false }}' },
  ]);
  expect([...stderr.matchAll(/as\s+in\s+Ansible,\s+(\w+)/g)].map(([, name]) => name)).toEqual([
    'run_once',
    'check_mode',
    'delegate_facts',
    'any_errors_fatal',
  ]);
});

test('describing a failed task runs no lookup again', async () => {
  const msg = "{{ lookup('pipe', 'echo x >>' ~ playbook_dir ~ '/count') }}";
  const { code, home, stdout } = await run([{ block: [{ fail: { msg } }], rescue: [{ debug: { var: 'ansible_failed_task.args' } }] }]);
  expect([code, readFileSync(join(home, 'count'), 'utf8'), stdout]).toEqual([0, 'x\n', expect.stringContaining(msg)]);
});
