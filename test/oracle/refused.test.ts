import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { COMMANDS } from '../../src/cli/command-tree/index.ts';
import { addOptions } from '../../src/cli/command-line.ts';
import { Addresses, becomeOf, type Keyword } from '../../src/engine/remote/address.ts';
import { KEYWORDS } from '../../src/ansible/playbook/keywords.ts';
import { isStatement } from '../../src/ansible/playbook/modules.ts';
import { catalog } from '../../src/tasks/index.ts';
import { filterNames } from '../../src/ansible/template/filters/index.ts';
import { lookupNames } from '../../src/ansible/template/lookups/index.ts';
import { testNames } from '../../src/ansible/template/tests.ts';
import { TaintTracker } from '../../src/ansible/value/scope.ts';
import { askOracle, oracleBin } from '../ansible/yaml/_oracle.ts';

/** The rows of docs/reference/ansible-differences.md's list: a kind and the names that kplay has not. */
const lines = readFileSync(new URL('../../docs/reference/ansible-differences.md', import.meta.url), 'utf8')
  .split('## Refused\n')[1]!
  .split('\n')
  .filter(line => line.startsWith('| '))
  .slice(2);
const refused = (kind: string): readonly string[] =>
  lines
    .map(line => line.split(' | '))
    .filter(([one]) => one === `| ${kind}`)
    .flatMap(([, names = '']) => [...names.matchAll(/(?<!\()`([\w-]+)`/g)].map(([, name = '']) => name))
    .toSorted();

const optionsOf = (name: 'run' | 'exec' | 'inventory'): readonly string[] => {
  const groups = COMMANDS.find(({ usage }) => usage.startsWith(name))!.options!;
  const has = groups.map(({ options }) => ({
    options: Object.fromEntries(Object.entries(options).filter(([, { refused: why }]) => why === undefined)),
  }));
  const given = addOptions(new Command(), '/', has).options.flatMap(({ short, long }) => [short, long]);
  return [...given.filter(option => option?.startsWith('--') === true), '--help', '--version'] as string[];
};

/** What kplay has, by kind. */
const OURS: Readonly<Record<string, readonly string[]>> = {
  keyword: Object.values(KEYWORDS).flat(),
  strategy: ['linear', 'free', 'host_pinned'],
  connection: ['ssh', 'paramiko_ssh', 'local'],
  become: ['sudo', 'su'],
  shell: ['sh'],
  // Ansible's own settings, which it tells itself.
  lookup: [...lookupNames(), 'config'],
  filter: [...filterNames()],
  test: [...testNames()],
  inventory: ['auto', 'constructed', 'generator', 'host_list', 'ini', 'script', 'yaml', 'advanced_host_list', 'toml'],
  cache: ['jsonfile', 'memory'],
  callback: ['default', 'junit', 'minimal', 'oneline', 'tree'],
  module: [...catalog().names(), 'import_playbook'],
  'option of ansible-playbook': optionsOf('run'),
  'option of ansible': optionsOf('exec'),
  'option of ansible-inventory': [...optionsOf('inventory'), '--verbose'],
};
/** Keywords that are read and have no effect. */
const WITHOUT_EFFECT = ['async_val', 'loop_with'];
/** Told in full elsewhere, and the same for all of Ansible's programs. */
const KNOWN = ['--toml', '--module-path', '--scp-extra-args', '--sftp-extra-args']; // prettier-ignore

const PROGRAM = `
import json, os, sys, ansible
from ansible.cli.adhoc import AdHocCLI
from ansible.cli.inventory import InventoryCLI
from ansible.cli.playbook import PlaybookCLI
from ansible.playbook import block, handler, handler_task_include, loop_control, play, playbook_include, role_include, task, task_include
from ansible.playbook.role import include, metadata
from ansible.plugins.loader import filter_loader, init_plugin_loader, test_loader
init_plugin_loader()
home = os.path.dirname(ansible.__file__)
def files(*parts):
    found = (os.path.splitext(name) for name in os.listdir(os.path.join(home, *parts)))
    return sorted(name for name, kind in found if kind == '.py' and name not in ('__init__', 'base', 'async_wrapper'))
def builtin(loader):
    names = (one.ansible_name for one in loader.all())
    return sorted({name.split('.')[-1] for name in names if name.startswith('ansible.builtin.')})
def options(cli, name):
    one = cli([name, 'x'])
    one.init_parser()
    return sorted({option for action in one.parser._actions for option in action.option_strings if option.startswith('--')})
classes = [play.Play, block.Block, task.Task, handler.Handler, task_include.TaskInclude, handler_task_include.HandlerTaskInclude,
    role_include.IncludeRole, include.RoleInclude, playbook_include.PlaybookInclude, metadata.RoleMetadata, loop_control.LoopControl]
kinds = 'strategy connection become shell lookup inventory cache callback'.split()
print(json.dumps({
    # two of these are arguments of include_role
    'keyword': sorted({name for one in classes for name in one.fattributes} - {'public', 'rolespec_validate'}),
    **{kind: files('plugins', kind) for kind in kinds},
    'filter': builtin(filter_loader), 'test': builtin(test_loader), 'module': files('modules'),
    'option of ansible-playbook': options(PlaybookCLI, 'ansible-playbook'),
    'option of ansible': options(AdHocCLI, 'ansible'),
    'option of ansible-inventory': options(InventoryCLI, 'ansible-inventory'),
}))
`;

test('the list is short', () => {
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter(line => line.split(' | ').length !== 4)).toEqual([]);
});

