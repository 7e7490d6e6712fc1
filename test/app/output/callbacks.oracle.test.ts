import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { oracleBin } from '../../ansible/yaml/_oracle.ts';
import { folder, kplay } from '../../cli/_kplay.ts';

const FILES = {
  hosts: 'h1\nh2\n[all:vars]\nansible_connection=local\nansible_python_interpreter="{{ ansible_playbook_python }}"\n',
  'roles/web/tasks/main.yml': '- name: of a role\n  debug: {msg: "in {{ role_name }}"}\n',
  'site.yml': `
- name: Lines
  hosts: all
  gather_facts: false
  roles: [web]
  tasks:
  - name: changed on one
    command: printf 'a\\nb'
    changed_when: inventory_hostname == 'h1'
  - name: skipped by one
    debug: {msg: "several\\nlines\\n"}
    when: inventory_hostname == 'h1'
  - name: skipped by all
    debug: {msg: never}
    when: false
  - name: items
    debug: {msg: "{{ item }}"}
    loop: [1, 2]
    when: item == 2
  - name: forgiven
    fail: {msg: bad}
    ignore_errors: true
  - name: items that fail
    debug: {msg: "{{ item }}"}
    loop: [1, 2]
    failed_when: item == 2
    ignore_errors: true
  - name: only checked
    command: "true"
    check_mode: true
  - name: a line
    lineinfile: {path: "{{ playbook_dir }}/site.yml", line: "# end"}
    check_mode: true
  - name: hidden
    command: "true"
    no_log: true
    changed_when: true
    notify: told
  handlers:
  - name: told
    debug: {msg: told}
`,
};

const ansible = (cwd: string, args: readonly string[], settings: NodeJS.ProcessEnv): Promise<string> =>
  new Promise(done => {
    const env = { PATH: process.env['PATH'], ANSIBLE_DEPRECATION_WARNINGS: 'false', HOME: cwd, LC_ALL: 'C.UTF-8', TZ: 'UTC' }; // prettier-ignore
    execFile(join(oracleBin!, 'ansible-playbook'), args, { cwd, env: { ...env, ...settings } }, (_failed, stdout) => done(stdout));
  });

/** Times differ from run to run, and so does what was slowest. */
const timeless = (text: string): string =>
  text
    .replaceAll(/\w+day \d\d \w+ \d{4} {2}\d\d:\d\d:\d\d/g, 'DATE')
    .replaceAll(/\d:\d\d:\d\d\.\d{3}/g, 'TIME')
    .replaceAll(/\d+ minutes, \d+ seconds/g, 'SOON')
    .replaceAll(/-+ \d+\.\d\ds$/gm, '- TIME')
    .replaceAll(/(?:^.*- TIME\n)+/gm, lines => lines.split('\n').toSorted().join('\n'))
    .replaceAll(/"(?:start|end|delta)": "[^"]*"/g, '"at": "TIME"');

test
  .runIf(oracleBin)
  .for<readonly [Record<string, string>, ...string[]]>([
    [{ ANSIBLE_DISPLAY_SKIPPED_HOSTS: 'no', ANSIBLE_DISPLAY_OK_HOSTS: 'no' }],
    [{ ANSIBLE_STDOUT_CALLBACK: 'skippy' }],
    [{ ANSIBLE_CALLBACK_RESULT_FORMAT: 'yaml', ANSIBLE_CHECK_MODE_MARKERS: 'yes' }, '--check'],
    [{ ANSIBLE_SHOW_TASK_PATH_ON_FAILURE: 'yes', ANSIBLE_CHECK_MODE_MARKERS: 'yes' }, '--diff'],
    [{ ANSIBLE_DISPLAY_FAILED_STDERR: 'yes', ANSIBLE_STRATEGY: 'free' }, '-l', 'h1'],
    [{ ANSIBLE_STDOUT_CALLBACK: 'community.general.yaml', ANSIBLE_CALLBACKS_ENABLED: 'timer, ansible.posix.profile_tasks' }],
    [{ ANSIBLE_STDOUT_CALLBACK: 'debug', ANSIBLE_CALLBACKS_ENABLED: 'profile_roles' }],
  ])('%j', async ([settings, ...args]) => {
  const dir = folder(FILES);
  const line = ['-i', 'hosts', 'site.yml', ...args];
  const ours = await kplay(dir, ['run', ...line], { ...settings, TZ: 'UTC' });
  expect(ours.stderr.startsWith('fatal: [h1]: FAILED!')).toBe(settings['ANSIBLE_DISPLAY_FAILED_STDERR'] !== undefined);
  expect(timeless(ours.stdout)).toBe(timeless((await ansible(dir, ['-f', '1', ...line], settings)).replaceAll(`${dir}/`, './')));
});

