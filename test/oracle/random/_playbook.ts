import fc from 'fast-check';
import { stringify } from 'yaml';

/*
 * Playbooks made at random of all keywords. Left out is what docs/reference/ansible-differences.md tells of, and what Ansible breaks at: every difference is a mistake.
 */

type Data = Readonly<Record<string, unknown>>;
type Fields = Readonly<Record<string, fc.Arbitrary<unknown>>>;
/** A playbook with all its files by name, and how it is run. */
export interface Project {
  readonly files: Readonly<Record<string, string>>;
  readonly args: readonly string[];
}

const some = <T>(...values: readonly T[]): fc.Arbitrary<T> => fc.constantFrom(...values);
const merged = (...parts: readonly fc.Arbitrary<Data>[]): fc.Arbitrary<Data> =>
  fc.tuple(...parts).map(all => Object.assign({}, ...all) as Data);
/** An object with up to `most` of these fields. */
const few = (fields: Fields, most: number): fc.Arbitrary<Data> =>
  fc.subarray(Object.keys(fields), { maxLength: most }).chain(keys => fc.record(Object.fromEntries(keys.map(key => [key, fields[key]!]))));

const value: fc.Arbitrary<unknown> = some<unknown>(
  'text',
  7,
  true,
  '{{ number }}',
  '{{ a }}',
  '{{ b }}-{{ inventory_hostname }}',
  [1, 'two'],
  { k: 'v', n: '{{ number }}' },
  "{{ r | default('no r') }}",
  "{{ s.msg | default(r.msg | default('none')) }}",
  "{{ item | default('no item') }}",
  '{{ group_names }}',
  '{{ ansible_play_batch }}',
  "{{ hostvars['two'].a }}",
  "{{ ansible_failed_task.name | default('-') }}",
  "{{ ansible_loop | default('-') }}",
  '{{ nothing.here }}',
  "{{ role_name | default('-') }} {{ ansible_parent_role_names | default('-') }}",
  "{{ [a, b, c, d, r.changed | default('-')] }}",
);
/** Variables that everybody knows; each may use those before it. */
const vars: fc.Arbitrary<Data> = few(
  {
    a: some<unknown>('text', 7, true, [1, 2], '{{ number }}', '{{ inventory_hostname }}'),
    b: some<unknown>('other', '{{ a }}', '{{ [a, number] }}', { k: '{{ a }}' }),
    c: some<unknown>('third', '{{ b }}!', "{{ r.rc | default('-') }}", "{{ item | default('-') }}"),
    d: some<unknown>('fourth', '{{ c }}?'),
  },
  2,
);
const verdict: fc.Arbitrary<unknown> = some<unknown>(
  true,
  false,
  'number == 2',
  'number != 2',
  'number < 3',
  '(r | default({})) is changed',
  '(r | default({})) is failed',
  '(s | default({})) is skipped',
  'r is defined',
  '(item | default(1)) == 1',
  ['number > 1', 'number < 3'],
  'a is string',
);
/** Ansible breaks where `failed_when` of an item cannot be evaluated, or `when` of a meta task. */
const condition = fc.oneof({ weight: 15, arbitrary: verdict }, { weight: 1, arbitrary: fc.constant('nothing.here') });

const words = some<unknown>('said', ['one', '{{ a }} two']);
const module: fc.Arbitrary<Data> = fc.oneof(
  { weight: 8, arbitrary: fc.record({ debug: fc.record({ msg: value }) }) },
  { weight: 1, arbitrary: fc.record({ debug: fc.record({ var: some('a', 'r', 's.results', 'nothing') }) }) },
  { weight: 4, arbitrary: fc.tuple(some('a', 'b', 'c', 'd'), value).map(([name, one]) => ({ set_fact: { [name]: one } })) },
  { weight: 1, arbitrary: fc.record({ raw: some('exit {{ number - 1 }}', 'echo {{ a }} >> {{ scratch }}/log') }) },
  { weight: 3, arbitrary: fc.record({ fail: fc.record({ msg: some('no', '{{ inventory_hostname }}') }) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      assert: merged(fc.record({ that: condition }), few({ quiet: fc.boolean(), fail_msg: words, success_msg: words }, 1)),
    }),
  },
  { weight: 1, arbitrary: fc.record({ include_vars: some<unknown>('vars/x.yml', { file: 'vars/x.yml', name: 'a' }) }) },
);
const loop: fc.Arbitrary<Data> = merged(
  fc.oneof(
    fc.record({ loop: some<unknown>([1, 2], [], '{{ [number, 1] }}', [{ k: 1 }, { k: 2 }], '{{ nothing.here }}', '{{ range(number) }}') }),
    fc.record({ with_items: some<unknown>([1, [2, 3]], '{{ number }}', ['{{ a }}', '{{ b }}']) }),
    fc.record({ with_dict: some<unknown>({ k: 1, l: 2 }) }),
    fc.record({ with_nested: some<unknown>([[1, 2], ['{{ number }}']]) }),
    fc.record({ with_together: some<unknown>([[1, 2], [3]]) }),
    fc.record({ with_sequence: some<unknown>('start=1 end={{ number }}', 'count=2 format=x%02d') }),
    fc.record({ with_subelements: some<unknown>([[{ k: 1, l: [1, 2] }, { k: 2 }], 'l', { skip_missing: true }]) }),
    fc.record({ with_indexed_items: some<unknown>(['x', 'y']) }),
  ),
  few(
    {
      loop_control: few(
        {
          loop_var: fc.constant('thing'),
          index_var: fc.constant('at'),
          label: some('{{ item }}', 'l'),
          extended: fc.boolean(),
          extended_allitems: fc.boolean(),
          pause: fc.constant(0),
          break_when: verdict,
        },
        2,
      ),
    },
    1,
  ),
);

