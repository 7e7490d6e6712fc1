import { isKeyword, type KeywordOwner } from '../../../src/ansible/playbook/keywords.ts';
import type { Project } from '../random/_playbook.ts';
import { type Data, LOOP_CONTROL_ROWS, PLAY_ROWS, type Row, TASK_ROWS } from './_rows.ts';

/** Where a keyword's value comes from. */
interface Origin {
  readonly value: unknown;
  /** More keywords for the task. */
  readonly task?: Data;
  /** A task that runs first. */
  readonly before?: Data;
  /** An enclosing block, or the play, sets the keyword to `on`. */
  readonly isNested?: true;
}
const OMIT = '{{ nope | default(omit) }}';
const originsOf = ({ on, off }: Row): Readonly<Record<string, Origin>> => ({
  literal: { value: on },
  variable: { value: '{{ on_value }}' },
  'other variable': { value: '{{ off_value }}' },
  ...(typeof on === 'boolean' && { string: { value: "{{ 'no' }}" } }),
  'variable in a loop': { value: '{{ off_value }}', task: { loop: [1] } },
  item: { value: '{{ item }}', task: { loop: [on] } },
  items: { value: '{{ item }}', task: { loop: [on, off] } },
  'item or omit': { value: '{{ item.v | default(omit) }}', task: { loop: [{ v: on }, {}] } },
  'no items': { value: '{{ item }}', task: { loop: [] } },
  registered: { value: '{{ earlierID.msg }}', before: { debug: { msg: on }, register: 'earlierID' } },
  'own result': { value: '{{ off_value if outID is defined else on_value }}' },
  delegated: { value: '{{ on_value }}', task: { delegate_to: 'bID' } },
  omit: { value: OMIT },
  'nested omit': { value: OMIT, isNested: true },
  undefined: { value: '{{ nope }}' },
  'undefined and skipped': { value: '{{ nope }}', task: { when: false } },
});

/** The parts of a play, and the files that it needs. */
interface Placed {
  readonly tasks: readonly Data[];
  readonly play?: Data;
  readonly handlers?: readonly Data[];
  readonly files?: Data;
}
/** A failure is shown, and does not end the play. */
const rescued = (...tasks: readonly Data[]): Data => ({
  block: tasks,
  rescue: [{ name: 'rescue', debug: { msg: "{{ ansible_failed_task.name | default('of another host') }}" } }],
});
const inFile = (statement: Data, task: Data): Placed => ({ tasks: [statement], files: { 'tasksID.yml': [task] } });
const inRole = (statement: Data, task: Data): Placed => ({ tasks: [statement], files: { 'roles/roleID/tasks/main.yml': [task] } });
/** The loop and the condition move from the task to its include. */
const ofInclude = (place: typeof inFile, statement: Data, keyword: Data, { loop, when, loop_control, ...task }: Data): Placed =>
  place({ name: 'include', ...statement, loop, when, loop_control, ...keyword }, task);

/** Where a keyword is written: the class that Ansible loads it into, and the play's parts. */
const PLACES: Readonly<Record<string, readonly [KeywordOwner, (keyword: Data, task: Data) => Placed]>> = {
  task: ['Task', (keyword, task) => ({ tasks: [{ ...task, ...keyword }] })],
  block: ['Block', (keyword, task) => ({ tasks: [{ block: [task], ...keyword }] })],
  import_tasks: ['Block', (keyword, task) => inFile({ import_tasks: 'tasksID.yml', ...keyword }, task)],
  import_role: ['Block', (keyword, task) => inRole({ import_role: { name: 'roleID' }, ...keyword }, task)],
  include_tasks: ['TaskInclude', (keyword, task) => ofInclude(inFile, { include_tasks: 'tasksID.yml' }, keyword, task)],
  include_role: ['IncludeRole', (keyword, task) => ofInclude(inRole, { include_role: { name: 'roleID' } }, keyword, task)],
  apply: ['Block', (keyword, task) => inFile({ include_tasks: { file: 'tasksID.yml', apply: keyword } }, task)],
  role: [
    'RoleInclude',
    (keyword, task) => ({ ...inRole({}, rescued(task)), tasks: [], play: { roles: [{ role: 'roleID', ...keyword }] } }),
  ],
  play: ['Play', (keyword, task) => ({ tasks: [task], play: keyword })],
  handler: [
    'Handler',
    (keyword, task) => ({
      tasks: [{ name: 'notify', debug: null, changed_when: true, notify: 'topic ID' }, { meta: 'flush_handlers' }],
      handlers: [{ ...task, ...keyword, listen: 'topic ID' }],
    }),
  ],
};

export interface Case {
  /** `keyword / origin / place`. */
  readonly title: string;
  readonly keyword: string;
  readonly row: Row;
  readonly origin: Origin;
  readonly place: string;
}

