import * as fc from 'fast-check';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readRequirements } from '../../../src/ansible/galaxy/requirements.ts';
import { askOracle, oracleBin } from '../yaml/_oracle.ts';
import { folderWith } from './_sources.ts';

const ASK = `
import json, sys
from ansible.playbook.role.requirement import RoleRequirement
def parsed(role):
    role = RoleRequirement.role_yaml_parse(role)
    name = role.get('name')
    return [name, role.get('src') or name, role.get('scm') or None, str(role.get('version') or '')]
print(json.dumps([parsed(role) for role in json.load(sys.stdin)]))
`;
const source = fc.constantFrom(
  'acme.web',
  'https://github.com/acme/ansible-role-web',
  'https://github.com/acme/web.git',
  'https://github.com/acme/web/archive/v1.tar.gz',
  'git+https://git.example.com/acme/web.git',
  'git+ssh://git@git.example.com:2222/acme/web.git',
  'git+git@git.example.com:acme/web.git',
  'hg+http://hg.example.com/web',
  'git@git.example.com:acme/web.git',
  'https://example.com/files/web-1.2.tar.gz',
);
const version = fc.constantFrom('1.2.0', 'v2', 'main', 1.5);
const mapping = fc.record({ src: source, name: fc.constant('mine'), version, scm: fc.constant('git') }, { requiredKeys: ['src'] });
const named = fc.record({ name: fc.constant('acme.web'), version }, { requiredKeys: ['name'] });
// A text with an address on GitHub is an archive to Ansible, which it never is.
const text = fc
  .tuple(source, fc.array(fc.constantFrom('1.2.0', 'name'), { maxLength: 2 }))
  .map(([src, more]) => [src, ...more].join(','))
  .filter(one => !one.startsWith('https://github.com'));

test.runIf(oracleBin)('roles are read as ansible-galaxy reads them', () => {
  const roles = fc.sample(fc.oneof(mapping, named, text), 300);
  const dir = folderWith({ 'requirements.yml': JSON.stringify({ roles }) });
  const read = readRequirements(join(dir, 'requirements.yml'), dir).roles;
  expect(read.map(({ name, src, scm = null, version: wanted = '' }) => [name, src, scm, wanted])).toEqual(askOracle(ASK, roles));
});

describe('collections', () => {
  const read = (collections: unknown): unknown => {
    const dir = folderWith({
      'requirements.yml': JSON.stringify({ collections }),
      'here/galaxy.yml': '{}',
      'many/x/galaxy.yml': '{}',
      'a.tar.gz': '',
    });
    return readRequirements(join(dir, 'requirements.yml'), dir).collections.map(({ at: _at, ...rest }) => rest);
  };
  test.each([
    ['acme.tools', { name: 'acme.tools', type: 'galaxy' }],
    ['acme.tools:1.0.0', { name: 'acme.tools', type: 'galaxy', version: '1.0.0' }],
    [
      { name: 'acme.tools', version: '*', source: 'https://galaxy.example.com' },
      { name: 'acme.tools', type: 'galaxy', source: 'https://galaxy.example.com' },
    ],
    [
      { name: 'git@git.example.com:acme/tools.git', version: 'main' },
      { type: 'git', source: 'git@git.example.com:acme/tools.git', version: 'main' },
    ],
    [
      { name: 'acme.tools', source: 'https://git.example.com/x.git', type: 'git' },
      { name: 'acme.tools', type: 'git', source: 'https://git.example.com/x.git' },
    ],
    ['https://example.com/acme-tools-1.0.0.tar.gz', { type: 'url', source: 'https://example.com/acme-tools-1.0.0.tar.gz' }],
    ['./a.tar.gz', { type: 'file', source: './a.tar.gz' }],
    ['here', { type: 'dir', source: 'here' }],
    ['./many', { type: 'subdirs', source: './many' }],
  ])('%j', (written, expected) => expect(read([written])).toEqual([expected]));
  test.each([
    [{ version: '1' }],
    [{ name: 'tools' }],
    [{ name: 'a.b', type: 'svn' }],
    [{ name: 'a.b', signatures: ['x'] }],
    ['./nothing'],
    [{ name: 'a.b', versoin: '1' }],
    [{ name: ['a.b'] }],
  ])('%j is refused at its place', written =>
    expect(() => read([written])).toThrow(expect.objectContaining({ code: 'E_GALAXY', at: expect.objectContaining({ line: 1 }) })),
  );
});

test('a file may include others, but not itself', () => {
  const dir = folderWith({
    'requirements.yml': '- include: more/roles.yml\n- acme.b\n',
    'more/roles.yml': '- acme.a\n',
    'loop.yml': '- include: loop.yml\n',
  });
  expect(readRequirements(join(dir, 'requirements.yml'), dir).roles.map(({ name }) => name)).toEqual(['acme.a', 'acme.b']);
  expect(() => readRequirements(join(dir, 'loop.yml'), dir)).toThrow('includes itself');
});
test('what is no list of requirements is refused', () => {
  for (const text of ['x', '', 'role: []', 'roles: acme.a', 'collections: {a: b}']) {
    const dir = folderWith({ 'requirements.yml': text });
    expect(() => readRequirements(join(dir, 'requirements.yml'), dir), text).toThrow(expect.objectContaining({ code: 'E_GALAXY' }));
  }
});
