import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

test('cached facts are visible, and never run as templates', async () => {
  const dir = folder({
    'ansible.cfg': '[defaults]\nfact_caching = jsonfile\nfact_caching_connection = cache\n',
    'cache/one': '{"ansible_distribution": "Debian", "motd": "{{ 1 + 1 }}"}',
    'inv/1': 'one ansible_connection=local\n',
    'inv/2.yml': 'plugin: constructed\ncompose: {said: motd ~ "!"}\nkeyed_groups: [{key: ansible_distribution, prefix: os}]\n',
    'site.yml': '- {hosts: os_Debian, gather_facts: false, tasks: [debug: {var: said}]}\n',
  });
  const { stdout, stderr } = await kplay(dir, ['run', '-i', 'inv', 'site.yml']);
  expect(stdout, stderr).toContain('"said": "{{ 1 + 1 }}!"');
});

test('group_vars apply in the order of precedence', async () => {
  const dir = folder({
    'inv/1': '[child]\none\n[parent:children]\nchild\n',
    'inv/group_vars/child.yml': 'x: child\n',
    'inv/group_vars/parent.yml': 'x: parent\n',
    'inv/2.yml': 'plugin: constructed\nuse_vars_plugins: true\ncompose: {seen: x}\n',
  });
  const { stdout } = await kplay(dir, ['inventory', '-i', 'inv', '--host', 'one']);
  expect(JSON.parse(stdout)).toEqual({ x: 'child', seen: 'child' });
});
