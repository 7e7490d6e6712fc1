import { spawn } from 'node:child_process';
import { copyFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

/** A balancer that runs; what it reads is its last argument. */
const balance = (program: string, file: string): void => {
  const child = spawn(program, ['-c', 'read line', file]);
  onTestFinished(() => void child.kill('SIGKILL'));
};

test("a cluster's haproxy has to read another certificate, also beside a younger one of applications", async () => {
  const name = 'kplay-balancer';
  const dir = folder({
    'ca.crt': '',
    'site.yml': `
- hosts: localhost
  gather_facts: false
  tasks:
    - include_role: { name: component, tasks_from: find-stale-processes }
    - debug: { msg: 'began before: {{ component_stale_processes.stdout }}.' }`,
  });
  const program = join(dir, name);
  const vars = JSON.stringify({ kube_pki: dir, kube_read_at_start: { [name]: ['ca.crt'] } });
  copyFileSync('/bin/dash', program);
  const began = async (): Promise<string | undefined> => {
    const { stdout } = await kplay(dir, ['run', 'site.yml', '-e', vars], {
      ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles'),
    });
    return /began before: (.*)\./.exec(stdout)?.[1];
  };
  utimesSync(join(dir, 'ca.crt'), 0, 0);
  balance(program, '/etc/kubernetes/loadbalancer/haproxy.cfg');
  expect(await began()).toBe('');
  // Times are compared by the second.
  const written = Date.now() + 2_000;
  utimesSync(join(dir, 'ca.crt'), new Date(written), new Date(written));
  expect(await began()).toBe(name);
  await expect.poll(() => Date.now(), { timeout: 10_000 }).toBeGreaterThan(written + 2_000);
  balance(program, '/etc/kplay-traffic/haproxy.cfg');
  expect(await began()).toBe(name);
});
