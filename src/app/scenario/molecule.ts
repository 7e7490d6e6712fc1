import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isFolder } from '../../model/files/file-at.ts';
import { place as placeText } from '../../model/source.ts';
import { str } from '../../ansible/value/repr.ts';
import type { YamlNode } from '../../ansible/yaml/node.ts';
import { fromHome } from '../settings/value-types.ts';
import type { Env } from '../system.ts';
import * as read from './fields.ts';
import {
  defaultScenario,
  type Scenario,
  type ScenarioHost,
  type ScenarioLocation,
  type ScenarioStep,
  VARS_DIRECTORIES,
} from './scenario.ts';

// The format of molecule.yml: https://docs.ansible.com/projects/molecule/configuration/

/** Reads a molecule.yml. Its driver is ignored: the hosts are always lab hosts. Fails with E_YAML or E_SYNTAX. */
export const readMolecule = (file: string, place: ScenarioLocation, outerEnv: Env): Scenario => {
  const ownEnv = {
    MOLECULE_FILE: file,
    MOLECULE_PROJECT_DIRECTORY: place.project,
    MOLECULE_SCENARIO_DIRECTORY: place.directory,
    MOLECULE_SCENARIO_NAME: place.name,
  };
  const root = read.readYaml(file, text => interpolated(text, { ...outerEnv, ...ownEnv }));
  const provisioner = root.get('provisioner');
  const inventory = provisioner?.get('inventory');
  const realHosts = [inventory?.get('hosts'), inventory?.get('links')?.get('hosts')].find(read.isGiven);
  if (realHosts)
    throw read.syntaxError(realHosts, 'a scenario cannot use hosts other than its platforms', 'list the hosts under platforms');
  const env = Object.fromEntries([...read.varsOf(provisioner?.get('env'), 'env')].map(([name, value]) => [str(name), str(value ?? '')]));
  const links = VARS_DIRECTORIES.map(name => [name, inventory?.get('links')?.get(name)] as const);
  const rolesPath = env['ANSIBLE_ROLES_PATH']?.split(':') ?? [];
  return {
    ...defaultScenario(place),
    hosts: hostsOf(root, inventory?.get('host_vars')),
    groupVars: read.groupVarsOf(inventory?.get('group_vars')),
    children: childrenOf(root),
    varsDirectories: new Map(links.flatMap(([name, node]) => (read.isGiven(node) ? [[name, read.pathOf(node, 'directory')]] : []))),
    steps: stepsOf(root, place.directory),
    rolesPath: rolesPath.filter(Boolean).map(path => resolve(place.directory, fromHome(path))),
    env: { ...ownEnv, ...env },
    warnings: unsupportedSettings(root),
  };
};

/** `$NAME`, `${NAME}`, `${NAME-default}` and `${NAME:-default}` of the environment; `$$` is a dollar sign. */
const interpolated = (text: string, env: Env): string =>
  text.replaceAll(
    /\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)(?:(:?-)([^}\n]*))?\})/gi,
    (_, bare?: string, braced?: string, how?: string, otherwise = '') => {
      const name = bare ?? braced;
      if (name === undefined) return '$';
      const value = env[name];
      return value === undefined || (value === '' && how === ':-') ? interpolated(otherwise, env) : value;
    },
  );

const hostsOf = (root: YamlNode, hostVars: YamlNode | undefined): readonly ScenarioHost[] => {
  const platforms = read.itemsOf(root.get('platforms'), 'platforms');
  if (platforms.length === 0)
    throw read.syntaxError(root.get('platforms') ?? root, 'this scenario has no platforms', 'for example, platforms: [{name: instance}]');
  read.requireHostCount(root.get('platforms')!, platforms.length);
  read.entriesOf(hostVars, 'host_vars');
  const names = new Set<string>();
  return platforms.map(platform => {
    const written = platform.get('name');
    if (!written) throw read.syntaxError(platform, 'this platform has no name');
    const name = read.hostNameOf(written);
    if (names.has(name)) throw read.syntaxError(written, `duplicate platform name ${name}`);
    names.add(name);
    const groups = [...groupsOf(platform, 'groups'), ...groupsOf(platform, 'children')];
    return { name, system: 'usual', groups, vars: read.hostVarsOf(hostVars?.get(name)) };
  });
};

