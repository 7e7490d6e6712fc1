import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { AnsibleCore } from '../../../src/ansible/python/ansible-core.ts';
import { ModuleFinder } from '../../../src/ansible/python/finder.ts';
import { ForeignModules } from '../../../src/ansible/python/modules.ts';
import { catalog } from '../../../src/tasks/index.ts';

const home = mkdtempSync(join(tmpdir(), 'kplay-finder-'));
const write = (name: string, text = ''): void => {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text);
};
const ROUTING = `plugin_routing:
  modules: { routed: { action_plugin: own.kit.other }, before: { redirect: own.kit.plain },
    core: { redirect: ansible.builtin.fetch }, twice: { redirect: own.kit.core }, acts: { redirect: ansible.builtin.dnf } }
  action: { moved: { redirect: own.kit.other }, prints: { redirect: ansible.builtin.debug } }
`;
write('play/library/both.py');
write('play/library/_old.py');
write('play/action_plugins/both.py');
write('play/action_plugins/debug.py');
write('settings/both.py');
write('settings/more.py');
write('collections/ansible_collections/own/kit/meta/runtime.yml', ROUTING);
for (const name of ['plain', 'routed', 'moved', 'acts', 'ping'])
  write(`collections/ansible_collections/own/kit/plugins/modules/${name}.py`);
for (const name of ['acts', 'alone']) write(`collections/ansible_collections/own/kit/plugins/action/${name}.py`);
write('core/ansible/modules/fetch.py');
write('core/ansible/plugins/action/fetch.py');
write('core/ansible/modules/dnf.py');
write('core/ansible/config/ansible_builtin_runtime.yml', 'plugin_routing: { action: { yum: { redirect: ansible.builtin.dnf } } }');

const finder = new ModuleFinder([join(home, 'collections')], () => join(home, 'core'));
finder.addActions(join(home, 'settings'), 'last');
finder.addProject(join(home, 'play'));

test('an action plugin comes before the module of its name, and one beside the playbook before those of the settings', () => {
  expect(finder.own('both')).toEqual({ name: 'both', action: join(home, 'play/action_plugins/both.py') });
  expect(finder.own('ansible.legacy.debug')).toHaveProperty('action');
  expect(finder.own('ansible.builtin.debug')).toBeUndefined();
  expect(finder.own('more')).toEqual({ name: 'more', action: join(home, 'settings/more.py') });
});
test('a deprecated module is found without the line before its name', () => {
  expect(finder.own('old')).toHaveProperty('name', '_old');
});
test.for([
  ['own.kit.plain', false],
  ['own.kit.acts', true],
  ['own.kit.alone', true],
  ['own.kit.routed', true],
  ['own.kit.moved', true],
  ['fetch', true],
  ['yum', false],
] as const)('%s needs the controller: %s', ([name, needs]) => {
  expect('action' in finder.foreign(name)!).toBe(needs);
});

test('a module that has moved is found by the name that it had', () => {
  expect(finder.currentName('own.kit.before')).toBe('own.kit.plain');
  expect(finder.foreign('own.kit.before')).toHaveProperty('name', 'own.kit.plain');
  expect(finder.currentName('own.kit.plain')).toBe('own.kit.plain');
});

test.for([
  ['own.kit.core', 'ansible.builtin.fetch'],
  ['own.kit.twice', 'ansible.builtin.fetch'],
  ['own.kit.prints', 'ansible.builtin.debug'],
  ['twice', 'ansible.builtin.fetch'],
  ['own.kit.acts', undefined],
  ['own.kit.plain', undefined],
  ['no.such.module', undefined],
] as const)('%s is redirected to %s', ([name, target]) => {
  finder.searchCollection('own.kit');
  expect(finder.redirected(name)).toBe(target);
});
test('a redirect to ansible.builtin finds the module of ansible-core', () => {
  expect(finder.foreign('own.kit.twice')).toHaveProperty('name', 'ansible.builtin.fetch');
});

const modules = catalog(undefined, new ForeignModules(finder, new AnsibleCore({ env: {}, installed: { python: undefined } })));
test('a redirect to a built-in module needs no Ansible', () => {
  expect(modules.get('own.kit.twice')).toBe(catalog().get('fetch'));
});
test('the collections keyword does not hide a built-in module', () => {
  finder.searchCollection('own.kit');
  expect(modules.get('ping')).toBe(catalog().get('ping'));
  expect(modules.get('own.kit.ping')).toHaveProperty('kind', 'third-party');
});