const placesOf = (keyword: string): readonly string[] => {
  if (keyword in PLAY_ROWS) return ['play'];
  if (keyword in LOOP_CONTROL_ROWS) return ['task', 'include_tasks', 'handler'];
  // A play's name identifies its case, and an include is its own action.
  if (['name', 'action', 'args'].includes(keyword)) return ['task', 'handler'];
  return Object.keys(PLACES).filter(place => isKeyword(PLACES[place]![0], keyword));
};
/** Whether the origin needs a keyword of the task that the row needs too. */
const collides = (keyword: string, row: Row, { value, task = {}, isNested }: Origin): boolean =>
  Object.keys(task).some(name => name === keyword || name in row.task || keyword in PLAY_ROWS) ||
  (isNested === true && !isKeyword('Block', keyword)) ||
  // The name would show the placeholder, which is random.
  (keyword === 'name' && String(value).includes('omit'));

/** Other origins are tried only on the task itself, or on the play for a play's keywords. */
const EVERYWHERE: readonly string[] = ['literal', 'variable', 'item', 'registered', 'omit', 'undefined'];

export const CASES: readonly Case[] = Object.entries({ ...TASK_ROWS, ...LOOP_CONTROL_ROWS, ...PLAY_ROWS }).flatMap(([keyword, row]) =>
  Object.entries(originsOf(row))
    .filter(([, origin]) => !collides(keyword, row, origin))
    .flatMap(([name, origin]) =>
      placesOf(keyword)
        .filter((_place, index) => index === 0 || EVERYWHERE.includes(name))
        .map(place => ({ title: `${keyword} / ${name} / ${place}`, keyword, row, origin, place })),
    ),
);

/** The keyword as it is written. Some take templates only in their values. */
const written = (keyword: string, value: unknown, { task }: Row): Data => {
  if (keyword in LOOP_CONTROL_ROWS) return { loop_control: { ...(task['loop_control'] as Data), [keyword]: value } };
  if (keyword === 'module_defaults') return { [keyword]: { debug: { msg: value } } };
  if (keyword === 'vars') return { [keyword]: { inner: value } };
  return { [keyword]: keyword === 'tags' ? [value].flat() : value };
};

const PROXY = `-o ProxyCommand="sh {{ playbook_dir }}/proxy.sh {{ scratch }}/ID-%r-%p"`;
/** Sends SSH_MSG_DISCONNECT, because kplay would retry a connection that is merely dropped. */
const PROXY_SCRIPT = String.raw`touch "$1"; printf 'SSH-2.0-proxy\r\n\0\0\0\34\16\1\0\0\0\2'; head -c 22 /dev/zero; cat >/dev/null`;
const partsOf = ({ title, keyword, row, origin, place }: Case): Data => {
  const task = { name: 'subject', ...row.task, register: 'outID', ...origin.task };
  const placed = PLACES[place]![1](written(keyword, origin.value, row), task);
  const tasks = origin.isNested ? [{ block: placed.tasks, ...written(keyword, row.on, row) }] : placed.tasks;
  const own = place === 'play' && isKeyword('Task', keyword) ? written(keyword, keyword === 'debugger' ? 'never' : row.off, row) : {};
  const vars = { on_value: row.on, off_value: row.off, ...(row.isRemote && { ansible_ssh_common_args: PROXY }) };
  const play = {
    name: title,
    hosts: row.isPair ? 'aID:bID' : 'aID',
    gather_facts: false,
    ...row.play,
    ...placed.play,
    vars: { ...vars, ...(placed.play?.['vars'] as Data) },
    pre_tasks: origin.before ? [{ name: 'before', ...origin.before, ...own }] : [],
    tasks: [...(tasks.length > 0 ? [rescued(...tasks)] : []), ...(row.after ?? []).map(one => ({ name: 'after', ...one }))],
    handlers: [...(placed.handlers ?? []), ...['on', 'off'].map(name => ({ name: `${name} ID`, debug: { msg: name } }))],
  };
  const host = row.isRemote ? {} : { ansible_connection: 'local' };
  return { play, files: { ...placed.files, ...(row.isRemote && { 'proxy.sh': PROXY_SCRIPT }) }, hosts: { aID: host, bID: host } };
};

/** The last play shows that no case has ended the run. It also keeps kplay from refusing an undefined variable before the run starts. */
export const LAST_PLAY = 'end';

/** One playbook with a play for each case. Each has its own hosts, and files in `scratch` that start with its index. */
export const projectOf = (cases: readonly Case[]): Project => {
  const parts = cases.map((one, index) => JSON.parse(JSON.stringify(partsOf(one)).replaceAll('ID', String(index))) as Record<string, Data>);
  const last = { name: LAST_PLAY, hosts: 'localhost', gather_facts: false, tasks: [{ set_fact: { nope: 1, item: 1 } }] };
  const hosts = Object.assign({}, ...parts.map(part => part['hosts'])) as Data;
  const files = {
    'site.yml': [...parts.map(({ play }) => play), last],
    'hosts.yml': { all: { hosts, vars: { ansible_python_interpreter: '{{ ansible_playbook_python }}' } } },
    'vars/on.yml': { inner: 'on' },
    'vars/off.yml': { inner: 'off' },
    'facts/local.fact': { found: true },
    ...(Object.assign({}, ...parts.map(part => part['files'])) as Data),
  };
  return {
    files: Object.fromEntries(
      Object.entries(files).map(([name, data]) => [name, typeof data === 'string' ? data : JSON.stringify(data, undefined, 1)]),
    ),
    args: [],
  };
};
