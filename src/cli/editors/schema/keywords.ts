import { guardNames } from '../../../cluster/guard/required-permits.ts';
import { type KeywordOwner, KEYWORDS, TEXT_KEYWORDS } from '../../../ansible/playbook/keywords.ts';
import { PROMPT_KEYS, STRATEGIES } from '../../../ansible/playbook/play.ts';
import { described, each, listOf, MAPPING, only, orText, ref, SCALAR, type Schema, type Schemas } from './values.ts';

/** Of those that playbooks and files of tasks hold. */
type Keyword = (typeof KEYWORDS)[Exclude<KeywordOwner, 'RoleMetadata'>][number];

const [BOOLEAN, NUMBER, TASKS] = [ref('boolean'), ref('number'), ref('tasks')];
const PROMPT = only(each(PROMPT_KEYS, () => true));
const GUARDS = [...guardNames(), 'none'];
const GUARD = `(${guardNames().join('|')})`;

/** What each keyword is for, and what it takes where that is not anything. The compiler says which there are, and where. */
const MEANINGS: Readonly<Record<Keyword, readonly [meaning: string, value?: Schema]>> = {
  action: ['The module and its arguments, in one text or one mapping.'],
  always: ['Tasks that run after the block, however it ended.', TASKS],
  any_errors_fatal: ['A failure on one host ends the play for all.', BOOLEAN],
  args: ['More arguments of the module.', orText(MAPPING)],
  async: ['Run apart from the connection, for at most so many seconds.', NUMBER],
  async_val: ['The same as `async`.', NUMBER],
  batch: ['Hosts in each batch after the canary: a number, or a percentage of all.', NUMBER],
  become: ['Run as another user.', BOOLEAN],
  become_exe: ['The program to become another user with.'],
  become_flags: ['Arguments of sudo or su.'],
  become_method: ['How to become another user: `sudo` or `su`.'],
  become_user: ['The user to become; root by default.'],
  block: ['Tasks that share the keywords beside this one.', TASKS],
  break_when: ['Conditions that end the loop after an item.'],
  canary: ['Hosts that go first: a number, or a percentage of all.', NUMBER],
  changed_when: ['Conditions under which the task counts as changed.'],
  check_mode: ['`true`: never change anything. `false`: act even under `--check`.', BOOLEAN],
  collections: ['Collections in which short names of modules and roles are looked for.'],
  connection: ['How hosts are reached, such as `ssh` or `local`.'],
  debugger: ['When to stop and ask on the terminal: `always`, `never`, `on_failed`, `on_unreachable` or `on_skipped`.'],
  delay: ['Seconds between the attempts of `until`.', NUMBER],
  delegate_facts: ['Facts go to the host of `delegate_to`.', BOOLEAN],
  delegate_to: ['The host that does the work in place of the current one.'],
  diff: ['Show differences, or do not, whatever `--diff` says.', BOOLEAN],
  environment: ['Variables of the environment on the host.'],
  extended: ['Set `ansible_loop`: index, first, last and so on.', BOOLEAN],
  extended_allitems: ['Whether `ansible_loop` has all items.', BOOLEAN],
  fact_path: ['The folder of local facts on the host.'],
  failed_when: ['Conditions under which the task counts as failed.'],
  force_handlers: ['Run handlers even where a task failed.', BOOLEAN],
  gate: ['Tasks that must succeed on a batch before the next begins.', TASKS],
  gather_facts: ['Gather facts before the first task.', BOOLEAN],
  gather_subset: ['Which facts to gather.'],
  gather_timeout: ['Seconds that gathering facts may take.', NUMBER],
  guard: [
    'Guards that must permit what takes a host down; `none` declares it harmless, so that it is not paced either.',
    orText({ enum: GUARDS }, `^${GUARD}([\\s,]+${GUARD})+$`),
  ],
  handlers: ['Tasks that run at the end of a section, where they were notified.', TASKS],
  hosts: ['The hosts of the play: a pattern, or a list of them.', { type: ['string', 'array'] }],
  ignore_errors: ['Go on after a failure.', BOOLEAN],
  ignore_unreachable: ['Go on where the host cannot be reached.', BOOLEAN],
  import_playbook: ['Put the plays of another playbook here.', { type: 'string' }],
  index_var: ["The variable that has the item's number, from 0."],
  label: ['What reports show of an item.'],
  listen: ['Further names by which this handler is notified.'],
  local_action: ['As `action`, on the controller.'],
  loop: ['Run once for each item of this list.', orText({ type: 'array' })],
  loop_control: ['How the loop names, shows and paces its items.', ref('loop_control')],
  loop_var: ['The variable that has the item; `item` by default.'],
  loop_with: ['The lookup of a loop; it is written `with_NAME`.'],
  max_fail_percentage: ['End the play once more than this share of a batch has failed.', NUMBER],
  max_unavailable: ['Hosts that may be out of service at once: a number, or a percentage of all.', NUMBER],
  module_defaults: ['Arguments by module, for tasks that do not give them.', { type: ['object', 'array', 'null'] }],
  name: ['What it is called in reports.'],
  native: ["`false`: Ansible's modules do the work, not kplay's.", BOOLEAN],
  no_log: ['Keep arguments and results out of all output.', BOOLEAN],
  notify: ['Handlers to run where this has changed something.'],
  order: ['The order of the hosts.', orText({ enum: ['inventory', 'reverse_inventory', 'sorted', 'reverse_sorted', 'shuffle'] })],
  pause: ['Seconds between items.', NUMBER],
  poll: ['Seconds between looks at an `async` task; 0 leaves it running.', NUMBER],
  port: ['The port to connect to.', NUMBER],
  post_tasks: ['Tasks after roles, tasks and their handlers.', TASKS],
  pre_tasks: ['Tasks before the roles.', TASKS],
  register: ['The variable that gets the result.', { pattern: '^[A-Za-z_]\\w*$' }],
  remote_user: ['The user to log in as.'],
  rescue: ['Tasks that run where the block has failed.', TASKS],
  retries: ['How often to try again, until `until` holds.', NUMBER],
  role: ["The role's name or path."],
  roles: ['Roles, which run before the tasks.', listOf(ref('role'))],
  rollback: ['Tasks that undo the play once it has failed.', TASKS],
  rolling: ['Go over the hosts with a canary, batches, a gate and a rollback.', ref('rolling')],
  run_once: ['Run on one host of the batch; all get the result.', BOOLEAN],
  serial: ['Hosts in each batch: a number, a percentage, or a list of those.'],
  soak: ['Seconds after which the gate must still hold.', NUMBER],
  strategy: ['Whether hosts wait for each other at each task.', orText({ enum: STRATEGIES }, '^ansible\\.builtin\\.')],
  tags: ['Names by which `--tags` and `--skip-tags` choose it.', { type: ['array', 'string'] }],
  tasks: ['Tasks, which run after the roles.', TASKS],
  throttle: ['At most so many hosts at a time.', NUMBER],
  timeout: ['Seconds that a task may take.', NUMBER],
  unavailable: ['Hosts that are out of service already.'],
  until: ['Conditions to try again for.'],
  user: ['An old word for `remote_user`.'],
  vars: ['Variables for what is in here.', MAPPING],
  vars_files: ['Files of variables.'],
  vars_prompt: ['Variables to ask for before the run.', { ...PROMPT, type: ['array', 'object', 'null'], items: PROMPT }],
  when: ['Conditions under which it runs, without `{{ }}`.'],
};

/** The keywords that may stand in these. */
export const keywordsOf = (...holders: readonly Exclude<KeywordOwner, 'RoleMetadata'>[]): Schemas =>
  each(
    holders.flatMap(holder => KEYWORDS[holder]),
    name => {
      const [meaning, value] = MEANINGS[name as Keyword];
      return described(meaning, { ...(TEXT_KEYWORDS.includes(name) && SCALAR), ...value });
    },
  );
