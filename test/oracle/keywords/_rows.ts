export type Data = Readonly<Record<string, unknown>>;

/** How to observe a keyword. `ID` in a string stands for the number of the case. */
export interface Row {
  /** Two values with different effects. `on` differs from the default. */
  readonly on: unknown;
  readonly off: unknown;
  /** The task whose result, or whose effect on the files in `scratch`, shows the value. */
  readonly task: Data;
  /** Tasks that show it afterwards. */
  readonly after?: readonly Data[];
  /** More keywords for the play. */
  readonly play?: Data;
  /** The play has two hosts, `aID` and `bID`. */
  readonly isPair?: true;
  /** The hosts have no connection variable. Their ProxyCommand records the user and the port, and opens no socket. */
  readonly isRemote?: true;
}

const say = (msg: string): Data => ({ debug: { msg } });
const flag = (task: Data, more: Partial<Row> = {}): Row => ({ on: true, off: false, task, ...more });
const FAILS_ON_FIRST = { assert: { that: "inventory_hostname != 'aID'" } };
const CONNECTS = { raw: 'echo connected', ignore_unreachable: true };
const AS_NOBODY = { become: true, become_user: 'nobody' };
const LAST = [say('{{ outID is defined }}')];
const ATTEMPTS = [
  say("{{ outID.attempts | default('none') }} {{ outID.results | default([]) | map(attribute='attempts', default=0) | list }}"),
];
const LOOP_NAMES = { loop: ['x', 'y'], ...say("{{ item | default('unset') }} {{ other | default('unset') }}") };

/** Keywords of tasks, and of the blocks, roles and plays that tasks inherit from. */
export const TASK_ROWS: Readonly<Record<string, Row>> = {
  action: { on: 'debug msg=on', off: 'fail msg=off', task: {} },
  any_errors_fatal: flag(FAILS_ON_FIRST, { isPair: true }),
  args: { on: { msg: 'on' }, off: { msg: 'off' }, task: { debug: null } },
  async: { on: 30, off: 0, task: { raw: 'echo ran' } },
  become: flag({ raw: 'id -un', become_user: 'nobody' }),
  become_exe: { on: 'sudo -g daemon', off: 'sudo', task: { raw: 'id -gn', ...AS_NOBODY } },
  become_flags: { on: '-H -S -n -g daemon', off: '-H -S -n', task: { raw: 'id -gn', ...AS_NOBODY } },
  become_method: {
    on: 'su',
    off: 'sudo',
    task: { raw: 'echo ${SUDO_COMMAND:+sudo}', ...AS_NOBODY, vars: { ansible_su_flags: '-s /bin/sh' } },
  },
  become_user: { on: 'nobody', off: 'daemon', task: { raw: 'id -un', become: true } },
  changed_when: flag(say('ran')),
  check_mode: flag({ raw: 'echo ran' }),
  connection: { on: 'local', off: 'ssh', task: CONNECTS, isRemote: true },
  debugger: { on: 'on_unreachable', off: 'nonsense', task: say('ran') },
  delay: { on: 0.01, off: 'soon', task: say('ran') },
  delegate_facts: flag(
    { set_fact: { factID: "{{ item | default('set') | string | length }}" }, delegate_to: 'bID' },
    { after: [say("{{ factID | default('unset') }} {{ hostvars.bID.factID | default('unset') }}")] },
  ),
  delegate_to: {
    on: 'bID',
    off: 'aID',
    task: { set_fact: { factID: 'set' }, delegate_facts: true },
    after: [say("{{ factID | default('unset') }} {{ hostvars.bID.factID | default('unset') }}")],
  },
  diff: flag(
    { lineinfile: { path: '{{ scratch }}/ID-file', line: "text {{ item | default('') }}", create: true }, check_mode: true },
    {
      after: [
        say(
          "{{ outID.results | default([outID | default({})]) | map(attribute='diff', default='') | map('string') | map('regex_search', 'text') | list }}",
        ),
      ],
    },
  ),
  environment: { on: { MARK: 'on' }, off: { MARK: 'off' }, task: { shell: 'echo $MARK' } },
  failed_when: flag(say('ran')),
  ignore_errors: flag({ fail: null }),
  ignore_unreachable: flag({ raw: 'echo connected' }, { isRemote: true, after: LAST }),
  loop: { on: ['x', 'y'], off: [], task: say("{{ item | default('none') }}") },
  module_defaults: { on: 'on', off: 'off', task: { debug: null } },
  name: { on: 'on', off: 'off', task: { fail: null } },
  no_log: flag(say('shown')),
  notify: { on: 'on ID', off: ['off ID'], task: { ...say('ran'), changed_when: true }, isPair: true },
  poll: { on: 0, off: 1, task: { command: 'true', async: 30, vars: { ansible_async_dir: '{{ playbook_dir }}/jobs' } } },
  port: { on: 2201, off: 2202, task: CONNECTS, isRemote: true },
  remote_user: { on: 'alice', off: 'bob', task: CONNECTS, isRemote: true },
  retries: { on: 2, off: 0, task: { fail: null, delay: 0, ignore_errors: true }, after: ATTEMPTS },
  run_once: flag({ ...say('ran'), changed_when: true, notify: 'on ID' }, { isPair: true, after: LAST }),
  tags: { on: 'never', off: ['other'], task: say('ran') },
  throttle: { on: 1, off: 0, task: say('ran') },
  timeout: { on: 1, off: 0, task: say('ran') },
  until: flag({ ...say('ran'), retries: 1, delay: 0 }),
  vars: { on: 'on', off: 'off', task: say("{{ inner | default('unset') }}") },
  when: flag(say('ran')),
};

