import { globSync, readFileSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { Ajv, type ValidateFunction } from 'ajv';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import * as z from 'zod';
import { SCHEMAS, type SchemaName } from '../../../src/cli/editors/choices.ts';
import { inventorySchema } from '../../../src/cli/editors/schema/inventory.ts';
import { schemaText } from '../../../src/cli/editors/schema/print.ts';
import { documentedOptions } from '../../../src/ansible/python/documentation.ts';
import { ModuleFinder } from '../../../src/ansible/python/finder.ts';
import { InstalledAnsible } from '../../../src/ansible/python/installation.ts';
import { catalog } from '../../../src/tasks/index.ts';
import { kplayHere } from '../_in-process.ts';

const ajv = new Ajv({ strictTypes: false, allErrors: true, inlineRefs: false, code: { optimize: false } });
const validators = new Map(SCHEMAS.map((name): [SchemaName, ValidateFunction] => [name, ajv.compile(JSON.parse(schemaText(name)))]));
const fits = (name: SchemaName, value: unknown): boolean => validators.get(name)!(value);
/** As an editor reads it: YAML 1.2. */
const read = (text: string): unknown => parse(text, { merge: true, logLevel: 'error', uniqueKeys: false });
const { get, names } = catalog();
const modules = names().map(name => get(name)!);

test.for<readonly [SchemaName, string]>([
  ['tasks', ''],
  ['tasks', '[{copy: src=a dest=b}, {command: ls -l, args: {chdir: /}}, {ping: }, {copy: "{{ all }}"}, {copy: , args: "{{ all }}"}]'],
  ['tasks', '[{file: {name: /a, state: "{{ s }}", follow: Yes, recurse: "{% if a %}1{% endif %}", mode: 0644, "{{ k }}": v}}]'],
  ['tasks', '[{apt: {upgrade: yes, cache_valid_time: 3_600, state: }}, {apt: {upgrade: true}}, {set_fact: {any: 1}}]'],
  ['tasks', '[{package: {name: a, state: installed, enablerepo: b}}, {ansible.legacy.shell: {_raw_params: ls}}]'],
  ['tasks', '[{community.general.ufw: {rule: allow}, with_own_lookup: a}, {own_module: {a: 1}, when: a}, {ufw: }, {pip: {name: a}}]'],
  ['tasks', '[{action: copy src=a}, {local_action: {module: own}}, {service: {}, listen: a, become: on, retries: "3"}]'],
  ['tasks', '[{block: [{meta: noop}], rescue: [], guard: "etcd_quorum, apiserver"}, {include_role: {name: a, apply: {become: true}}}]'],
  [
    'playbook',
    '[{ansible.builtin.import_playbook: a.yml, when: a}, {hosts: [a], roles: [a, {role: b, own: 1}], tasks: , serial: [1, 5%]}]',
  ],
  ['playbook', '[{hosts: a, strategy: ansible.builtin.free, vars_prompt: {name: a}, rolling: {batch: 25%, gate: [{ping: }]}}]'],
  ['inventory', '{all: {hosts: one, children: {web: , db: {hosts: {"d[1:3]": {ansible_port: "22", own: 1}, e: ""}, vars: }}}}'],
  ['inventory', '{plugin: constructed, keyed_groups: []}'],
  ['inventory', '{all: {vars: {kube_pattern: "{{ mode }}", etcd_tls: yes, kube_vip: , kube_layers: [dns, "{{ more }}"]}}}'],
  ['variables', ''],
  ['variables', '$ANSIBLE_VAULT;1.1;AES256 6162'],
  ['variables', '{own: [1], host_swap: off, kube_layers: "proxy,dns", pki_days: "30", kube_flags: {kubelet: {v: 2}}}'],
  ['config', ''],
  ['config', '{inventory: [a], roles_path: b, become: yes, semantics: 2.19, timeout: 0.5, guards: {etcds: etcd_quorum}}'],
])('%s takes %s', ([name, text]) => {
  expect(fits(name, read(text)), ajv.errorsText(validators.get(name)!.errors)).toBe(true);
});

test.for<readonly [SchemaName, string]>([
  ['tasks', '[{copy: {contnet: a}}]'],
  ['tasks', '[{ansible.builtin.file: {state: directroy}}]'],
  ['tasks', '[{ansible.legacy.file: {follow: perhaps}}]'],
  ['tasks', '[{community.docker.docker_container: {imgae: a}}]'],
  ['tasks', '[{wait_for: {port: http}}]'],
  ['tasks', '[{command: ls, args: {chdri: /}}]'],
  ['tasks', '[{copy: , dest: /a}]'],
  ['tasks', '[{copy: [a]}]'],
  ['tasks', '[{tempalte: {}}]'],
  ['tasks', '[{ping: , whn: a}]'],
  ['tasks', '[{community.general.ufw: , regsiter: a}]'],
  ['tasks', '[{ping: , register: a-b}]'],
  ['tasks', '[{ping: , loop: a}]'],
  ['tasks', '[{ping: , loop_control: {loopvar: a}}]'],
  ['tasks', '[{ping: , guard: etcd}]'],
  ['tasks', '[{meta: flush_handler}]'],
  ['tasks', '[{include_tasks: a.yml, become: true}]'],
  ['tasks', '[{import_role: {name: a, task_from: b}}]'],
  ['tasks', '[{block: [], loop: []}]'],
  ['tasks', '[{block: [{block: [{ping: {dada: 1}}]}]}]'],
  ['playbook', '{hosts: a}'],
  ['playbook', '[{name: a}]'],
  ['playbook', '[{hosts: a, task: []}]'],
  ['playbook', '[{hosts: a, become: maybe}]'],
  ['playbook', '[{hosts: a, handlers: [{service: {state: restart}}]}]'],
  ['playbook', '[{hosts: a, rolling: {cannary: 1}}]'],
  ['playbook', '[{hosts: a, import_playbook: a.yml}]'],
  ['variables', '{kube_pattern: podman}'],
  ['variables', '{kube_layers: [dsn]}'],
  ['variables', '{kube_flags: [a]}'],
  ['inventory', '{all: {vars: {etcd_tls: perhaps}}}'],
  ['inventory', '{all: {hosts: {a: {kube_api_port: https}}}}'],
  ['inventory', '{all: {hosts: [a]}}'],
  ['inventory', '{all: {children: {web: {web1: }}}}'],
  ['inventory', '{web: {hosts: {a: 10.0.0.1}}}'],
  ['config', '{fork: 1}'],
  ['config', '{forks: 0}'],
  ['config', '{become: maybe}'],
  ['config', '{semantics: 2.17}'],
])('%s flags %s', ([name, text]) => {
  expect(fits(name, read(text))).toBe(false);
});

test('whatever an argument of a module takes, its schema takes', () => {
  const words = 'y T no Off 1.0 7 -1 +7 1e3 .5 auto all always never present latest 0644 u=rw 10m a=b /a'.split(' ');
  const values = [...words, '', ' true ', true, false, 0, 1, 2, 4, 6, 0.5, 420, null, [], ['a'], [1], {}, { a: 'b' }];
  const flagged = modules.flatMap(({ name, args, aliases = {} }) =>
    [...Object.keys(args.shape), ...Object.keys(aliases)].flatMap(key =>
      values
        .filter(value => z.safeParse(args.shape[aliases[key] ?? key], value).success && !fits('tasks', [{ [name]: { [key]: value } }]))
        .map(value => `${name}: ${key}: ${JSON.stringify(value)}`),
    ),
  );
  expect(flagged).toEqual([]);
});

test.for(['KPLAY_ORACLE', 'KPLAY_ORACLE_219', 'KPLAY_ORACLE_NEWEST'])(
  'what kplay leaves to the modules of %s is no mistake',
  (variable, { skip }) => {
    const bin = process.env[variable] ?? skip();
    const { packages } = new InstalledAnsible(process.env, join(bin, 'python')).found!;
    const finder = new ModuleFinder([], () => packages);
    const tasks = modules.flatMap(({ name, collections = ['ansible.builtin'] }) => {
      const found = finder.foreign(`${collections[0]}.${name}`);
      // The pages call free-form text so.
      const options = [...(found ? documentedOptions(found, finder) : [])].filter(([key]) => !/^free.form$/.test(key));
      return options.flatMap(([key, choices]) => (choices ?? ['{{ a }}']).map(value => ({ [name]: { [key]: value } })));
    });
    expect(tasks.length).toBeGreaterThan(500);
    expect(tasks.filter(task => !fits('tasks', [task]))).toEqual([]);
  },
);

test("--settings give each of kplay's own playbooks and files of tasks one schema, which it fits", async () => {
  const { stdout } = await kplayHere('/', ['schema', '--settings'], {});
  const globs = (JSON.parse(stdout) as { 'yaml.schemas': Record<string, string[]> })['yaml.schemas'];
  const isFor = (file: string, name: SchemaName): boolean => {
    const fitting = globs[`/dist/schemas/${name}.json`]!.filter(glob => matchesGlob(file, `**/${glob.replace('!', '')}`));
    return fitting.length > 0 && !fitting.some(glob => glob.startsWith('!'));
  };
  const files = globSync(['kplay.config.yaml', '{playbooks,inventories,bench,demo}/**/*.{yml,yaml}']);
  const pairs = files.flatMap(file => SCHEMAS.filter(name => isFor(file, name)).map(name => ({ file, name })));
  expect(pairs.length).toBeGreaterThan(250);
  expect(pairs.filter(({ file, name }) => !fits(name, read(readFileSync(file, 'utf8'))))).toEqual([]);
});

test('the variables that inventories are offered are those that kplay reads', () => {
  const code = readFileSync('src/engine/remote/address.ts', 'utf8');
  const offered = JSON.stringify(inventorySchema()).match(/ansible_\w+/g)!;
  const isRead = (name: string): boolean =>
    code.includes(`'${name}'`) || code.includes(name.replace(/^ansible_become_(\w+)$/, "variable('$1')") + ' ??');
  expect(offered.filter(name => !isRead(name))).toEqual([]);
});

test.for([[[]], [['tasks', '--settings']]])('kplay schema %j says what it wants', async ([more]) => {
  expect(await kplayHere('/', ['schema', ...more!], {})).toMatchObject({
    code: 5,
    stdout: '',
    stderr: expect.stringContaining('specify either a schema'),
  });
});
