import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { shortName, STATEMENTS } from '../../src/ansible/playbook/modules.ts';
import { catalog } from '../../src/tasks/index.ts';
import { oracleBin } from '../ansible/yaml/_oracle.ts';
import { comparedCalls } from './arguments/_calls.ts';
import { uncovered } from './arguments/_coverage.ts';
import { catalogWithAnsible, evidenceOf, sourceOf } from './arguments/_module.ts';
import { type Option, specsOf } from './arguments/_specs.ts';

const own = catalog();
const fqcns = [...own.names(), ...STATEMENTS].map(name => `${own.get(name)?.collections?.[0] ?? 'ansible.builtin'}.${name}`);
const differences = readFileSync(new URL('../../docs/reference/ansible-differences.md', import.meta.url), 'utf8').split('\n');
const isListed = (module: string, field: string): boolean =>
  differences.some(row => row.includes(`\`${module}\``) && row.includes(`\`${field}\``));

describe.runIf(oracleBin)('module', () => {
  const modules = catalogWithAnsible();
  const calls = Map.groupBy(comparedCalls(), ({ module }) => module);
  const specs = [...specsOf('module', fqcns)].map(([fqcn, spec]) => [shortName(fqcn), fqcn, spec] as const);

  test.for(specs)('%s', async ([name, fqcn, { options, returns }]) => {
    // `systemd` is another name of `systemd_service`.
    const names = name.startsWith('systemd') ? ['systemd', 'systemd_service'] : [name];
    const compared = names.flatMap(one => calls.get(one) ?? []).map(({ args }) => args);
    const missing = await uncovered(options, evidenceOf(fqcn, modules, compared));
    expect.soft(missing.join(' '), 'options that are neither compared with Ansible, handed to it, nor refused by name').toBe('');

    const source = sourceOf(name);
    const absent = returns.filter(field => !new RegExp(`\\b${field}\\b`).test(source) && !isListed(name, field));
    expect.soft(absent.join(' '), 'documented result fields that the module never sets').toBe('');
  });
});

describe('coverage', () => {
  const option = (name: string, more: Partial<Option> = {}): Option => ({
    name,
    aliases: [],
    type: 'str',
    required: false,
    default: null,
    choices: [],
    suboptions: [],
    ...more,
  });

  test('reports options, aliases and suboptions that are accepted without a comparison', async () => {
    const options = [
      option('compared', { aliases: ['same', 'unrelated'] }),
      option('ignored'),
      option('refused'),
      option('partly', { choices: ['accepted', 'refused'] }),
      option('parent', { type: 'list', suboptions: [option('compared'), option('ignored'), option('refused')] }),
    ];
    const missing = await uncovered(options, {
      compared: [{ compared: 1, parent: [{ compared: 1 }] }],
      declines: args => JSON.stringify(args).includes('refused'),
      canonical: name => (name === 'same' ? 'compared' : name),
    });
    expect(missing).toEqual(['unrelated', 'ignored', 'partly', 'parent.ignored']);
  });
});
