import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { AnsibleCore } from '../../../src/ansible/python/ansible-core.ts';
import { InstalledAnsible } from '../../../src/ansible/python/installation.ts';
import { PythonPlugins } from '../../../src/ansible/template/plugins/python-plugins.ts';
import { Templar } from '../../../src/ansible/template/index.ts';
import { Bytes } from '../../../src/ansible/value/kinds.ts';
import { markTainted, type Scope, withTaint, wrapScope } from '../../../src/ansible/value/scope.ts';
import { Float, Tuple, type Value } from '../../../src/ansible/value/value.ts';
import { failure, scopeOf, testHost } from '../template/_templar.ts';

const home = mkdtempSync(join(tmpdir(), 'kplay-core-'));
const write = (name: string, text: string): void => {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text);
};
write(
  'filter_plugins/all.py',
  `import os
class FilterModule:
    def filters(self):
        return {'same': lambda value: value, 'leave': lambda code: os._exit(code), 'print': lambda text: print(text) or text, 'upper': lambda text: 'own'}
`,
);
write(
  'lookup_plugins/rendered.py',
  `from ansible.plugins.lookup import LookupBase
class LookupModule(LookupBase):
    def run(self, terms, variables=None, **kwargs):
        return [self._templar.template(term) for term in terms] + [self._templar.template(variables.get(name)) for name in kwargs]
`,
);
write(
  'vars_plugins/says.py',
  `class VarsModule:
    def get_vars(self, loader, path, entities):
        return {type(each).__name__ + '_said': each.name + ' in ' + path for each in entities}
`,
);
const kit = 'collections/ansible_collections/own/kit';
write(`${kit}/meta/runtime.yml`, 'plugin_routing: { filter: { formerly: { redirect: own.kit.doubled } } }');
write(
  `${kit}/plugins/filter/numbers.py`,
  `class FilterModule:\n    def filters(self):\n        return {'doubled': lambda number: number * 2}\n`,
);
write(
  `${kit}/plugins/test/numbers.py`,
  `class TestModule:\n    def tests(self):\n        return {'round': lambda number: number % 10 == 0}\n`,
);

