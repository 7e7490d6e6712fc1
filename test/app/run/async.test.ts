import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

/** Runs tasks on this machine, with a home of its own for the files of jobs. */
const play = async (tasks: string, ...args: readonly string[]): Promise<{ readonly home: string; readonly stdout: string }> => {
  const home = folder({ 'play.yml': `- hosts: localhost\n  gather_facts: false\n  tasks:\n${tasks}` });
  const { code, stdout, stderr } = await kplay(home, ['run', 'play.yml', '-i', 'localhost,', '-c', 'local', ...args], { HOME: home });
  expect([code, stderr]).toEqual([0, '']);
  return { home, stdout };
};
const JOB = `    - shell: 'sleep 5; echo done > {{ playbook_dir }}/made'
      async: 60
      poll: 0
`;

test('a job outlives the run that began it', async () => {
  const { home } = await play(JOB);
  expect(existsSync(join(home, 'made'))).toBe(false);
  await vi.waitFor(() => expect(existsSync(join(home, 'made'))).toBe(true), { timeout: 30_000 });
});

test('what looks meanwhile sees what the job does', async () => {
  const { stdout } = await play(`${JOB}    - stat: { path: '{{ playbook_dir }}/made' }
      register: made
      until: made.stat.exists
      retries: 30
      delay: 1
    - debug: { msg: 'there: {{ made.stat.exists }}' }
`);
  expect(stdout).toContain('there: True');
});

test('a job is ended when its time is up', async () => {
  const { home } = await play(`    - shell: 'sleep 3; echo > {{ playbook_dir }}/late'
      async: 1
      poll: 0
    - shell: 'sleep 5; echo > {{ playbook_dir }}/after'
      async: 60
      poll: 0
`);
  await vi.waitFor(() => expect(existsSync(join(home, 'after'))).toBe(true), { timeout: 30_000 });
  expect(existsSync(join(home, 'late'))).toBe(false);
});

test('a check begins none', async () => {
  const { home } = await play(JOB, '--check');
  expect(existsSync(join(home, '.ansible_async'))).toBe(false);
});

test('its input goes with it', async () => {
  const { home } = await play(`    - shell: { cmd: 'sleep 5; cat >{{ playbook_dir }}/made', stdin: "it's here" }
      async: 60
      poll: 0
`);
  const made = join(home, 'made');
  expect(existsSync(made)).toBe(false);
  await vi.waitFor(() => expect(readFileSync(made, 'utf8')).toBe("it's here\n"), { timeout: 30_000 });
});

test('what a job was given is on no disk', async () => {
  const { home } = await play(`    - shell: 'sleep 2; : a-secret; echo > {{ playbook_dir }}/made'
      async: 60
      poll: 0
`);
  const files = readdirSync(join(home, '.ansible_async'), { recursive: true, withFileTypes: true }).filter(file => file.isFile());
  expect(files.map(file => readFileSync(join(file.parentPath, file.name), 'utf8')).join('')).not.toContain('a-secret');
  await vi.waitFor(() => expect(existsSync(join(home, 'made'))).toBe(true), { timeout: 30_000 });
});

test('a later run finds a job, with the output of its command', async () => {
  const { home } = await play(`    - { shell: 'echo "a \\"b\\""', async: 60, poll: 0, register: job }
    - copy: { content: '{{ job.ansible_job_id }}', dest: '{{ playbook_dir }}/id' }
`);
  const id = readFileSync(join(home, 'id'), 'utf8');
  const results = (): unknown => JSON.parse(readFileSync(join(home, '.ansible_async', id), 'utf8'));
  await vi.waitFor(() => expect(results()).toEqual({ changed: true, rc: 0, stdout: 'a "b"', stderr: '', msg: '' }), { timeout: 30_000 });
  const { stdout } = await play(`    - { async_status: { jid: ${id} }, vars: { ansible_async_dir: ${home}/.ansible_async }, register: job }
    - debug: { msg: 'finished={{ job.finished }} rc={{ job.rc }} lines={{ job.stdout_lines | length }}' }
`);
  expect(stdout).toContain('finished=1 rc=0 lines=1');
});
