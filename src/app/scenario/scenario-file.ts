import { join } from 'node:path';
import { isFolder } from '../../model/files/file-at.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Dict } from '../../ansible/value/value.ts';
import type { YamlEntry, YamlNode } from '../../ansible/yaml/node.ts';
import * as read from './fields.ts';
import { isRole } from './role.ts';
import { defaultHost, defaultScenario, type Scenario, type ScenarioHost, type ScenarioLocation, type ScenarioStep } from './scenario.ts';
import { SYSTEMS, twoRuns, VARS_DIRECTORIES } from './scenario.ts';

const KEYS = ['version', 'hosts', 'vars', 'group_vars', 'extra_vars', 'prepare', 'playbook', 'verify'];

/** Reads a scenario.yaml (docs/guides/test-playbooks.md). Fails with E_YAML or E_SYNTAX at the place in it. */
export const readScenarioFile = (file: string, place: ScenarioLocation): Scenario => {
  const root = read.readYaml(file);
  const version = root.get('version');
  if (version && version.value !== 1) throw read.syntaxError(version, `unsupported scenario version ${str(version.value)}: expected 1`);
  read.refuseUnknownKeys(root, 'a scenario', KEYS);
  const hosts = hostsOf(root.get('hosts'));
  const directories = VARS_DIRECTORIES.map(name => [name, join(place.directory, name)] as const);
  return {
    ...defaultScenario(place),
    hosts,
    groupVars: groupVarsOf(root, hosts),
    varsDirectories: new Map(directories.filter(([, directory]) => isFolder(directory))),
    extraVars: read.varsOf(root.get('extra_vars'), 'extra_vars'),
    steps: stepsOf(root, place),
  };
};

const hostsOf = (node: YamlNode | undefined): readonly ScenarioHost[] => {
  if (!read.isGiven(node)) return [defaultHost('h1')];
  if (typeof node.value === 'number') {
    read.requireHostCount(node, node.value);
    return Array.from({ length: node.value }, (_, i) => defaultHost(`h${i + 1}`));
  }
  if (node.kind !== 'mapping')
    throw read.syntaxError(node, 'hosts must be a number or a mapping', 'for example, hosts: {web1: {groups: [web]}}');
  read.requireHostCount(node, node.entries().length);
  return node.entries().map(hostOf);
};

const hostOf = ({ key, value }: YamlEntry): ScenarioHost => {
  read.refuseUnknownKeys(value, 'a host', ['groups', 'system', 'vars']);
  const system = value.get('system');
  return {
    name: read.hostNameOf(key),
    system: read.isGiven(system) ? read.oneOf(system, 'system', SYSTEMS) : 'usual',
    groups: read.itemsOf(value.get('groups'), 'groups').map(read.groupOf),
    vars: read.hostVarsOf(value.get('vars')),
  };
};

const groupVarsOf = (root: YamlNode, hosts: readonly ScenarioHost[]): ReadonlyMap<string, Dict> => {
  const byGroup = read.groupVarsOf(root.get('group_vars'));
  const groups = [...new Set(['all', ...hosts.flatMap(host => host.groups)])];
  for (const { key } of root.get('group_vars')?.entries() ?? []) read.oneOf(key, 'group', groups);
  return new Map([...byGroup, ['all', new Map([...read.varsOf(root.get('vars'), 'vars'), ...(byGroup.get('all') ?? [])])]]);
};

const stepsOf = (root: YamlNode, { directory, project }: ScenarioLocation): readonly ScenarioStep[] => {
  const optional = (name: string): readonly ScenarioStep[] => {
    const playbook = read.playbookOf(root.get(name), directory, name);
    return playbook === undefined ? [] : [{ name, playbook, skipTags: [] }];
  };
  const playbook = read.playbookOf(root.get('playbook'), directory, 'converge');
  if (playbook === undefined && !isRole(project))
    throw read.syntaxError(
      root,
      'this scenario has no playbook',
      'set playbook, such as playbook: ../../site.yml, or add a converge.yml next to this file',
    );
  return [...optional('prepare'), ...twoRuns(playbook), ...optional('verify')];
};
