import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parsePairs } from '../../../src/ansible/value/text/split-arguments.ts';
import { literal } from '../../../src/ansible/playbook/module-choice.ts';
import { shortName } from '../../../src/ansible/playbook/modules.ts';
import type { YamlNode } from '../../../src/ansible/yaml/node.ts';
import { parseYaml } from '../../../src/ansible/yaml/parse.ts';
import { isFields } from '../../../src/model/json.ts';
import type { Fields, Plain } from '../../../src/model/module.ts';
import { catalog } from '../../../src/tasks/index.ts';
import { moduleCases } from '../../tasks/_module-cases.ts';
import { programCases } from '../../tasks/_program-cases.ts';
import { scenarios } from '../../tasks/_scenarios.ts';
import { httpScenarios } from '../../tasks/network/_http-scenarios.ts';

/** A module with its arguments, which a test runs with both tools. */
export interface Call {
  readonly module: string;
  readonly args: Fields;
}

const TASK_LISTS = ['tasks', 'pre_tasks', 'post_tasks', 'handlers', 'block', 'rescue', 'always'];
const modules = catalog();

const tasksIn = (list: YamlNode | undefined): readonly YamlNode[] =>
  (list?.items() ?? [])
    .filter(node => node.get('when')?.value !== false)
    .flatMap(node => [node, ...TASK_LISTS.flatMap(key => tasksIn(node.get(key)))]);

/** `{{ item }}` and `{{ item.key | … }}` replaced with their values. A key that the item lacks is left out. */
const withItem = (value: Plain, item: Plain): Plain | undefined => {
  if (isFields(value))
    return Object.fromEntries(
      Object.entries(value).flatMap(([key, inner]) => {
        const filled = withItem(inner, item);
        return filled === undefined ? [] : [[key, filled]];
      }),
    );
  const [whole, key] = (typeof value === 'string' && /^\{\{ *item(?:\.(\w+))? *(?:\|.*)?\}\}$/.exec(value)) || [];
  if (whole === undefined) return value;
  return key === undefined ? item : isFields(item) ? item[key] : value;
};

const argumentsIn = (value: Plain | undefined, module: string): Fields => {
  if (typeof value !== 'string') return isFields(value) ? value : {};
  return Object.fromEntries(parsePairs(value, modules.get(module)?.freeForm !== undefined) ?? []);
};

/** Every key of a task is tried as a module's name: only the names of modules are looked up later. */
const callsOf = (task: YamlNode): readonly Call[] => {
  const plain = (node: YamlNode | undefined): Plain => (node && literal(node.value)) ?? null;
  const loop = plain(task.get('loop'));
  return task.entries().flatMap(({ key, value }) => {
    const module = shortName(String(key.value));
    const parts = [plain(task.get('args')), plain(value)];
    const runs = Array.isArray(loop) ? loop.map((item: Plain) => parts.map(part => withItem(part, item))) : [parts];
    return runs.map(([more, own]) => ({ module, args: { ...argumentsIn(more, module), ...argumentsIn(own, module) } }));
  });
};

/** The tasks of the playbooks and roles under test/oracle. */
const playbookCalls = (): readonly Call[] =>
  globSync(join(import.meta.dirname, '../**/*.yml')).flatMap(file => {
    const text = readFileSync(file, 'utf8');
    return /^- /m.test(text) ? tasksIn(parseYaml(text, file)).flatMap(callsOf) : [];
  });

/** All calls that are compared with Ansible. A test with a table of its own adds that table here. */
export const comparedCalls = (): readonly Call[] => [
  ...playbookCalls(),
  ...moduleCases.filter(({ unlike }) => unlike === undefined).map(({ module, args }) => ({ module, args: args as Fields })),
  ...[...scenarios, ...httpScenarios({ http: 'http://a', https: 'https://a', directory: '/' })].flatMap(({ steps }) => steps),
  ...programCases('/').map(([module, args]) => ({ module, args: args as Fields })),
];
