import { DEFAULT_GUARDS } from '../../../cluster/guard/required-permits.ts';
import { group } from '../option.ts';
import { inventoryView } from './commands.ts';
import * as type from '../value-types.ts';
import type { Retention } from '../../../engine/journal/retention.ts';

const WHAT_TO_RUN = 'What to run:';

export const tasks = group(
  {
    modulePath: {
      type: type.paths(':'),
      flag: '-M, --module-path <folders>',
      help: 'folders of your own modules, which count before those of playbooks and roles',
      default: [],
    },
    library: {
      type: type.paths(':'),
      ansible: ['defaults', 'library', 'ANSIBLE_LIBRARY'],
      docs: 'folders of your own modules, which count after `library` beside playbooks and in roles',
      default: [],
    },
    actionPlugins: {
      type: type.paths(':'),
      ansible: ['defaults', 'action_plugins', 'ANSIBLE_ACTION_PLUGINS'],
      docs: 'folders of your own action plugins, which count after `action_plugins` beside playbooks and in roles',
      default: ['~/.ansible/plugins/action', '/usr/share/ansible/plugins/action'],
    },
    tags: {
      type: type.list,
      flag: '-t, --tags <tags>',
      help: 'only tasks with one of these tags; repeatable',
      ansible: ['tags', 'run', 'ANSIBLE_RUN_TAGS'],
      docs: 'only tasks with one of these tags',
      default: [],
    },
    skipTags: {
      type: type.list,
      flag: '--skip-tags <tags>',
      help: 'leave tasks with these tags out; repeatable',
      ansible: ['tags', 'skip', 'ANSIBLE_SKIP_TAGS'],
      docs: 'leave tasks with these tags out',
      default: [],
    },
    forceHandlers: {
      type: type.yesNo,
      flag: '--force-handlers',
      help: 'run handlers even where a task failed',
      config: 'force_handlers',
      ansible: ['defaults', 'force_handlers', 'ANSIBLE_FORCE_HANDLERS'],
      default: false,
    },
    window: {
      type: type.atLeast(1),
      flag: '--window <n>',
      help: 'how many tasks ahead to look; 1 is strict order',
      config: 'window',
      // As far as it goes: a look ahead ends by itself long before.
      default: 1000,
    },
  },
  WHAT_TO_RUN,
);

export const guardOverrides = group({
  overrides: {
    type: type.guardedHosts,
    flag: '--override <guard@host>',
    help: 'act on a host though that guard refuses (docs/concepts/guards.md); repeatable',
    default: [],
  },
});

const check = { type: type.yesNo, flag: '-C, --check', help: 'change nothing, say what would change', default: false } as const;

export const oneRun = group({
  step: { type: type.yesNo, flag: '--step', help: 'ask before each task whether to run it', default: false, conflicts: ['json'] },
  flushCache: { type: type.yesNo, flag: '--flush-cache', help: 'forget the facts that earlier runs have kept', default: false },
  startAtTask: { type: type.text, flag: '--start-at-task <name>', help: 'start at this task' },
  check,
  strict: { type: type.yesNo, flag: '--strict', help: 'warn where the other semantics would give another value', default: false },
});

export const resuming = group(
  {
    resume: {
      type: type.textOrNone,
      flag: '--resume [run]',
      help: 'go on with that run, or with the last one of this folder',
      conflicts: ['check', 'listHosts', 'listTasks', 'listTags', 'syntaxCheck'],
    },
    runAgain: {
      type: type.taskPlaces,
      flag: '--run-again <file:line>',
      help: 'a command in doubt is to run; with @HOST on one',
      default: [],
    },
    takeAsDone: { type: type.taskPlaces, flag: '--take-as-done <file:line>', help: 'it is not', default: [] },
    keepRuns: {
      type: type.runRetention,
      config: 'keep_runs',
      docs: 'how long journals are kept, or how many; 0 writes none (journal.md)',
      default: { ageMs: 30 * 86_400_000 } as Retention,
    },
  },
  'After a kill or a failure (docs/guides/resume-a-run.md):',
);

/** `kplay runs`. */
export const runsView = group({
  host: { type: type.text, flag: '--host <host>', help: 'only runs in which this host took part' },
  failed: { type: type.yesNo, flag: '--failed', help: 'only those that did not end well' },
  changed: { type: type.yesNo, flag: '--changed', help: 'only those that changed something' },
  sinceMs: { type: type.duration, flag: '--since <time>', help: 'only those of the last 90m, 12h, 7d' },
  most: { type: type.atLeast(1), flag: '-n, --most <n>', help: 'how many, the latest first', flagDefault: 20 },
  asJson: { type: type.yesNo, flag: '--json', help: 'a line of JSON for each' },
});

export const listings = group(
  {
    listHosts: { type: type.yesNo, flag: '--list-hosts', help: 'list hosts', default: false },
    listTasks: { type: type.yesNo, flag: '--list-tasks', help: 'list tasks', default: false },
    listTags: { type: type.yesNo, flag: '--list-tags', help: 'list tags', default: false },
    syntaxCheck: { type: type.yesNo, flag: '--syntax-check', help: 'check playbooks and roles', default: false },
    allowMissingModules: { type: type.yesNo, flag: '--allow-missing-modules', help: 'no change: they are counted anyway', isHidden: true },
  },
  'Instead of running:',
);

