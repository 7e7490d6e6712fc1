import { chmodSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Inventory } from '../../src/inventory/inventory.ts';
import { loadInventory, type LoadOptions } from '../../src/inventory/load.ts';
import { fromJson } from '../../src/ansible/value/json.ts';
import type { Value } from '../../src/ansible/value/value.ts';
import { laidOut } from './_oracle.ts';

const load = (files: Readonly<Record<string, string>>, options: LoadOptions = {}): Inventory =>
  loadInventory(laidOut({ files, sources: Object.keys(files) }).sources, options);
const prints = (list: string): string => `#!/bin/sh\ncat <<'EOF'\n${list}\nEOF\n`;

describe('inventory scripts', () => {
  test('are run in the current folder, and asked for each host without _meta.hostvars', () => {
    const inventory = load({
      s: '#!/bin/sh\n[ "$1" = --list ] && echo "{\\"g\\": [\\"a\\"]}" || echo "{\\"asked\\": \\"$*\\", \\"pwd\\": \\"$PWD\\"}"\n',
    });
    expect(Object.fromEntries(inventory.hosts.get('a')?.vars ?? [])).toMatchObject({ asked: '--host a', pwd: process.cwd() });
  });
  test.each([
    ['it fails', '#!/bin/sh\necho whatever; echo why >&2; exit 3\n', /s: --list exited with status 3/, 'why'],
    ['it prints no JSON', '#!/bin/sh\necho "{"; echo why >&2\n', /s: --list did not print valid JSON: Expecting/, 'why'],
    ['it prints a list', prints('[]'), /the output of --list must be a mapping/, undefined],
    ['hosts are no list', prints('{"g": {"hosts": "a"}}'), /the hosts of the group "g" must be a list/, undefined],
    ['a host is a number', prints('{"g": [1]}'), /the name of a host must be a string/, undefined],
    ['variables are a list', prints('{"g": {"vars": []}}'), /the variables of the group "g" must be a mapping/, undefined],
    ['children are a text', prints('{"g": {"children": "h"}}'), /the children of the group "g" must be a list/, undefined],
    ["a host's variables are null", prints('{"g": ["a"], "_meta": {"hostvars": {"a": null}}}'), /variables of the host "a"/, undefined],
    [
      '--host says nothing',
      '#!/bin/sh\n[ "$1" = --list ] && echo "{\\"g\\": [\\"a\\"]}"\nexit 0\n',
      /--host a did not print valid JSON/,
      undefined,
    ],
    [
      'its interpreter is missing',
      '#!/nonexistent/python\nimport json\n',
      /--list cannot be run: its interpreter \/nonexistent\/python does not exist/,
      undefined,
    ],
    ['it comes from Windows', '#!/bin/sh\r\necho {}\r\n', /--list cannot be run: .* Unix line endings/, undefined],
  ])('%s', (_, script, message, detail) => {
    expect(() => load({ s: script })).toThrow(
      expect.objectContaining({ code: 'E_INVENTORY', message: expect.stringMatching(message), detail }),
    );
  });
  test('what is executable and no program is read', () => {
    const { sources } = laidOut({ files: { hosts: 'a\n' }, sources: ['hosts'] });
    chmodSync(sources[0] ?? '', 0o755);
    expect([...loadInventory(sources).hosts.keys()]).toEqual(['a']);
  });
});

describe('folders of sources', () => {
  const inventory = (options: LoadOptions): readonly string[] => {
    const files = { 'inv/a.ini': 'ini\n', 'inv/b.txt': 'txt\n', 'inv/c': 'c\n', 'inv/old-d': 'd\n', 'inv/.e': 'e\n' };
    return [...loadInventory(laidOut({ files, sources: ['inv'] }).sources, options).hosts.keys()];
  };
  test('names and ends of names are passed over as told', () => {
    expect(inventory({})).toEqual(['c', 'd']);
    expect(inventory({ ignoreExtensions: ['.txt'] })).toEqual(['ini', 'c', 'd']);
    expect(inventory({ ignoreExtensions: [], ignorePatterns: ['^(?P<o>old)-', 'ini$'] })).toEqual(['txt', 'c']);
  });
});

describe('inventory plugins', () => {
  const made = (options: string): Inventory =>
    load(
      { 'made.yml': `plugin: constructed\n${options}`, hosts: 'a\n' },
      { constructed: { evaluate: () => 'x', withFiles: () => () => ({ groups: [], host: [] }), extraVars: new Map() } },
    );
  test('constructed takes its own options only, and says where another is', () => {
    expect(() => made('groups: {}\nvars_plugins: true\n')).toThrow(
      expect.objectContaining({
        code: 'E_INVENTORY',
        message: expect.stringContaining('"vars_plugins"'),
        at: expect.objectContaining({ line: 3 }),
      }),
    );
    expect(() => made('compose: [a]\n')).toThrow(/compose: expected a mapping/);
  });
  test('others are asked for what they make of their file', () => {
    const runPlugin = (plugin: string, path: string): Value =>
      fromJson(
        `{"hosts": {"a": {"from": "${plugin}"}, "b": {"inventory_file": "never"}}, "groups": {"all": {"children": ["g"]}, "g": {"hosts": ["a"], "vars": {"file": "${basename(path)}"}}}}`,
      );
    const made = load({ 'aws.yml': 'plugin: x.y.cloud\n' }, { runPlugin, enabled: ['x.y.cloud'] });
    expect([...made.hosts.keys()]).toEqual(['a', 'b']);
    expect([made.host('a')?.vars.get('from'), made.groups.get('g')?.vars.get('file')]).toEqual(['x.y.cloud', 'aws.yml']);
    expect(made.groups.get('ungrouped')?.hosts.has(made.host('b')!)).toBe(true);
    expect(String(made.host('b')?.vars.get('inventory_file'))).toContain('aws.yml');
    expect(() => load({ 'aws.yml': 'plugin: x.y.cloud\n' }, { runPlugin, enabled: ['yaml'] })).toThrow(/Plugin configuration YAML file/);
  });
  test('a plugin cannot remove the hosts of earlier sources', () => {
    const runPlugin = (): Value => fromJson('{"hosts": {}, "groups": {}}');
    expect(() => load({ hosts: 'a\n', 'x.yml': 'plugin: x.y.cloud\n' }, { runPlugin })).toThrow(
      /removed the host a, which is not supported/,
    );
  });
  test('yaml_extensions decides which files are YAML inventories', () => {
    const files = { 'hosts.inv': '{web: {hosts: {a: }}}\n' };
    expect([...load(files, { yamlExtensions: ['.inv'], enabled: ['yaml'] }).hosts.keys()]).toEqual(['a']);
    expect(() => load(files, { enabled: ['yaml'] })).toThrow(/Completely failed to parse/);
  });
  test('others are refused by name', () => {
    expect(() => load({ 'aws.yml': 'plugin: amazon.aws.aws_ec2\n' })).toThrow(/unknown plugin 'amazon\.aws\.aws_ec2'/);
  });
  test('files that cannot be made a source are told with their folder', () => {
    const { folder, sources } = laidOut({ files: { 'inv/x.yml': 'plugin: nmap\n' }, sources: ['inv'] });
    expect(() => loadInventory(sources)).toThrow(
      expect.objectContaining({ at: expect.objectContaining({ file: join(folder, 'inv/x.yml') }) }),
    );
  });
});
