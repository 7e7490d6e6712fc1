import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** Ansible's callback settings. They have no flags. */
export const callbacks = group({
  stdoutCallback: {
    type: type.pluginName,
    ansible: ['defaults', 'stdout_callback', 'ANSIBLE_STDOUT_CALLBACK'],
    docs:
      'output format of `kplay run`: `default`, `yaml`, `debug`, `skippy`, `default_without_diff`, `minimal`, `oneline`, ' +
      '`json` or `null`',
    default: 'default',
  },
  callbacksEnabled: {
    type: type.pluginNames,
    ansible: ['defaults', 'callbacks_enabled', 'ANSIBLE_CALLBACKS_ENABLED'],
    ansibleFallback: ['defaults', 'callback_whitelist'],
    docs:
      'additional callbacks: `timer`, `profile_tasks`, `profile_roles`, `log_plays` and `junit` (reads the JUNIT_… ' +
      'variables; JUNIT_OUTPUT_DIR defaults to `~/.ansible.log`)',
    default: [],
  },
  callbackPlugins: {
    type: type.paths(':'),
    ansible: ['defaults', 'callback_plugins', 'ANSIBLE_CALLBACK_PLUGINS'],
    docs:
      'directories of Python callback plugins, in addition to `callback_plugins` next to playbooks (default: ' +
      '`~/.ansible/plugins/callback`, `/usr/share/ansible/plugins/callback`)',
  },
  loadsCallbacks: {
    type: type.yesNo,
    ansible: ['defaults', 'bin_ansible_callbacks', 'ANSIBLE_LOAD_CALLBACK_PLUGINS'],
    docs: 'also load callbacks for `kplay exec`',
    default: false,
  },
  hostLogDirectory: {
    type: type.path,
    ansible: ['callback_log_plays', 'log_folder', 'ANSIBLE_LOG_FOLDER'],
    docs: 'directory in which `log_plays` writes one log file per host',
    default: '/var/log/ansible/hosts',
  },
  resultFormat: {
    type: type.oneOf(['json', 'yaml']),
    ansible: ['defaults', 'callback_result_format', 'ANSIBLE_CALLBACK_RESULT_FORMAT'],
    docs: 'format of task results: `json` or `yaml`',
    default: 'json',
  },
  prettyResults: {
    type: type.yesNo,
    ansible: ['defaults', 'callback_format_pretty', 'ANSIBLE_CALLBACK_FORMAT_PRETTY'],
    docs: 'always, or never, print task results on several lines',
  },
  displaySkippedHosts: {
    type: type.yesNo,
    ansible: ['defaults', 'display_skipped_hosts', 'ANSIBLE_DISPLAY_SKIPPED_HOSTS'],
    docs: 'print skipped hosts',
    default: true,
  },
  displayOkHosts: {
    type: type.yesNo,
    ansible: ['defaults', 'display_ok_hosts', 'ANSIBLE_DISPLAY_OK_HOSTS'],
    docs: 'print hosts on which a task changed nothing',
    default: true,
  },
  displayFailedStderr: {
    type: type.yesNo,
    ansible: ['defaults', 'display_failed_stderr', 'ANSIBLE_DISPLAY_FAILED_STDERR'],
    docs: 'print failures to stderr',
    default: false,
  },
  deprecationWarnings: {
    type: type.yesNo,
    ansible: ['defaults', 'deprecation_warnings', 'ANSIBLE_DEPRECATION_WARNINGS'],
    docs: 'print the deprecation warnings of modules',
    default: true,
  },
  showTaskPathOnFailure: {
    type: type.yesNo,
    ansible: ['defaults', 'show_task_path_on_failure', 'ANSIBLE_SHOW_TASK_PATH_ON_FAILURE'],
    docs: 'print the file and line of a failed task',
    default: false,
  },
  checkModeMarkers: {
    type: type.yesNo,
    ansible: ['defaults', 'check_mode_markers', 'ANSIBLE_CHECK_MODE_MARKERS'],
    docs: 'mark the headings of plays and tasks that run in check mode',
    default: false,
  },
});