/** What playbooks are read and run by. */
export const playbookRules = group({
  rolesPath: {
    type: type.paths(':'),
    config: 'roles_path',
    ansible: ['defaults', 'roles_path', 'ANSIBLE_ROLES_PATH'],
    docs: 'folders of roles; where nothing is set those of ansible-galaxy, `~/.ansible/roles`, `/usr/share/ansible/roles` and `/etc/ansible/roles`',
  },
  collectionsPath: {
    type: type.paths(':'),
    config: 'collections_path',
    ansible: ['defaults', 'collections_path', 'ANSIBLE_COLLECTIONS_PATH'],
    ansibleToo: ['defaults', 'collections_paths'],
    docs: 'folders of collections, whose roles are used; where nothing is set `~/.ansible/collections` and `/usr/share/ansible/collections`',
  },
  ansiblePython: {
    type: type.path,
    config: 'ansible_python',
    docs: 'the Python that has ansible-core, for plugins written in Python (python-plugins.md); otherwise the first on PATH that has it',
  },
  anyErrorsFatal: {
    type: type.yesNo,
    ansible: ['defaults', 'any_errors_fatal', 'ANSIBLE_ANY_ERRORS_FATAL'],
    docs: 'one failure ends the play for all hosts',
    default: false,
  },
  errorOnMissingHandler: {
    type: type.yesNo,
    ansible: ['defaults', 'error_on_missing_handler', 'ANSIBLE_ERROR_ON_MISSING_HANDLER'],
    docs: 'a handler that is not there is an error, not a warning',
    default: true,
  },
  guards: {
    type: type.guards,
    config: 'guards',
    docs: 'what keeps acts from taking too much of a group down (guards.md)',
    default: DEFAULT_GUARDS,
  },
});

const verbosity = {
  type: type.times,
  flag: '-v, --verbose',
  help: 'print results; -vv also places, -vvv all',
  ansible: ['defaults', 'verbosity', 'ANSIBLE_VERBOSITY'],
  docs: 'how many `-v` to add',
  default: 0,
} as const;

/** For commands that run nothing. */
export const verbose = group({ verbosity: { ...verbosity, help: 'say more' } });

export const lines = group(
  {
    verbosity,
    diff: {
      type: type.yesNo,
      flag: '-D, --diff',
      help: 'show differences of files and settings',
      ansible: ['diff', 'always', 'ANSIBLE_DIFF_ALWAYS'],
      default: false,
    },
    customStats: {
      type: type.yesNo,
      ansible: ['defaults', 'show_custom_stats', 'ANSIBLE_SHOW_CUSTOM_STATS'],
      docs: 'print what `set_stats` said below the recap',
      default: false,
    },
    color: { type: type.yesNo, flag: '--no-color', help: 'no colours (NO_COLOR does the same)' },
    noColor: { type: type.yesNo, ansible: ['defaults', 'nocolor', 'ANSIBLE_NOCOLOR'], docs: 'no colours' },
    forceColor: {
      type: type.yesNo,
      ansible: ['defaults', 'force_color', 'ANSIBLE_FORCE_COLOR'],
      docs: 'colours even without a terminal',
    },
  },
  'Output:',
);
export const otherOutput = group({
  json: { type: type.yesNo, flag: '--json', help: 'events as NDJSON on stdout (docs/reference/events.md)', default: false },
  report: { type: type.path, flag: '--report <file>', help: 'write the run as one HTML page' },
  profile: {
    type: type.yesNo,
    flag: '--profile',
    help: 'say at the end where the time went (docs/reference/performance.md)',
    default: false,
  },
});

/** `kplay runs show`. */
export const runView = group({
  verbosity,
  color: lines.options.color,
  json: otherOutput.options.json,
  report: otherOutput.options.report,
  open: { type: type.yesNo, flag: '--open', help: 'open that page in a browser' },
});

/** `kplay converge`. */
export const job = group(
  {
    maxChanged: {
      type: type.maxChanged,
      flag: '--max-changed-hosts <n>',
      help: 'refuse when more hosts have drifted: a number, or a percentage (default: 10%)',
    },
    jitterMs: { type: type.duration, flag: '--jitter <time>', help: 'begin at some time within this: 90s, 10m, 2h' },
    afterwards: { type: type.text, flag: '--afterwards <playbook>', help: 'run this at the end, with converge_exit_code' },
    logDir: { type: type.path, flag: '--log-dir <folder>', help: 'keep the events and lines of every run there' },
    keepLogs: { type: type.retention, flag: '--keep <time>', help: 'how long, such as 30d, or how many runs (default: 30d)' },
  },
  'As a job:',
);

/** `kplay exec`. */
export const adHoc = group({
  module: { type: type.text, flag: '-m, --module-name <name>', help: 'module', flagDefault: 'command' },
  args: { type: type.text, flag: '-a, --args <args>', help: 'its arguments: k=v, or JSON', flagDefault: '' },
  check,
  background: {
    type: type.atLeast(1),
    flag: '-B, --background <seconds>',
    help: 'let it run apart from the connection, for at most so long',
  },
  pollSeconds: { type: type.atLeast(0), flag: '-P, --poll <seconds>', help: 'how often to look then; 0 leaves it', flagDefault: 15 },
  taskTimeout: { type: type.atLeast(1), flag: '--task-timeout <seconds>', help: 'how long it may take' },
  oneLine: { type: type.yesNo, flag: '-o, --one-line', help: 'a line for each host' },
  listHosts: { ...listings.options.listHosts, help: 'list the hosts instead' },
  modulePath: tasks.options.modulePath,
  playbookDir: inventoryView.options.playbookDir,
  tree: { type: type.text, flag: '-t, --tree <folder>', refused: 'there is --json' },
});
