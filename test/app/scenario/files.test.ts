import fc from 'fast-check';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findScenarios } from '../../../src/app/scenario/find.ts';
import { restrictToLab, yamlText } from '../../../src/app/scenario/inventory.ts';
import { hostOf, labFromEnv } from '../../../src/lab/lab.ts';
import type { Address } from '../../../src/model/session.ts';
import { fromPlain } from '../../../src/ansible/value/value.ts';
import type { Plain } from '../../../src/model/module.ts';
import { parseYaml } from '../../../src/ansible/yaml/parse.ts';
import { kplayHere } from '../../cli/_in-process.ts';
import { folder } from '../../cli/_kplay.ts';

const OWN = 'scenarios/a/scenario.yaml';
const MOLECULE = 'molecule/a/molecule.yml';
const ONE = 'platforms: [{name: i}]\n';

test.for([
  [OWN, 'version: 2\nfuture: 1', 1, 'version 2: expected 1'],
  [OWN, '- h1', 1, 'must be a mapping'],
  [OWN, 'hosts: 1\nplaybok: x', 2, 'did you mean "playbook"'],
  [OWN, 'hosts: 0', 1, '1 to 52 hosts'],
  [OWN, 'hosts: [a, b]', 1, 'a number or a mapping'],
  [OWN, 'hosts:\n  a:\n  a:', 3, 'duplicate key'],
  [OWN, 'hosts:\n  ../a:', 2, 'invalid host name'],
  [OWN, 'hosts:\n  localhost:', 2, 'invalid host name'],
  [OWN, 'hosts:\n  a:\n    system: dokcer', 3, 'did you mean "docker"'],
  [OWN, 'hosts:\n  a:\n    groups: web', 3, 'must be a list'],
  [OWN, 'hosts:\n  a:\n    vars: {ansible_host: db}', 3, 'cannot be set in a scenario'],
  [OWN, 'hosts: {a: {groups: [web]}}\ngroup_vars:\n  wbe: {}', 3, 'did you mean "web"'],
  [OWN, '\nverify: gone.yml', 2, 'gone.yml does not exist'],
  [MOLECULE, 'driver: {name: default}', 1, 'no platforms'],
  [MOLECULE, 'platforms:\n- name: i\n- name: i', 3, 'duplicate platform name'],
  [MOLECULE, `${ONE}provisioner: {inventory: {links: {hosts: ../../production}}}`, 2, 'hosts other than its platforms'],
  [MOLECULE, `${ONE}verifier: {name: testinfra}`, 2, 'testinfra is not supported'],
  [MOLECULE, `${ONE}scenario: {test_sequence: [converge, verfy]}`, 2, 'did you mean "verify"'],
] as const)('%s with %j is refused at its line', async ([file, text, line, message]) => {
  const dir = folder({ [file]: text, [join(file, '../converge.yml')]: '[]', [join(file, '../tests/test_it.py')]: '' });
  const { code, stderr } = await kplayHere(dir, ['test', '--list'], {});
  expect(code).toBe(4);
  expect(stderr).toContain(`${file}:${line}:`);
  expect(stderr).toContain(message);
});

test('scenarios are found by name, by path, and from inside; a role needs none', async () => {
  const role = { 'tasks/main.yml': '[]' };
  const dir = folder({ ...role, [OWN]: '', 'molecule/b/molecule.yml': ONE, 'molecule/b/converge.yml': '', 'roles/r/tasks/main.yml': '' });
  const listed = async (cwd: string, ...names: string[]): Promise<string> => {
    const { stdout, stderr } = await kplayHere(join(dir, cwd), ['test', '--list', ...names], {});
    return stdout + stderr;
  };
  expect(await listed('.')).toBe('a\nb\n');
  expect(await listed('.', 'b', OWN, 'roles/r', 'molecule/b/')).toBe('b\na\nr\n');
  expect(await listed('scenarios/a')).toBe('a\n');
  expect(await listed('.', 'c')).toContain('expected one of: a, b');
  expect(await listed('roles')).toContain('no scenario was found in');
});

test("molecule's file is read with its variables, groups and sequence", () => {
  const text = `platforms: [{name: "\${A:-x}-\${B-y}\${C:-z}$A", groups: [web], children: [blue]}]
provisioner: {playbooks: {converge: ../site.yml}, options: {a: b}, env: {PRICE: $$5}}
scenario: {test_sequence: [cleanup, create, converge, check, side_effect, idempotence, verify, cleanup]}`;
  const dir = folder({ [MOLECULE]: text, 'molecule/site.yml': '', 'molecule/a/verify.yml': '', 'molecule/a/cleanup.yml': '' });
  expect(findScenarios([], dir, { A: 'a', B: '', C: '' })).toMatchObject([
    {
      hosts: [{ name: 'a-za', groups: ['web', 'blue'] }],
      children: new Map([['web', ['blue']]]),
      env: { PRICE: '$5', MOLECULE_PROJECT_DIRECTORY: dir },
      steps: [
        { name: 'converge', playbook: join(dir, 'molecule/site.yml') },
        { name: 'check', check: true },
        { name: 'idempotence', isRepeat: true },
        { name: 'verify' },
        { name: 'cleanup', isCleanup: true },
      ],
      warnings: [expect.stringMatching(/molecule.yml:2:\d+: options has no effect/)],
    },
  ]);
});

test('variables reach the inventory as they were written', () => {
  const keeps = (value: ReturnType<typeof fromPlain>): void => void expect(parseYaml(yamlText(value), 'f').value).toEqual(value);
  keeps(parseYaml('[1.0, .inf, 0644, "0644", "yes", 99999999999999999999, !unsafe "{{ a }}", !!binary /w==, {1: ~}]', 'f').value);
  const plain = fc.oneof(fc.string({ unit: 'binary' }), fc.integer(), fc.boolean());
  fc.assert(fc.property(fc.dictionary(fc.string(), fc.array(plain)), vars => keeps(fromPlain([vars as Plain, 0.5]))));
  expect(yamlText(parseYaml('!vault "$ANSIBLE_VAULT;1.1"', 'f').value)).toBe('!vault "$ANSIBLE_VAULT;1.1"');
});

describe('the fence', () => {
  const lab = labFromEnv({ KPLAY_LAB_DIR: '/nowhere', KPLAY_LAB_NETWORK: '10.89.24.0/26' });
  const fence = restrictToLab([{ ...hostOf(lab, 1), name: 'web', docker: false, bare: false }], lab);
  const web: Address = { name: 'web', connection: 'ssh', host: '10.89.24.11', timeoutMs: 1 };

  test("leads to the lab's hosts by no other way, and to localhost", () => {
    expect(JSON.stringify(fence({ ...web, sshArgs: { before: ['-J', 'bastion'], after: ['-oHostName=bastion'] } }))).not.toContain(
      'bastion',
    );
    expect(fence({ ...web, name: 'localhost', connection: 'local' })).toMatchObject({ connection: 'local' });
  });
  test.for<Partial<Address>>([
    { host: 'web.example.com' },
    { host: lab.gateway },
    { port: 2222 },
    { connection: 'local' },
    { connection: 'local', name: 'added' },
    { connection: 'plugin', plugin: 'docker' },
    { name: 'localhost', host: '127.0.0.1' },
  ])('refuses %j', other => {
    expect(() => fence({ ...web, ...other })).toThrow(expect.objectContaining({ code: 'E_ROUTE' }));
  });
});
