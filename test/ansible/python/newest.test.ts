import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../../cli/_kplay.ts';

/** `bin` of an environment with the newest ansible-core: what people install today, and what changes most between versions is what plugins meet. */
const newest = process.env['KPLAY_ORACLE_NEWEST'];

const FILES = {
  'ansible.cfg': '[defaults]\nvars_plugins = vars_plugins\ndeprecation_warnings = false\n',
  'hosts/1': 'h1 tier=web\n[all:vars]\nansible_connection=local\nansible_python_interpreter="{{ ansible_playbook_python }}"\n',
  'hosts/2.yml': 'plugin: ansible.builtin.constructed\nkeyed_groups: [{key: tier}]\n',
  'vars_plugins/says.py': `
from ansible.plugins.vars import BaseVarsPlugin

class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities, cache=True):
        return {'said': 'of ' + entities[0].name}
`,
  'library/warns.py': `
from ansible.module_utils.basic import AnsibleModule

module = AnsibleModule({'name': {'aliases': ['old'], 'deprecated_aliases': [{'name': 'old', 'version': '9.0', 'collection_name': 'acme.tools'}]}})
module.warn('careful')
module.exit_json(changed=False)
`,
  'action_plugins/ends.py': `
from ansible.errors import AnsibleActionFail, AnsibleActionSkip, AnsibleError
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        how = self._task.args['how']
        if how == 'fail':
            raise AnsibleActionFail('refused', result={'rc': 7})
        if how == 'skip':
            raise AnsibleActionSkip('not today')
        if how == 'error':
            raise AnsibleError('wrong')
        if how == 'say':
            return {'failed': True, 'msg': 'said'}
        return self._execute_module('warns', module_args={'old': 'x'}, task_vars=task_vars)
`,
  'connection_plugins/own.py': `
from ansible.plugins.connection.local import Connection as Local

DOCUMENTATION = '{name: own, short_description: own, description: [own]}'

class Connection(Local):
    transport = 'own'
`,
  'callback_plugins/counts.py': `
from ansible.plugins.callback import CallbackBase

class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_NAME = 'counts'

    def v2_runner_on_ok(self, result):
        self._display.display('heard ok %s %s' % (result._task.get_name(), result.is_changed()))

    def v2_runner_on_failed(self, result, ignore_errors=False):
        self._display.display('heard failed %s %s %s' % (result._task.get_name(), result._result['msg'], ignore_errors))

    def v2_playbook_on_stats(self, stats):
        self._display.display('heard %s' % stats.summarize('h1'))
`,
  'site.yml': `
- hosts: all
  gather_facts: false
  tasks:
  - warns: {old: x}
    register: warned
  - debug: {msg: "{{ said }} {{ group_names }} {{ warned.warnings }} {{ warned.deprecations | map(attribute='msg') | list }}"}
  - ends: {how: module}
  - ends: {how: "{{ item }}"}
    loop: [fail, skip, error, say]
    ignore_errors: true
    register: ended
  - debug: {msg: "{{ ended.results | map(attribute='msg') | list }} {{ ended.results[0].rc }}"}
  - vars: {ansible_connection: own}
    block:
    - shell: exit 3
      ignore_errors: true
      register: status
    - command: echo {{ status.rc }} {{ status.msg }}
      register: later
  - debug: {msg: "{{ later.stdout }}"}
`,
};

/** What a run is about: Ansible also shows where in a file an error is, and both wrap warnings as they like. */
const told = (text: string): readonly string[] =>
  text.split('\n').filter(line => /^(TASK|ok|changed|skipping|failed|heard|h1 |\s+"msg")/.test(line));

test.runIf(newest)('plugins, modules and inventories of the newest ansible-core do what they do there', async () => {
  const dir = folder(FILES);
  const line = ['-i', 'hosts', 'site.yml'];
  const env = { PATH: `${newest}:${process.env['PATH']}`, HOME: dir, LC_ALL: 'C.UTF-8', PYTHONWARNINGS: 'ignore' };
  const { promise, resolve } = Promise.withResolvers<string>();
  execFile(join(newest!, 'ansible-playbook'), line, { cwd: dir, env }, (_failed, stdout) => resolve(stdout));
  const ours = await kplay(dir, ['run', ...line], env);
  expect(told(ours.stdout), ours.stderr).toEqual(told(await promise));
  expect(ours.stderr).toContain('[WARNING]: careful');
});
