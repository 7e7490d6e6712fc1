import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** Defaults for plays and tasks. They have no flags. */
export const taskRules = group({
  strategy: {
    type: type.strategy,
    ansible: ['defaults', 'strategy', 'ANSIBLE_STRATEGY'],
    docs: 'default strategy of plays: `linear`, `free` or `host_pinned`; the Mitogen variants are aliases',
  },
  duplicateKeys: {
    type: type.oneOf(['warn', 'error', 'ignore']),
    ansible: ['defaults', 'duplicate_dict_key', 'ANSIBLE_DUPLICATE_YAML_DICT_KEY'],
    docs: 'what to do about a duplicate YAML key in a playbook or role: `warn`, `error` or `ignore`',
    default: 'warn',
  },
  noLog: {
    type: type.yesNo,
    ansible: ['defaults', 'no_log', 'ANSIBLE_NO_LOG'],
    docs: 'hide the results of all tasks that do not set `no_log: false`',
    default: false,
  },
  taskTimeoutSeconds: {
    type: type.atLeast(0),
    ansible: ['defaults', 'task_timeout', 'ANSIBLE_TASK_TIMEOUT'],
    docs: 'default `timeout` of tasks in seconds; 0 means no limit',
    default: 0,
  },
  privateRoleVars: {
    type: type.yesNo,
    ansible: ['defaults', 'private_role_vars', 'ANSIBLE_PRIVATE_ROLE_VARS'],
    docs: "limit a role's variables to its own tasks; `no` exposes them to the whole play, including those of `include_role`",
  },
  errorOnUndefinedVars: {
    type: type.yesNo,
    ansible: ['defaults', 'error_on_undefined_vars', 'ANSIBLE_ERROR_ON_UNDEFINED_VARS'],
    docs: 'with `no`, a string that uses an undefined variable is left unrendered; conditions and template files still fail',
    default: true,
  },
  retryFilesEnabled: {
    type: type.yesNo,
    ansible: ['defaults', 'retry_files_enabled', 'ANSIBLE_RETRY_FILES_ENABLED'],
    docs: 'write failed hosts to `PLAYBOOK.retry`, for `--limit @PLAYBOOK.retry`',
    default: false,
  },
  retryFilesDirectory: {
    type: type.path,
    ansible: ['defaults', 'retry_files_save_path', 'ANSIBLE_RETRY_FILES_SAVE_PATH'],
    docs: 'directory for retry files (default: next to the playbook)',
  },
  logPath: {
    type: type.path,
    ansible: ['defaults', 'log_path', 'ANSIBLE_LOG_PATH'],
    docs: 'append the output to this file, with timestamps',
  },
  logVerbosity: {
    type: type.atLeast(0),
    ansible: ['defaults', 'log_verbosity', 'ANSIBLE_LOG_VERBOSITY'],
    docs: 'minimum verbosity of the `log_path` file',
    default: 0,
  },
});
