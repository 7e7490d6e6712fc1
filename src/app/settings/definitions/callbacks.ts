import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** What Ansible's callback plugins print, and how; there are no flags for it. */
export const callbacks = group({
  stdoutCallback: {
    type: type.pluginName,
    ansible: ['defaults', 'stdout_callback', 'ANSIBLE_STDOUT_CALLBACK'],
    docs: 'how `kplay run` prints: `default`, `yaml`, `debug`, `skippy`, `default_without_diff`, `minimal`, `oneline`, `json` or `null`',
    default: 'default',
  },
  callbacksEnabled: {
    type: type.pluginNames,
    ansible: ['defaults', 'callbacks_enabled', 'ANSIBLE_CALLBACKS_ENABLED'],
    ansibleToo: ['defaults', 'callback_whitelist'],
    docs: 'what `kplay run` tells besides: `timer`, `profile_tasks`, `profile_roles`, `junit` (with its JUNIT_… variables; `~/.ansible.log` where JUNIT_OUTPUT_DIR is not set) and `log_plays`',
    default: [],
  },
  callbackPlugins: {
    type: type.paths(':'),
    ansible: ['defaults', 'callback_plugins', 'ANSIBLE_CALLBACK_PLUGINS'],
    docs: 'folders of callback plugins in Python, beside `callback_plugins` in folders of playbooks; where nothing is set `~/.ansible/plugins/callback` and `/usr/share/ansible/plugins/callback`',
  },
  loadsCallbacks: {
    type: type.yesNo,
    ansible: ['defaults', 'bin_ansible_callbacks', 'ANSIBLE_LOAD_CALLBACK_PLUGINS'],
    docs: '`kplay exec` tells callbacks, too',
    default: false,
  },
  hostLogFolder: {
    type: type.path,
    ansible: ['callback_log_plays', 'log_folder', 'ANSIBLE_LOG_FOLDER'],
    docs: 'where `log_plays` keeps a file for each host',
    default: '/var/log/ansible/hosts',
  },
  resultFormat: {
    type: type.oneOf(['json', 'yaml']),
    ansible: ['defaults', 'callback_result_format', 'ANSIBLE_CALLBACK_RESULT_FORMAT'],
    docs: 'how results are printed',
    default: 'json',
  },
  prettyResults: {
    type: type.yesNo,
    ansible: ['defaults', 'callback_format_pretty', 'ANSIBLE_CALLBACK_FORMAT_PRETTY'],
    docs: 'results stand on several lines always, or never',
  },
  displaySkippedHosts: {
    type: type.yesNo,
    ansible: ['defaults', 'display_skipped_hosts', 'ANSIBLE_DISPLAY_SKIPPED_HOSTS'],
    docs: 'print who skipped a task',
    default: true,
  },
  displayOkHosts: {
    type: type.yesNo,
    ansible: ['defaults', 'display_ok_hosts', 'ANSIBLE_DISPLAY_OK_HOSTS'],
    docs: 'print where a task changed nothing',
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
    docs: 'tell what modules say is deprecated',
    default: true,
  },
  showTaskPathOnFailure: {
    type: type.yesNo,
    ansible: ['defaults', 'show_task_path_on_failure', 'ANSIBLE_SHOW_TASK_PATH_ON_FAILURE'],
    docs: 'print where a failed task is written',
    default: false,
  },
  checkModeMarkers: {
    type: type.yesNo,
    ansible: ['defaults', 'check_mode_markers', 'ANSIBLE_CHECK_MODE_MARKERS'],
    docs: 'headings say where it is only a check',
    default: false,
  },
});