test.runIf(oracleBin)('the callback json tells the same of every play, task and host', async () => {
  const dir = folder(FILES);
  const settings = { ANSIBLE_STDOUT_CALLBACK: 'ansible.posix.json' };
  const varying = ['id', 'diff', 'duration', 'path', 'start', 'end', 'delta', 'invocation', 'stdout_lines', 'stderr_lines'];
  const told = (text: string): unknown =>
    JSON.parse(text, (name, value: unknown) => (varying.includes(name) || name.startsWith('_ansible_') ? undefined : value));
  const ours = await kplay(dir, ['run', '-i', 'hosts', 'site.yml'], settings);
  expect(told(ours.stdout)).toEqual(told(await ansible(dir, ['-i', 'hosts', 'site.yml'], settings)));
});

/** Says which of its methods are called, and with what. */
const TELLS = `
from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = 'notification'
    CALLBACK_NAME = 'tells'

    def heard(self, method, *args):
        print('heard', method, *args)

    def v2_playbook_on_start(self, playbook):
        self.heard('playbook', playbook._file_name)

    def v2_playbook_on_play_start(self, play):
        self.heard('play', play.get_name())

    def v2_playbook_on_task_start(self, task, is_conditional):
        self.heard('task', task.get_name(), task.action, task.get_path())

    def v2_playbook_on_handler_task_start(self, task):
        self.heard('handler', task.get_name())

    def v2_runner_on_start(self, host, task):
        self.heard('start', host.name, task.get_name())

    def v2_playbook_on_notify(self, handler, host):
        self.heard('notify', handler.get_name(), host.name)

    def v2_on_file_diff(self, result):
        if result._result.get('diff'):
            self.heard('diff', result._host.get_name(), self._get_diff(result._result['diff']))

    def v2_playbook_on_stats(self, stats):
        self.heard('stats', *[str(sorted(stats.summarize(host).items())) for host in sorted(stats.processed)])


def outcome(kind):
    def method(self, result, **named):
        told = result._result
        self.heard(kind, result._host.get_name(), result._task.get_name(), result.is_changed(), result.is_failed(), result.is_skipped(), told.get('msg'), named)
    return method


for kind in ('on_ok', 'on_failed', 'on_skipped', 'on_unreachable', 'item_on_ok', 'item_on_failed', 'item_on_skipped', 'retry'):
    setattr(CallbackModule, 'v2_runner_' + kind, outcome(kind))
`;

test.runIf(oracleBin)('callback plugins of the project and of collections hear the same', async () => {
  const dir = folder({ ...FILES, 'callback_plugins/tells.py': TELLS });
  const settings = { PATH: `${oracleBin}:${process.env['PATH']}`, ANSIBLE_STDOUT_CALLBACK: 'community.general.unixy' };
  const line = ['-i', 'hosts', 'site.yml', '--diff'];
  const ours = await kplay(dir, ['run', ...line], settings);
  expect(ours.stderr).toBe('');
  const theirs = await ansible(dir, ['-f', '1', ...line], settings);
  // Of a play kplay knows the hosts, Ansible the pattern.
  const heard = (text: string): readonly string[] =>
    text
      .replaceAll(/ on hosts: .*/g, '')
      .replaceAll(`${dir}/`, '')
      .replaceAll('./', '')
      .split('\n')
      .toSorted();
  expect(heard(ours.stdout)).toEqual(heard(theirs));
});