const groupsOf = (platform: YamlNode, key: 'groups' | 'children'): readonly string[] =>
  read.itemsOf(platform.get(key), key).map(read.groupOf);

/** A platform's `children` are in each of its `groups`. */
const childrenOf = (root: YamlNode): Scenario['children'] => {
  const children = new Map<string, readonly string[]>();
  for (const platform of root.get('platforms')?.items() ?? [])
    for (const group of groupsOf(platform, 'groups'))
      children.set(group, [...(children.get(group) ?? []), ...groupsOf(platform, 'children')]);
  return children;
};

const SEQUENCE = ['prepare', 'converge', 'idempotence', 'side_effect', 'verify', 'cleanup'] as const;
/** Steps to skip: the lab creates and removes hosts, and playbooks always get a syntax check first. */
const SKIPPED_STEPS = ['create', 'destroy', 'syntax', 'dependency', 'lint'] as const;
const ACTIONS = [...SEQUENCE, 'check', ...SKIPPED_STEPS];
const NOT_IN_TESTS = ['notest', 'molecule-notest'];

const stepsOf = (root: YamlNode, directory: string): readonly ScenarioStep[] => {
  const playbooks = root.get('provisioner')?.get('playbooks');
  const playbookOf = (action: string): string | undefined => read.playbookOf(playbooks?.get(action), directory, action);
  const converge = playbookOf('converge') ?? read.yamlIn(directory, 'playbook');
  if (converge === undefined) throw read.syntaxError(root, 'this scenario has no converge.yml');
  const sequence = root.get('scenario')?.get('test_sequence');
  const actions = read.isGiven(sequence) ? read.itemsOf(sequence, 'test_sequence').map(one => read.oneOf(one, 'step', ACTIONS)) : SEQUENCE;
  if (!actions.includes('converge')) throw read.syntaxError(sequence!, 'test_sequence has no converge');
  if (actions.includes('verify')) refuseOtherVerifier(root, directory);
  return actions.flatMap((action, index): readonly ScenarioStep[] => {
    const step = { name: action, playbook: converge, skipTags: NOT_IN_TESTS };
    if (action === 'converge') return [step];
    if (action === 'check') return [{ ...step, check: true }];
    if (action === 'idempotence') return [{ ...step, isRepeat: true, skipTags: [...NOT_IN_TESTS, 'molecule-idempotence-notest'] }];
    // A cleanup before converge is meant for hosts left by an earlier test.
    const isIdle = SKIPPED_STEPS.some(one => one === action) || (action === 'cleanup' && index < actions.indexOf('converge'));
    const playbook = isIdle ? undefined : playbookOf(action);
    return playbook === undefined ? [] : [{ ...step, playbook, isCleanup: action === 'cleanup' }];
  });
};

/** A scenario must not pass with its checks skipped. */
const refuseOtherVerifier = (root: YamlNode, directory: string): void => {
  const name = root.get('verifier')?.get('name');
  if (!read.isGiven(name) || name.value === 'ansible') return;
  const tests = resolve(directory, str(root.get('verifier')?.get('directory')?.value ?? 'tests'));
  if (name.value === 'testinfra' && !(isFolder(tests) && readdirSync(tests).length > 0)) return;
  throw read.syntaxError(
    name,
    `the verifier ${str(name.value)} is not supported`,
    `write the checks as ${join(directory, 'verify.yml')}, or remove verify from test_sequence`,
  );
};

/** Warnings for settings that would change how Ansible runs, and that kplay ignores. */
const unsupportedSettings = (root: YamlNode): readonly string[] => {
  const provisioner = root.get('provisioner');
  const keysOf = (node: YamlNode | undefined, pattern: RegExp): readonly YamlNode[] =>
    (node?.entries() ?? []).map(({ key }) => key).filter(key => pattern.test(str(key.value)));
  return [
    ...keysOf(root, /^ansible$/),
    ...keysOf(provisioner, /^(options|config_options|ansible_args|connection_options)$/),
    ...keysOf(provisioner?.get('env'), /^ANSIBLE_(?!ROLES_PATH$)/),
    ...keysOf(provisioner?.get('inventory')?.get('host_vars'), /^localhost$/),
  ].map(key => `${placeText(key.at)}: ${str(key.value)} has no effect in kplay test`);
};