const bin = process.env['KPLAY_ORACLE'] ?? '';
const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}` };
const engineOf = (core: AnsibleCore): Templar => {
  const engine = new Templar(testHost(), { python: new PythonPlugins(core) });
  engine.addPlugins(home);
  return engine;
};

describe.runIf(bin)('the user’s ansible-core', () => {
  const core = new AnsibleCore({ env, installed: new InstalledAnsible(env) });
  const engine = engineOf(core);
  const scope = scopeOf(new Map<string, Value>([['name', 'ann'], ['greeting', 'hello {{ name }}']]), engine); // prettier-ignore
  const resolve = (text: string, within: Scope = scope): Value => engine.resolve(text, within, { as: 'variable' });
  afterAll(() => core.close());

  test('vars plugins speak of hosts and groups, before group_vars and host_vars', () => {
    expect(core.variables('/here', 'host_vars', 'web')).toEqual({ before: new Map([['Host_said', 'web in /here']]), after: new Map() });
    expect(core.variables('/here', 'group_vars', 'all').before).toEqual(new Map([['Group_said', 'all in /here']]));
  });

  test('values come back as they went', () => {
    const scalar = fc.oneof(
      fc.constant(null),
      fc.boolean(),
      fc.integer(),
      fc.bigInt({ min: 2n ** 60n, max: 2n ** 90n }),
      fc.string({ unit: 'binary' }),
      fc.double({ noNaN: true }).map(value => new Float(value)),
      fc.uint8Array().map(bytes => new Bytes(Buffer.from(bytes))),
    );
    const { value } = fc.letrec<{ value: Value }>(tie => ({
      value: fc.oneof(
        { depthSize: 'small' },
        scalar,
        fc.array(tie('value')),
        fc.array(tie('value')).map(items => Tuple.fromItems(items)),
        fc
          .uniqueArray(fc.tuple(fc.oneof(fc.string(), fc.integer({ min: 2 })), tie('value')), { selector: ([key]) => key })
          .map(pairs => new Map(pairs)),
      ),
    }));
    // One call for all: where a machine is busy, each waits for its turn.
    const given = fc.sample(value, 500);
    expect(core.run('filter', 'same', { args: [given], named: new Map(), scope, tainted: false })).toStrictEqual(given);
  });
  test('a call takes no second, and what a plugin prints is not its answer', () => {
    expect(resolve("{{ 'x' | print }}{{ range(1000) | map('same') | sum }}")).toBe('x499500');
  });
  test('a filter of the user’s own hides a built-in one', () => {
    expect(resolve("{{ 'a' | upper }} {{ 'a' | ansible.builtin.upper | default('') }}")).toBe('own A');
  });
  test('collections beside the playbook have theirs, under former names too', () => {
    expect(resolve('{{ 2 | own.kit.doubled }} {{ 3 | own.kit.formerly }} {{ 20 is own.kit.round }}')).toBe('4 6 True');
  });
  test('plugins run the templates of playbooks, never those of hosts', () => {
    const said = wrapScope(scope, {
      lookup: name => {
        if (name !== 'said') return scope.lookup(name);
        markTainted(scope);
        return '{{ name }}';
      },
      names: () => [...scope.names(), 'said'],
    });
    expect(resolve("{{ query('rendered', greeting=1) }}")).toEqual(['hello ann']);
    expect(resolve("{{ query('rendered', said, said=1) }}", said)).toEqual(['{{ name }}', '{{ name }}']);
    expect(withTaint(said, () => resolve('{{ said | same }}', said))).toEqual({ value: '{{ name }}', tainted: true });
    expect(withTaint(scope, () => resolve('{{ name | same }}')).tainted).toBe(false);
  });
  test('what is undefined arrives as such', () => {
    expect(resolve("{{ nowhere | same | default('x') }}")).toBe('x');
    expect(failure(() => resolve('{{ nowhere | same }}')).code).toBe('E_UNDEFINED');
  });
  test('what is nowhere is told, with its collection', () => {
    expect(failure(() => engine.inspect('{{ 1 | some.where.filter }}', 'text'))).toMatchObject({
      code: 'E_SYNTAX',
      message: expect.stringContaining('ansible-galaxy collection install some.where') as string,
    });
    expect(failure(() => engine.inspect("{{ lookup('some.where.else', 1) }}", 'text')).message).toContain(
      'lookup plugin (some.where.else) not found',
    );
    expect(() => engine.inspect("{{ lookup('some.where.else', 1) if name else 2 }}", 'text')).not.toThrow();
  });
  test('a plugin that ends the process is an error, no wait without end', () => {
    const other = new AnsibleCore({ env, installed: new InstalledAnsible(env) });
    expect(failure(() => engineOf(other).resolve('{{ 3 | leave }}', scope)).message).toMatch(/exited unexpectedly$/);
    other.close();
  });
});

test('without one, nothing is started and the error says what to install', () => {
  const engine = engineOf(new AnsibleCore({ env, installed: { python: undefined } }));
  expect(engine.resolve('{{ [1] | first }}', scopeOf(new Map(), engine))).toBe('1');
  expect(failure(() => engine.inspect('{{ 1 | same }}', 'text')).message).toContain('pip install ansible');
  expect(failure(() => engine.inspect("{{ lookup('rendered') }}", 'text')).message).toContain('pip install ansible');
});
test('a Python that has none is named', () => {
  const engine = engineOf(new AnsibleCore({ env, installed: { python: '/bin/false' } }));
  const { code, message } = failure(() => engine.inspect('{{ 1 | same }}', 'text'));
  expect([code, message]).toEqual(['E_FILE', expect.stringContaining('/bin/false cannot load ansible-core')]);
});
