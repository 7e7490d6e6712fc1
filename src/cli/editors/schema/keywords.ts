import { guardNames } from '../../../cluster/guard/required-permits.ts';
import { type KeywordOwner, KEYWORDS, TEXT_KEYWORDS } from '../../../ansible/playbook/keywords.ts';
import { PROMPT_KEYS, STRATEGIES } from '../../../ansible/playbook/play.ts';
import { described, each, listOf, MAPPING, only, orText, ref, SCALAR, type Schema, type Schemas } from './values.ts';

/** The keywords of playbooks and task files. */
type Keyword = (typeof KEYWORDS)[Exclude<KeywordOwner, 'RoleMetadata'>][number];

const [BOOLEAN, NUMBER, TASKS] = [ref('boolean'), ref('number'), ref('tasks')];
const PROMPT = only(each(PROMPT_KEYS, () => true));
const GUARDS = [...guardNames(), 'none'];
const GUARD = `(${guardNames().join('|')})`;

/** Each keyword's description, and its schema if it is restricted. The playbook compiler defines where each keyword is allowed. */
const DESCRIPTIONS: Readonly<Record<Keyword, readonly [meaning: string, value?: Schema]>> = {
  action: ['The module and its arguments, as one string or one mapping.'],
  always: ['Tasks that run after the block, whether it succeeded or failed.', TASKS],
  any_errors_fatal: ['A failure on one host ends the play for all.', BOOLEAN],
  args: ['Additional module arguments.', orText(MAPPING)],
  async: ['Run asynchronously, with this time limit in seconds.', NUMBER],
  async_val: ['Alias of `async`.', NUMBER],
  batch: ['Hosts in each batch after the canary: a number, or a percentage of all.', NUMBER],
  become: ['Run as another user.', BOOLEAN],
  become_exe: ['The executable for privilege escalation.'],
  become_flags: ['Arguments of sudo or su.'],
  become_method: ['The privilege escalation method: `sudo` or `su`.'],
  become_user: ['The user to become; root by default.'],
  block: ['A group of tasks that share the keywords next to it.', TASKS],
  break_when: ['Conditions that end the loop after an item.'],
  canary: ['Hosts to update first: a number, or a percentage of all.', NUMBER],
  changed_when: ['Conditions under which the task counts as changed.'],
  check_mode: ['`true`: never change anything. `false`: make changes even with `--check`.', BOOLEAN],
  collections: ['Collections to search for short module and role names.'],
  connection: ['The connection type, such as `ssh` or `local`.'],
  debugger: ['When to open the task debugger: `always`, `never`, `on_failed`, `on_unreachable` or `on_skipped`.'],
  delay: ['Seconds between the attempts of `until`.', NUMBER],
  delegate_facts: ['Assign gathered facts to the host of `delegate_to`.', BOOLEAN],
  delegate_to: ['Run the task on this host instead of the current one.'],
  diff: ['Show or hide diffs, regardless of `--diff`.', BOOLEAN],
  environment: ['Environment variables on the host.'],
  extended: ['Set `ansible_loop`: index, first, last and so on.', BOOLEAN],
  extended_allitems: ['Whether `ansible_loop` has all items.', BOOLEAN],
  fact_path: ['The directory of local facts on the host.'],
  failed_when: ['Conditions under which the task counts as failed.'],
  force_handlers: ['Run handlers even where a task failed.', BOOLEAN],
  gate: ['Tasks that must succeed on a batch before the next begins.', TASKS],
  gather_facts: ['Gather facts before the first task.', BOOLEAN],
  gather_subset: ['Which facts to gather.'],
  gather_timeout: ['Seconds that gathering facts may take.', NUMBER],
  guard: [
    'Guards that must permit a change that takes a host down; `none` marks it as harmless, which also disables pacing.',
    orText({ enum: GUARDS }, `^${GUARD}([\\s,]+${GUARD})+$`),
  ],
  handlers: ['Tasks that run at the end of a section if they were notified.', TASKS],
  hosts: ['The hosts of the play: a pattern, or a list of them.', { type: ['string', 'array'] }],
  ignore_errors: ['Continue after a failure.', BOOLEAN],
  ignore_unreachable: ['Continue if the host is unreachable.', BOOLEAN],
  import_playbook: ['Import the plays of another playbook.', { type: 'string' }],
  index_var: ['The variable for the index of the item, from 0.'],
  label: ['The text shown for each item in the output.'],
  listen: ['Additional names that notify this handler.'],
  local_action: ['Like `action`, on the controller.'],
  loop: ['Run once for each item of this list.', orText({ type: 'array' })],
  loop_control: ['Loop options: variable names, labels and pauses.', ref('loop_control')],
  loop_var: ['The variable for the item; `item` by default.'],
  loop_with: ['The lookup of a loop; it is written `with_NAME`.'],
  max_fail_percentage: ['End the play once more than this share of a batch has failed.', NUMBER],
  max_unavailable: ['Hosts that may be out of service at once: a number, or a percentage of all.', NUMBER],
  module_defaults: ['Default arguments for each module.', { type: ['object', 'array', 'null'] }],
  name: ['The name shown in the output.'],
  native: ["With `false`, use Ansible's modules instead of the built-in ones.", BOOLEAN],
  no_log: ['Keep arguments and results out of all output.', BOOLEAN],
  notify: ['Handlers to run if this task changes something.'],
  order: ['The order of the hosts.', orText({ enum: ['inventory', 'reverse_inventory', 'sorted', 'reverse_sorted', 'shuffle'] })],
  partitions: ['Lists of hosts, such as racks. A batch takes its hosts from one list.', orText({ type: 'array' })],
  pause: ['Seconds between items.', NUMBER],
  poll: ['Seconds between polls of an `async` task; 0 does not wait for it.', NUMBER],
  port: ['The port to connect to.', NUMBER],
  post_tasks: ['Tasks after roles, tasks and their handlers.', TASKS],
  pre_tasks: ['Tasks before the roles.', TASKS],
  register: ['The variable that stores the result.', { pattern: '^[A-Za-z_]\\w*$' }],
  remote_user: ['The user to log in as.'],
  rescue: ['Tasks that run if the block fails.', TASKS],
  retries: ['How many times to retry until `until` is true.', NUMBER],
  role: ["The role's name or path."],
  roles: ['Roles, which run before the tasks.', listOf(ref('role'))],
  rollback: ['Tasks that undo the play once it has failed.', TASKS],
  rolling: ['A rolling update, with a canary, batches, a health gate and a rollback.', ref('rolling')],
  run_once: ['Run on one host of the batch; all get the result.', BOOLEAN],
  serial: ['Hosts in each batch: a number, a percentage, or a list of those.'],
  soak: ['Seconds after which the gate must still pass.', NUMBER],
  strategy: ['Whether hosts wait for each other at each task.', orText({ enum: STRATEGIES }, '^ansible\\.builtin\\.')],
  tags: ['Tags for `--tags` and `--skip-tags`.', { type: ['array', 'string'] }],
  tasks: ['Tasks, which run after the roles.', TASKS],
  throttle: ['The maximum number of hosts that run this at the same time.', NUMBER],
  timeout: ['Seconds that a task may take.', NUMBER],
  unavailable: ['Hosts that are out of service already.'],
  until: ['Retry the task until these conditions are true.'],
  user: ['Deprecated alias of `remote_user`.'],
  vars: ['Variables for this scope.', MAPPING],
  vars_files: ['Files of variables.'],
  vars_prompt: ['Variables to prompt for before the run.', { ...PROMPT, type: ['array', 'object', 'null'], items: PROMPT }],
  when: ['Run only if these conditions are true; written without `{{ }}`.'],
};

/** The keywords that are allowed in these constructs. */
export const keywordsOf = (...holders: readonly Exclude<KeywordOwner, 'RoleMetadata'>[]): Schemas =>
  each(
    holders.flatMap(holder => KEYWORDS[holder]),
    name => {
      const [meaning, value] = DESCRIPTIONS[name as Keyword];
      return described(meaning, { ...(TEXT_KEYWORDS.includes(name) && SCALAR), ...value });
    },
  );