/** What plays, blocks and tasks may have. */
const common: Fields = {
  vars,
  ignore_errors: fc.boolean(),
  any_errors_fatal: fc.boolean(),
  check_mode: fc.boolean(),
  no_log: fc.boolean(),
  tags: some<unknown>('t1', ['t2'], 'always', 'never', ['never', 't1']),
  environment: fc.constant({ E: '{{ a }}' }),
  module_defaults: fc.constant({ assert: { quiet: true } }),
  run_once: fc.boolean(),
  throttle: fc.constant(1),
};
const notify = some<unknown>('h1', 'h2', ['h1', 'topic'], 'topic');
const delegate_to = some('one', 'two', 'localhost', 'elsewhere');
const own: Fields = {
  ...common,
  delegate_to,
  when: condition,
  register: some('r', 's'),
  failed_when: verdict,
  changed_when: verdict,
  notify,
  delegate_facts: fc.boolean(),
};
const retries: fc.Arbitrary<Data> = merged(fc.record({ retries: some(1, 2), delay: fc.constant(0) }), few({ until: verdict }, 1));
const task: fc.Arbitrary<Data> = merged(
  module,
  few(own, 3),
  fc.oneof({ weight: 8, arbitrary: fc.constant({}) }, { weight: 3, arbitrary: loop }, { weight: 1, arbitrary: retries }),
).map(({ retries: again, until, ...rest }) =>
  // An assert that is tried again sees what it registered before.
  'assert' in rest ? rest : { ...rest, ...(again !== undefined && { retries: again }), ...(until !== undefined && { until }) },
);

const fromRole = few(
  { tasks_from: fc.constant('other'), vars_from: fc.constant('other'), public: fc.boolean(), allow_duplicates: fc.boolean() },
  1,
);
const apply = few({ apply: few({ tags: fc.constant('t1'), when: verdict, ignore_errors: fc.boolean(), vars }, 2) }, 1);
const role = some('alpha', 'beta');
const imported: Fields = { vars, when: verdict, tags: common['tags']!, ignore_errors: fc.boolean(), run_once: fc.boolean() };
const included: Fields = { ...imported, loop: some<unknown>([1, 2], '{{ [number] }}'), register: some('r') };
/** Statements that bring tasks of other files. */
const more: fc.Arbitrary<Data> = fc.oneof(
  merged(fc.record({ import_tasks: fc.constant('one.yml') }), few(imported, 2)),
  merged(fc.record({ include_tasks: merged(fc.record({ file: fc.constant('one.yml') }), apply) }), few(included, 2)),
  merged(
    fc.record({
      import_role: merged(fc.record({ name: role }), few({ tasks_from: fc.constant('other'), vars_from: fc.constant('other') }, 1)),
    }),
    few(imported, 2),
  ),
  merged(fc.record({ include_role: merged(fc.record({ name: role }), fromRole, apply) }), few(included, 2)),
);
const meta: fc.Arbitrary<Data> = merged(
  fc.record({
    meta: some('flush_handlers', 'noop', 'end_host', 'end_play', 'end_batch', 'clear_facts', 'clear_host_errors', 'refresh_inventory'),
  }),
  few({ when: verdict }, 1),
);

const plain = fc.array(task, { minLength: 1, maxLength: 3 });
const { nodes } = fc.letrec<{ readonly nodes: readonly Data[]; readonly node: Data }>(tie => ({
  node: fc.oneof(
    { maxDepth: 2, withCrossShrink: true },
    { weight: 9, arbitrary: task },
    { weight: 1, arbitrary: meta },
    { weight: 2, arbitrary: more },
    {
      weight: 4,
      arbitrary: merged(
        fc.record({ block: tie('nodes') }),
        few({ rescue: tie('nodes'), always: tie('nodes') }, 2),
        few({ ...common, delegate_to, when: verdict }, 1),
      ),
    },
  ),
  nodes: fc.array(tie('node'), { minLength: 1, maxLength: 3 }),
}));

const handlers: fc.Arbitrary<readonly Data[]> = fc
  .tuple(task, task, task)
  .map(([h1, h2, h3]) => [{ ...h1, name: 'h1' }, { ...h2, name: 'h2', listen: 'topic' }, { ...h3, name: 'h3', listen: 'topic' }]); // prettier-ignore
