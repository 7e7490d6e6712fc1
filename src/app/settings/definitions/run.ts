import { DEFAULT_GUARDS } from '../../../cluster/guard/required-permits.ts';
import { group } from '../option.ts';
import { inventoryView } from './commands.ts';
import * as type from '../value-types.ts';
import type { Retention } from '../../../engine/journal/retention.ts';

const EXECUTION = 'Execution:';

export const tasks = group(
  {
    modulePath: {
      type: type.paths(':'),
      flag: '-M, --module-path <directories>',
      help: 'directories of custom modules, searched before those of playbooks and roles',
      default: [],
    },
    library: {
      type: type.paths(':'),
      ansible: ['defaults', 'library', 'ANSIBLE_LIBRARY'],
      docs: 'directories of custom modules, searched after `library` next to playbooks and in roles',
      default: [],
    },
    actionPlugins: {
      type: type.paths(':'),
      ansible: ['defaults', 'action_plugins', 'ANSIBLE_ACTION_PLUGINS'],
      docs: 'directories of custom action plugins, searched after `action_plugins` next to playbooks and in roles',
      default: ['~/.ansible/plugins/action', '/usr/share/ansible/plugins/action'],
    },
    tags: {
      type: type.list,
      flag: '-t, --tags <tags>',
      help: 'run only tasks with one of these tags; repeatable',
      ansible: ['tags', 'run', 'ANSIBLE_RUN_TAGS'],
      docs: 'run only tasks with one of these tags',
      default: [],
    },
    skipTags: {
      type: type.list,
      flag: '--skip-tags <tags>',
      help: 'skip tasks with one of these tags; repeatable',
      ansible: ['tags', 'skip', 'ANSIBLE_SKIP_TAGS'],
      docs: 'skip tasks with one of these tags',
      default: [],
    },
    forceHandlers: {
      type: type.yesNo,
      flag: '--force-handlers',
      help: 'run notified handlers even on hosts where a task failed',
      config: 'force_handlers',
      ansible: ['defaults', 'force_handlers', 'ANSIBLE_FORCE_HANDLERS'],
      default: false,
    },
    window: {
      type: type.atLeast(1),
      flag: '--window <n>',
      help: 'look-ahead window: number of tasks whose host state may be read in advance; 1 disables look-ahead',
      config: 'window',
      // Effectively unlimited: the look-ahead stops at the first barrier long before.
      default: 1000,
    },
  },
  EXECUTION,
);

export const guardOverrides = group(
  {
    overrides: {
      type: type.guardedHosts,
      flag: '--override <guard@host>',
      help: 'change a host even if this guard refuses, such as etcd_quorum@h1; repeatable',
      default: [],
    },
  },
  EXECUTION,
);

const check = {
  type: type.yesNo,
  flag: '-C, --check',
  help: 'dry run: report what would change, and change nothing',
  default: false,
} as const;

export const oneRun = group(
  {
    step: { type: type.yesNo, flag: '--step', help: 'confirm each task before it runs', default: false, conflicts: ['json'] },
    flushCache: { type: type.yesNo, flag: '--flush-cache', help: 'clear the fact cache for the selected hosts', default: false },
    startAtTask: { type: type.text, flag: '--start-at-task <name>', help: 'start at the task with this name' },
    check,
    strict: {
      type: type.yesNo,
      flag: '--strict',
      help: 'warn about templates and conditions that evaluate differently in ansible-core 2.18 and 2.19',
      default: false,
    },
  },
  EXECUTION,
);

export const resuming = group(
  {
    resume: {
      type: type.textOrNone,
      flag: '--resume [run]',
      help: 'resume the run with this ID (default: the last run in this directory)',
      conflicts: ['check', 'listHosts', 'listTasks', 'listTags', 'syntaxCheck'],
    },
    runAgain: {
      type: type.taskPlaces,
      flag: '--run-again <file:line>',
      help: 'with --resume: run this interrupted command again; append @HOST for one host',
      default: [],
    },
    takeAsDone: {
      type: type.taskPlaces,
      flag: '--take-as-done <file:line>',
      help: 'with --resume: treat this interrupted command as completed; append @HOST for one host',
      default: [],
    },
    keepRuns: {
      type: type.runRetention,
      config: 'keep_runs',
      docs: 'retention of [run journals](../guides/resume-a-run.md): an age or a number of runs; 0 disables journals',
      default: { ageMs: 30 * 86_400_000 } as Retention,
    },
  },
  'Resuming an interrupted or failed run (docs/guides/resume-a-run.md):',
);

/** `kplay runs`. */
export const runsView = group({
  host: { type: type.text, flag: '--host <host>', help: 'only runs that included this host' },
  failed: { type: type.yesNo, flag: '--failed', help: 'only runs that did not succeed' },
  changed: { type: type.yesNo, flag: '--changed', help: 'only runs that changed something' },
  sinceMs: { type: type.duration, flag: '--since <time>', help: 'only runs newer than a duration, such as 90m, 12h or 7d' },
  most: { type: type.atLeast(1), flag: '-n, --most <n>', help: 'maximum number of runs, newest first', flagDefault: 20 },
  asJson: { type: type.yesNo, flag: '--json', help: 'print one line of JSON per run' },
});

