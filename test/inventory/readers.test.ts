import { expect, test } from 'vitest';
import type { Inventory } from '../../src/inventory/inventory.ts';
import { type LoadOptions, loadInventory } from '../../src/inventory/load.ts';
import { tomlText } from '../../src/inventory/toml-text.ts';
import { fromJson } from '../../src/ansible/value/json.ts';
import type { Dict } from '../../src/ansible/value/value.ts';
import { laidOut } from './_oracle.ts';

const load = (files: Readonly<Record<string, string>>, options: LoadOptions = {}): Inventory =>
  loadInventory(laidOut({ files, sources: Object.keys(files) }).sources, options);
const warningsOf = ({ remarks }: Inventory): readonly string[] =>
  remarks.filter(({ verbosity }) => verbosity === 0).map(({ message }) => message);

test('lists of hosts have ranges where advanced_host_list reads them', () => {
  const options: LoadOptions = { enabled: ['advanced_host_list'], anyUnparsedFails: false };
  expect([...loadInventory(['a[1:3:2],b'], options).hosts.keys()]).toEqual(['a1', 'a3', 'b']);
  expect([...loadInventory(['a[1:],'], options).hosts.keys()]).toEqual(['a[1:]']);
  expect(warningsOf(loadInventory(['a[1:j],'], options))[0]).toMatch(
    /Failed to parse a\[1:j\], with advanced_host_list plugin: Invalid data/,
  );
});

test('a source that nobody can read is told with what each reader said, and the others count', () => {
  const inventory = load({ 'bad.yml': 'a: [\n', good: 'h\n' }, { anyUnparsedFails: false });
  expect([...inventory.hosts.keys()]).toEqual(['h']);
  expect(warningsOf(inventory).map(message => message.replace(/ \/\S*\/bad/, ' bad'))).toEqual([
    expect.stringMatching(/Failed to parse bad.yml with auto plugin/),
    expect.stringMatching(/Failed to parse bad.yml with yaml plugin/),
    expect.stringMatching(/Failed to parse bad.yml with ini plugin/),
    'Unable to parse bad.yml as an inventory source',
  ]);
  expect(() => loadInventory(['/none'], { anyUnparsedFails: false, allUnparsedFail: true })).toThrow('No inventory was parsed');
});

test.each([
  ['never', 'x-1', 1],
  ['ignore', 'x-1', 0],
  ['always', 'x_1', 1],
  ['silently', 'x_1', 0],
] as const)('group names that are no variable names: %s', (groupNames, name, warnings) => {
  const inventory = load({ hosts: '[x-1]\nh\n[x-1:vars]\nv=1\n' }, { groupNames });
  expect(inventory.groups.get(name)?.vars.get('v')).toBe(1);
  expect(warningsOf(inventory)).toHaveLength(warnings);
});

test('dicts of several sources are one where hash_behaviour merges', () => {
  const files = { 'a.yml': 'all: {hosts: {h: {d: {x: 1, y: 1}}}}\n', 'b.yml': 'all: {hosts: {h: {d: {x: 2}}}}\n' };
  const read = (options: LoadOptions): unknown => load(files, options).hosts.get('h')?.vars.get('d');
  expect(read({})).toEqual(new Map([['x', 2]]));
  expect(read({ hashBehaviour: 'merge' })).toEqual(new Map([['x', 2], ['y', 1]])); // prettier-ignore
});

test('TOML as tomli-w lays it out', () => {
  const groups = fromJson('{"g": {"hosts": {"a.b": {"x": [1, "q\\"\\n"], "d": {}}}, "vars": {"yes": true}}}') as Dict;
  expect(tomlText(groups)).toBe('[g.hosts."a.b"]\nx = [\n    1,\n    "q\\"\\n",\n]\n\n[g.hosts."a.b".d]\n\n[g.vars]\nyes = true\n');
  expect(() => tomlText(new Map([[1, 'x']]))).toThrow('The source inventory contains');
});
