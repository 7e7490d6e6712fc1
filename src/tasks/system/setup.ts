import { KplayError } from '../../model/errors.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { COLLECTORS, facts } from '../../hosts/probes/facts.ts';
import { failuresIn, localFacts } from '../../hosts/probes/facts/local.ts';
import { fnmatch } from '../../ansible/value/text/fnmatch.ts';
import { argsOf, bool, int, list, path } from '../arguments/args.ts';
import { defineModule, type Definition } from '../arguments/define.ts';

const args = argsOf(() => ({
  gather_subset: list
    .default(['all'])
    .describe('Facts to gather: collector names, `all` or `min`. A leading `!` excludes a subset; `!all` still gathers `min`.'),
  gather_timeout: int.default(10).describe("Accepted and ignored: the task's timeout applies."),
  filter: list.default([]).describe('Return only facts whose names match these globs.'),
  fact_path: path.default('/etc/ansible/facts.d').describe('Directory of local facts (`*.fact`) on the host.'),
}));

/** What Ansible gathers unless told `!min`. */
const MINIMAL =
  'apparmor caps cmdline date_time distribution dns env fips local lsb pkg_mgr platform python selinux service_mgr ssh_pub_keys user'.split(
    ' ',
  );
/** Collectors whose facts another one needs are run with it. */
const NEEDS: Readonly<Record<string, readonly string[]>> = {
  hardware: ['platform'],
  network: ['distribution', 'platform'],
  pkg_mgr: ['distribution'],
  service_mgr: ['distribution', 'platform'],
};
/** Names Ansible knows whose programs kplay does not run. */
const UNSUPPORTED = ['facter', 'ohai'];

const idsOf: ReadonlyMap<string, readonly string[]> = new Map([['local', []], ...COLLECTORS.map(({ name, ids }) => [name, ids] as const)]);
const valid: ReadonlySet<string> = new Set([...idsOf].flatMap(([name, ids]) => [name, ...ids]).concat(UNSUPPORTED));

/** Names of the collectors that gather_subset asks for: ansible-core's module_utils/facts/collector.py, get_collector_names(). */
const collectorsFor = (subset: readonly string[]): readonly string[] => {
  const wanted = new Set<string>();
  const dropped = new Set<string>();
  const named = new Set<string>();
  const add = (set: Set<string>, names: Iterable<string>): void => {
    for (const name of names) set.add(name);
  };
  for (const entry of ['min', ...subset]) {
    const name = entry.replace(/^!/, '');
    if (entry === 'min') add(wanted, MINIMAL);
    else if (entry === 'all') add(wanted, valid);
    else if (entry === '!min') add(dropped, MINIMAL);
    else if (entry === '!all')
      add(
        dropped,
        [...valid].filter(known => !MINIMAL.includes(known)),
      );
    else if (entry.startsWith('!')) add(dropped, [name, ...(idsOf.get(name) ?? [])]);
    else if (!valid.has(name))
      throw new KplayError(
        'E_ARGS',
        `Bad subset '${name}' given to Ansible. gather_subset options allowed: all, ${[...valid].toSorted().join(', ')}`,
      );
    else named.add(name);
  }
  const kept = new Set([...named, ...[...wanted].filter(name => !dropped.has(name))]);
  const direct = [...idsOf].filter(([name, ids]) => kept.has(name) || ids.some(id => kept.has(id))).map(([name]) => name);
  const needed = new Set(direct.flatMap(name => [...(NEEDS[name] ?? []), name]));
  return [...idsOf.keys()].filter(name => needed.has(name));
};

/** With ansible_ in front: a filter may leave it out. */
const passes = (name: string, filters: readonly string[]): boolean =>
  filters.length === 0 ||
  filters.some(
    filter =>
      filter === '' || fnmatch(filter).test(name) || (!/^(ansible_|facter|ohai)/.test(filter) && fnmatch(`ansible_${filter}`).test(name)),
  );

const settings = {
  summary: 'Gather facts about the host.',
  reach: 'host',
  gathersFacts: true,
  observe: ({ gather_subset, fact_path }) =>
    collectorsFor(gather_subset).map(name =>
      name === 'local' ? { kind: localFacts, subject: fact_path } : { kind: facts, subject: name },
    ),
  analyze: () => [],
  act: () => [],
  result({ gather_subset, filter }, seen) {
    const named = seen.flatMap(found =>
      Object.entries(found).map(([name, value]): [string, Plain] => [`ansible_${name.replaceAll('-', '_')}`, value]),
    );
    const all: readonly (readonly [string, Plain])[] = [...named, ['gather_subset', gather_subset], ['module_setup', true]];
    const warnings = failuresIn(seen.find(found => 'local' in found)?.['local']);
    return {
      changed: false,
      ...(warnings.length > 0 && { warnings }),
      ansible_facts: Object.fromEntries(all.filter(([name]) => passes(name, filter))),
    };
  },
} satisfies Omit<Definition<typeof args, readonly Fields[]>, 'name' | 'args'>;

export const setup = defineModule<readonly Fields[]>()({ ...settings, name: 'setup', args });
export const gatherFacts = defineModule<readonly Fields[]>()({
  ...settings,
  name: 'gather_facts',
  standsFor: 'setup',
  result(params, seen) {
    const found = settings.result(params, seen);
    // By this `gathering: smart` knows that they were gathered.
    return { ...found, ansible_facts: { ...found.ansible_facts, _ansible_facts_gathered: true } };
  },
  args: args.extend({ parallel: bool.optional().describe('Accepted and ignored: there is only one facts module.') }),
});