export const LOOP_CONTROL_ROWS: Readonly<Record<string, Row>> = {
  break_when: flag(LOOP_NAMES),
  extended: flag({ ...LOOP_NAMES, ...say("{{ ansible_loop | default('unset') }}") }),
  extended_allitems: { on: false, off: true, task: { ...LOOP_NAMES, ...say('{{ ansible_loop }}'), loop_control: { extended: true } } },
  index_var: { on: 'other', off: 'position', task: LOOP_NAMES },
  label: { on: 'on', off: 'off', task: LOOP_NAMES },
  loop_var: { on: 'other', off: 'item', task: LOOP_NAMES },
  pause: { on: 0.01, off: 'soon', task: LOOP_NAMES },
};

const GATHERS = { gather_facts: true, gather_subset: ['!all', '!min'] };
const NOTIFIES_AND_FAILS = [{ ...say('ran'), changed_when: true, notify: 'on ID' }, FAILS_ON_FIRST];

/** Keywords that only plays have. */
export const PLAY_ROWS: Readonly<Record<string, Row>> = {
  fact_path: {
    on: '{{ playbook_dir }}/facts',
    off: '/nonexistent',
    play: { ...GATHERS, gather_subset: ['!all', '!min', 'local'] },
    task: say("{{ ansible_local | default('unset') }}"),
  },
  force_handlers: flag(say('ran'), { isPair: true, after: NOTIFIES_AND_FAILS }),
  gather_facts: { on: false, off: true, play: GATHERS, task: say('{{ module_setup is defined }}') },
  gather_subset: { on: ['!all', '!min', 'user'], off: '!all,!min', play: GATHERS, task: say('{{ ansible_user_id is defined }}') },
  gather_timeout: { on: 20, off: 'soon', play: GATHERS, task: say('ran') },
  hosts: { on: 'bID', off: ['aID', 'bID'], task: say('ran') },
  max_fail_percentage: { on: '30%', off: 60, isPair: true, task: say('ran'), after: [FAILS_ON_FIRST, say('went on')] },
  order: { on: 'reverse_sorted', off: 'sorted', isPair: true, task: { ...say('first'), run_once: true } },
  serial: { on: 1, off: ['100%'], isPair: true, task: say('{{ ansible_play_batch }}') },
  strategy: { on: 'free', off: 'linear', isPair: true, task: { set_fact: { factID: '{{ inventory_hostname }}' }, run_once: true } },
  vars_files: { on: 'vars/on.yml', off: 'vars/off.yml', task: say("{{ inner | default('unset') }}") },
};

/** Keywords that take no template, with the playbook or test that covers each. */
export const STATIC_KEYWORDS: Readonly<Record<string, string>> = {
  always: 'oracle/playbooks/blocks.yml',
  async_val: 'oracle/refused.test.ts',
  block: 'oracle/playbooks/blocks.yml',
  collections: 'oracle/playbooks/foreign.yml',
  handlers: 'oracle/playbooks/handlers.yml',
  listen: 'oracle/playbooks/handlers.yml',
  loop_control: 'oracle/playbooks/loops.yml',
  loop_with: 'oracle/refused.test.ts',
  post_tasks: 'oracle/playbooks/handlers.yml',
  pre_tasks: 'oracle/playbooks/handlers.yml',
  register: 'oracle/playbooks/loops.yml',
  rescue: 'oracle/playbooks/blocks.yml',
  role: 'oracle/playbooks/roles.yml',
  roles: 'oracle/playbooks/roles.yml',
  tasks: 'oracle/playbooks/blocks.yml',
  vars_prompt: 'app/run/prompts.test.ts',
};