const play: fc.Arbitrary<Data> = merged(
  fc.record({ hosts: some('all', 'all', 'pair', 'two'), gather_facts: fc.constant(false) }),
  few(
    {
      ...common,
      serial: some<unknown>(1, 2, '50%', [1, 2]),
      max_fail_percentage: some(0, 30, 50),
      force_handlers: fc.boolean(),
      order: some('sorted', 'reverse_sorted', 'reverse_inventory'),
      vars_files: fc.constant(['vars/x.yml']),
      roles: fc.array(merged(fc.record({ role }), few({ vars, when: verdict, tags: common['tags']!, a: value }, 1)), {
        minLength: 1,
        maxLength: 2,
      }),
      pre_tasks: nodes,
      post_tasks: nodes,
    },
    2,
  ),
  fc.record({ tasks: nodes, handlers }),
);

/** Names tell a task from its twin. */
const named = (list: readonly Data[], prefix: string): readonly Data[] =>
  list.map((node, index) => {
    const name = `${prefix}${index}`;
    const parts = ['block', 'rescue', 'always'].flatMap(part =>
      part in node ? [[part, named(node[part] as Data[], `${name}${part[0]}`)] as const] : [],
    );
    return { ...(!('meta' in node) && { name }), ...node, ...Object.fromEntries(parts) };
  });
const finished = (one: Data, at: number): Data => {
  const lists = ['pre_tasks', 'tasks', 'post_tasks'].filter(list => list in one);
  return { name: `play ${at}`, ...one, ...Object.fromEntries(lists.map(list => [list, named(one[list] as Data[], `${list[1]}${at}`)])) };
};

const INVENTORY = {
  all: {
    hosts: { one: { number: 1 }, two: { number: 2 }, three: { number: 3 } },
    children: { pair: { hosts: { one: null, three: null }, vars: { d: 'pair d' } } },
    vars: {
      ansible_connection: 'local',
      ansible_python_interpreter: '{{ ansible_playbook_python }}',
      a: 'all a',
      b: 'all b',
      c: 'all c',
      d: 'all d',
      nothing: {},
    },
  },
};
const yaml = (data: unknown): string => stringify(data, { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
const INVENTORY_TEXT = yaml(INVENTORY);

const roleFiles = (name: string): fc.Arbitrary<Data> =>
  fc
    .record({
      main: plain,
      other: plain,
      parts: few(
        { defaults: vars, vars, meta: some<unknown>({ allow_duplicates: true }, { dependencies: name === 'beta' ? ['alpha'] : [] }) },
        2,
      ),
      handler: task,
    })
    .map(({ main, other, parts, handler }) => ({
      'tasks/main.yml': named(main, `${name} `),
      'tasks/other.yml': named(other, `${name} other `),
      'vars/other.yml': { b: `${name} other` },
      'handlers/main.yml': [{ ...handler, name: 'h1' }],
      ...Object.fromEntries(Object.entries(parts).map(([part, data]) => [`${part}/main.yml`, data])),
    }))
    .map(files => Object.fromEntries(Object.entries(files).map(([file, data]) => [`roles/${name}/${file}`, data])));

/** Ansible loses hosts where a rescue meets a failure of all, and does not count all failures where there is an always. */
const isComparable = ({ files }: Project): boolean => {
  const text = Object.values(files).join('\n');
  const has = (...words: readonly string[]): boolean => words.every(word => text.includes(word));
  return ![has('rescue:', 'run_once: true'), has('rescue:', 'any_errors_fatal: true', 'name: play 1'), has('always:', 'max_fail')].includes(
    true,
  );
};

export const project: fc.Arbitrary<Project> = fc
  .record({
    plays: fc.array(play, { minLength: 1, maxLength: 2 }),
    files: merged(
      fc.record({ 'one.yml': plain.map(list => named(list, 'one ')) }),
      roleFiles('alpha'),
      roleFiles('beta'),
      fc.record({ 'vars/x.yml': vars }),
    ),
    args: fc.array(
      some(
        '--check',
        '--diff',
        '--tags=t1',
        '--skip-tags=t2',
        '--tags=all,never',
        '--limit=one,two',
        '--limit=!one',
        '-ea=extra',
        '--force-handlers',
      ),
      { maxLength: 1 },
    ),
  })
  .map(({ plays, files: all, args }) => {
    const site = yaml(plays.map(finished));
    const files: Project['files'] = {
      'site.yml': site,
      ...Object.fromEntries(Object.entries(all).map(([file, data]) => [file, yaml(data)])),
    };
    // What nobody uses is not shown.
    const used = (file: string): boolean => {
      const word = file.startsWith('roles/') ? file.split('/')[1]! : file;
      return file === 'site.yml' || Object.entries(files).some(([other, content]) => !other.includes(word) && content.includes(word));
    };
    const text = Object.entries(files)
      .filter(([file]) => used(file))
      .map(([file, content]) => `### ${file}\n${content}`);
    return {
      files: { ...files, 'hosts.yml': INVENTORY_TEXT },
      args,
      [fc.toStringMethod]: () => ['####', 'x', ...args, `\n${text.join('')}`].join(' '),
    };
  })
  .filter(isComparable);