export const listings = group(
  {
    listHosts: { type: type.yesNo, flag: '--list-hosts', help: 'list the matching hosts', default: false },
    listTasks: { type: type.yesNo, flag: '--list-tasks', help: 'list the tasks that would run', default: false },
    listTags: { type: type.yesNo, flag: '--list-tags', help: 'list all tags', default: false },
    syntaxCheck: { type: type.yesNo, flag: '--syntax-check', help: 'validate playbooks, roles and cluster variables', default: false },
    allowMissingModules: {
      type: type.yesNo,
      flag: '--allow-missing-modules',
      help: 'no effect; accepted for compatibility',
      isHidden: true,
    },
  },
  'Inspecting playbooks without running them:',
);

/** Settings for loading and running playbooks. */
export const playbookRules = group({
  rolesPath: {
    type: type.paths(':'),
    config: 'roles_path',
    ansible: ['defaults', 'roles_path', 'ANSIBLE_ROLES_PATH'],
    docs: 'directories of roles (default: `~/.ansible/roles`, `/usr/share/ansible/roles`, `/etc/ansible/roles`)',
  },
  collectionsPath: {
    type: type.paths(':'),
    config: 'collections_path',
    ansible: ['defaults', 'collections_path', 'ANSIBLE_COLLECTIONS_PATH'],
    ansibleFallback: ['defaults', 'collections_paths'],
    docs: 'directories of collections (default: `~/.ansible/collections`, `/usr/share/ansible/collections`)',
  },
  ansiblePython: {
    type: type.path,
    config: 'ansible_python',
    docs:
      'Python interpreter with ansible-core, for [Python plugins](../guides/python-plugins.md) (default: the first one on ' +
      'PATH that has ansible-core)',
  },
  anyErrorsFatal: {
    type: type.yesNo,
    ansible: ['defaults', 'any_errors_fatal', 'ANSIBLE_ANY_ERRORS_FATAL'],
    docs: 'end the play on all hosts when one host fails',
    default: false,
  },
  errorOnMissingHandler: {
    type: type.yesNo,
    ansible: ['defaults', 'error_on_missing_handler', 'ANSIBLE_ERROR_ON_MISSING_HANDLER'],
    docs: 'fail, instead of warning, if a notified handler does not exist',
    default: true,
  },
  guards: {
    type: type.guards,
    config: 'guards',
    docs: 'the [guard](../concepts/guards.md) that protects each inventory group from losing too many hosts at once',
    default: DEFAULT_GUARDS,
  },
});

/** `kplay converge`. */
export const job = group(
  {
    maxChanged: {
      type: type.maxChanged,
      flag: '--max-changed-hosts <n>',
      help: 'refuse to repair if more hosts have drifted: a number or a percentage (default: 10%)',
    },
    jitterMs: {
      type: type.duration,
      flag: '--jitter <time>',
      help: 'wait a random time up to this long before starting, such as 90s or 10m',
    },
    afterwards: {
      type: type.text,
      flag: '--afterwards <playbook>',
      help: 'run this playbook at the end, with the exit code in converge_exit_code',
    },
    logDir: { type: type.path, flag: '--log-dir <directory>', help: 'write the output and events of each run to this directory' },
    keepLogs: {
      type: type.retention,
      flag: '--keep <time>',
      help: 'log retention: an age such as 30d, or a number of runs (default: 30d)',
    },
  },
  'Drift repair:',
);

/** `kplay exec`. */
export const adHoc = group({
  module: { type: type.text, flag: '-m, --module-name <name>', help: 'module to run', flagDefault: 'command' },
  args: { type: type.text, flag: '-a, --args <args>', help: 'module arguments: a command, key=value pairs or JSON', flagDefault: '' },
  check,
  background: {
    type: type.atLeast(1),
    flag: '-B, --background <seconds>',
    help: 'run asynchronously, with this time limit',
  },
  pollSeconds: {
    type: type.atLeast(0),
    flag: '-P, --poll <seconds>',
    help: 'with -B: polling interval; 0 does not wait for the result',
    flagDefault: 15,
  },
  taskTimeout: { type: type.atLeast(1), flag: '--task-timeout <seconds>', help: 'fail the task after this long' },
  oneLine: { type: type.yesNo, flag: '-o, --one-line', help: 'print one line per host' },
  listHosts: { ...listings.options.listHosts, help: 'list the matching hosts and run nothing' },
  modulePath: tasks.options.modulePath,
  playbookDir: inventoryView.options.playbookDir,
  tree: { type: type.text, flag: '-t, --tree <directory>', refused: 'use --json for machine-readable results' },
});
