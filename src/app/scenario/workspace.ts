import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { ConnectionDefaults } from '../../engine/options.ts';
import type { HostSpec } from '../../lab/index.ts';
import { hostOf, type Lab } from '../../lab/lab.ts';
import type { RunSettings, Settings } from '../settings/settings.ts';
import { restrictToLab, inventoryText, yamlText } from './inventory.ts';
import { isRole, roleNames } from './role.ts';
import type { Scenario, ScenarioStep } from './scenario.ts';

/** The files of a scenario in its lab's directory. */
export interface Workspace {
  readonly hosts: readonly HostSpec[];
  readonly inventory: string;
  settingsOf(step: ScenarioStep): RunSettings & Pick<ConnectionDefaults, 'fence'>;
}

/** Writes the inventory and variables for a scenario's runs. Nothing is written into the project. */
export const prepareWorkspace = async (scenario: Scenario, lab: Lab, settings: Settings): Promise<Workspace> => {
  const { project } = scenario;
  const hosts = scenario.hosts.map(({ name, system }, i) => ({
    ...hostOf(lab, i + 1),
    name,
    docker: system === 'docker',
    bare: system === 'bare',
  }));
  const [directory, roles] = [join(lab.dir, 'scenario'), join(lab.dir, 'roles')];
  const [inventory, extraVars, rolePlaybook] = [
    join(directory, 'hosts.yaml'),
    join(directory, 'extra-vars.yaml'),
    join(lab.dir, 'role.yaml'),
  ];
  for (const made of [directory, roles]) await mkdir(made, { mode: 0o700 });
  await writeFile(inventory, inventoryText(scenario, hosts, lab));
  await writeFile(extraVars, yamlText(scenario.extraVars));
  for (const [name, target] of scenario.varsDirectories) await symlink(target, join(directory, name));
  if (isRole(project)) {
    for (const name of roleNames(project)) await symlink(project, join(roles, name));
    await writeFile(rolePlaybook, JSON.stringify([{ name: basename(project), hosts: 'all', roles: [project] }]));
  }
  const siblings = basename(dirname(project)) === 'roles' ? [dirname(project)] : [];
  const shared = {
    ...settings,
    inventory: [inventory],
    extraVars: [`@${extraVars}`, ...settings.extraVars],
    // The role under test takes precedence over an installed copy.
    rolesPath: [...siblings, roles, join(project, 'roles'), ...scenario.rolesPath, ...settings.rolesPath],
    fence: restrictToLab(hosts, lab),
    isListing: false,
  };
  return {
    hosts,
    inventory,
    settingsOf: ({ playbook = rolePlaybook, check = false, skipTags }) => ({
      ...shared,
      playbooks: [playbook],
      playbookNames: [playbook],
      check,
      skipTags,
    }),
  };
};
