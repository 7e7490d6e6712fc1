import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** What holds for tasks that do not say otherwise; there are no flags for it. */
export const taskRules = group({
  strategy: {
    type: type.strategy,
    ansible: ['defaults', 'strategy', 'ANSIBLE_STRATEGY'],
    docs: 'how hosts go through plays that do not say so: `linear`, `free` or `host_pinned`; those of Mitogen are the same',
  },
  duplicateKeys: {
    type: type.oneOf(['warn', 'error', 'ignore']),
    ansible: ['defaults', 'duplicate_dict_key', 'ANSIBLE_DUPLICATE_YAML_DICT_KEY'],
    docs: 'what a key is that a mapping of a playbook or role has twice',
    default: 'warn',
  },
  noLog: {
    type: type.yesNo,
    ansible: ['defaults', 'no_log', 'ANSIBLE_NO_LOG'],
    docs: 'hide what tasks return that do not say `no_log: false`',
    default: false,
  },
  taskTimeoutSeconds: {
    type: type.atLeast(0),
    ansible: ['defaults', 'task_timeout', 'ANSIBLE_TASK_TIMEOUT'],
    docs: 'seconds that a task without `timeout` may take; 0: any time',
    default: 0,
  },
  privateRoleVars: {
    type: type.yesNo,
    ansible: ['defaults', 'private_role_vars', 'ANSIBLE_PRIVATE_ROLE_VARS'],
    docs: "a role's variables are seen by its own tasks only; `no`: by the whole play, also those of `include_role`",
  },
  errorOnUndefinedVars: {
    type: type.yesNo,
    ansible: ['defaults', 'error_on_undefined_vars', 'ANSIBLE_ERROR_ON_UNDEFINED_VARS'],
    docs: '`no`: text that needs an undefined variable stays as it is written; conditions and template files fail all the same',
    default: true,
  },
  retryFilesEnabled: {
    type: type.yesNo,
    ansible: ['defaults', 'retry_files_enabled', 'ANSIBLE_RETRY_FILES_ENABLED'],
    docs: 'write the hosts that failed to `PLAYBOOK.retry`, for `--limit @PLAYBOOK.retry`',
    default: false,
  },
  retryFilesFolder: {
    type: type.path,
    ansible: ['defaults', 'retry_files_save_path', 'ANSIBLE_RETRY_FILES_SAVE_PATH'],
    docs: 'where that file is written; beside the playbook where nothing is set',
  },
  logPath: {
    type: type.path,
    ansible: ['defaults', 'log_path', 'ANSIBLE_LOG_PATH'],
    docs: 'append what is printed to this file, each line with the time',
  },
  logVerbosity: {
    type: type.atLeast(0),
    ansible: ['defaults', 'log_verbosity', 'ANSIBLE_LOG_VERBOSITY'],
    docs: 'how many `-v` that file gets at least',
    default: 0,
  },
});