describe.runIf(oracleBin)('of what ansible-core has', () => {
  const theirs = oracleBin === undefined ? {} : (askOracle(PROGRAM, null) as Readonly<Record<string, readonly string[]>>);
  test.each(Object.keys(OURS))('each %s is honoured or on the list', kind => {
    const ours = new Set(OURS[kind]!.filter(name => !WITHOUT_EFFECT.includes(name) || kind !== 'keyword'));
    const missing = theirs[kind]!.filter(name => !ours.has(name) && !(kind === 'module' && isStatement(name)));
    const listed = kind.startsWith('option') && kind !== 'option of ansible-playbook' ? [...refused(kind), ...KNOWN] : refused(kind);
    expect(missing.filter(name => !listed.includes(name))).toEqual([]);
    expect(refused(kind).filter(name => !missing.includes(name))).toEqual([]);
  });
});

describe('another way to a host or to another user is left to plugins', () => {
  const nothing = { lookup: () => undefined, names: () => [], taint: new TaintTracker() };
  const defaults = { timeoutMs: 1000, become: false };
  const keyword =
    (values: Readonly<Record<string, string>>): Keyword =>
    name =>
      values[name];
  const address = (connection: string): string => new Addresses(defaults).of('h', nothing, keyword({ connection }), undefined).connection;
  const become = (becomeMethod: string): string | undefined =>
    becomeOf(
      nothing,
      keyword({ become: 'yes', becomeMethod, becomeUser: 'nobody' }),
      defaults,
      new Addresses(defaults).of('h', nothing, keyword({}), undefined),
    )?.method;

  test('connections', () => {
    expect(['ssh', 'smart', 'paramiko', 'ansible.builtin.ssh', 'local', 'openssh'].map(address)).toEqual(
      ['ssh', 'ssh', 'ssh', 'ssh', 'local', 'openssh'],
    ); // prettier-ignore
    expect(['winrm', 'community.docker.docker', 'shh'].map(address)).toEqual(['plugin', 'plugin', 'plugin']);
  });
  test('become methods', () => {
    expect(['sudo', 'ansible.builtin.sudo', 'su'].map(become)).toEqual(['sudo', 'sudo', 'su']);
    expect(['runas', 'community.general.doas', 'sduo'].map(become)).toEqual([undefined, undefined, undefined]);
  });
});
