import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

const VARS = join(import.meta.dirname, '../../playbooks/roles/loadbalancer/vars/main.yml');

/** Who finds that another master holds the address as well; h1 and h2 hold it. */
const sharing = async (serial: string): Promise<string> => {
  const cwd = folder({
    hosts: 'h1 ansible_connection=local\nh2 ansible_connection=local\nh3 ansible_connection=local\n',
    'play.yaml': `- hosts: all
  gather_facts: false
  ${serial}
  vars_files: ["${VARS}"]
  tasks:
    - shell: "{{ 'true' if inventory_hostname == 'h3' else 'echo inet >&2' }}"
      register: component_probe_result
    - debug: { msg: "{{ inventory_hostname }} shares it" }
      when: loadbalancer_has_duplicate_vip
`,
  });
  const { code, stdout, stderr } = await kplay(cwd, ['run', '-i', 'hosts', 'play.yaml']);
  expect([code, stderr], stdout).toEqual([0, '']);
  return [...stdout.matchAll(/"(h\d) shares it"/g)]
    .map(([, host]) => host)
    .toSorted()
    .join(' ');
};

test('masters that share the address find one another; one at a time, nobody waits for those that were not asked', async () => {
  expect(await sharing('')).toBe('h1 h2');
  expect(await sharing('serial: 1')).toBe('');
});
