import { join } from 'node:path';
import { variableSchema } from '../../cluster/variables/schema.ts';
import type { RunOptions, RunProject } from '../../engine/options.ts';
import { VarsDirectories } from '../../ansible/vars/files.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import { mergedVars } from '../../ansible/vars/merge.ts';
import type { Vault } from '../../ansible/vault/vault.ts';
import { coercedIn } from './coerce.ts';
import { shippedRunbooks } from './shipped.ts';

const NONE: Vars = new Map();

/** The same run with the runbooks' variables in their types, whether they come from `-e`, the inventory, group_vars or host_vars. */
export const withTypedVariables = (options: RunOptions, vault: Vault): RunOptions => ({
  ...options,
  project: typedProject(options.project, vault),
});

const typedProject = (project: RunProject, vault: Vault): RunProject => {
  const { inventory, extraVars, playbooks } = project;
  const schema = variableSchema();
  const withArguments = variableSchema(shippedRunbooks(playbooks.flatMap(({ plays }) => plays)));
  const coerceInventory = (): void => {
    for (const { vars } of [...inventory.groups.values(), ...inventory.hosts.values()])
      for (const [name, value] of coercedIn(vars, schema)) vars.set(name, value);
  };
  coerceInventory();
  const files = new VarsDirectories({ vault });
  return {
    ...project,
    extraVars: new Map([...extraVars, ...coercedIn(extraVars, withArguments)]),
    refreshInventory: () => {
      project.refreshInventory?.();
      coerceInventory();
    },
    // The engine reads group_vars and host_vars itself. What a vars plugin returns as `after` overrides them at their own level of
    // precedence.
    varsPlugins: playDirectory => {
      const plugins = project.varsPlugins?.(playDirectory);
      return (directory, kind, name) => {
        const { before = NONE, after = NONE } = plugins?.(directory, kind, name) ?? {};
        const typed = coercedIn(mergedVars(files.of(join(directory, kind), name), false), schema);
        return { before, after: new Map([...typed, ...after]) };
      };
    },
  };
};
