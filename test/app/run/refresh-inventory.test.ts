import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

const FILES = {
  hosts: 'a ansible_connection=local\nb ansible_connection=local\n',
  'site.yml': `- hosts: a
  gather_facts: false
  tasks:
    - add_host: {name: added, groups: [new], ansible_connection: local}
    - group_by: {key: chosen}
    - copy: {dest: "{{ playbook_dir }}/hosts", content: "[web]\\na ansible_connection=local port=80\\nc ansible_connection=local\\n"}
    - debug: {msg: "before {{ groups.all | sort | join(' ') }}"}
    - meta: refresh_inventory
    - debug: {msg: "after {{ groups.all | sort | join(' ') }}, {{ port }}, {{ group_names | join(' ') }}"}
- hosts: web:new
  gather_facts: false
  tasks:
    - debug: {msg: "on {{ inventory_hostname }}"}
`,
};

test('meta: refresh_inventory reads the sources again, and keeps what plays have added', async () => {
  const { code, stdout } = await kplay(folder(FILES), ['run', 'site.yml', '-i', 'hosts']);
  const said = [...stdout.matchAll(/"msg": "(.*)"/g)].map(([, text]) => text);
  expect(code).toBe(0);
  expect(said.slice(0, 2)).toEqual(['before a added b', 'after a added c, 80, chosen web']);
  expect(said.slice(2).toSorted()).toEqual(['on a', 'on added', 'on c']);
});
