// Completion runs in untrusted directories, so it only reads files. It runs no inventory script, plugin, password script or template.
import type { Inventory } from '../../../inventory/inventory.ts';
import { loadInventory } from '../../../inventory/load.ts';
import { KplayError } from '../../../model/errors.ts';
import { fileAt } from '../../../model/files/file-at.ts';
import { isProgram } from '../../../model/program.ts';
import { type Config, loadConfig } from '../../../app/settings/config.ts';
import type { Options } from '../../../app/settings/definitions/index.ts';
import { systemInventory, merge } from '../../../app/settings/settings.ts';
import { fromHome } from '../../../app/settings/value-types.ts';
import type { System } from '../../../app/system.ts';
import { orNothing } from './files.ts';
import type { Slot } from './position.ts';

/** The settings from config files and the rest of the command line. */
export interface Project {
  readonly flags: Options;
  readonly config: Config;
}

export const projectOf = async (others: readonly Slot[], { cwd, env }: System): Promise<Project> => {
  const flags: Record<string, unknown> = {};
  for (const { flag, text } of others) {
    if (!flag) continue;
    const { key, option } = flag;
    flags[key] = orNothing(() => option.type.fromArgument?.(asExpanded(text, env), flags[key], cwd));
  }
  const config = await loadConfig(cwd, env).catch((error: unknown) => {
    if (error instanceof KplayError) return { inventory: [], warnings: [] };
    throw error;
  });
  return { flags: Object.fromEntries(Object.entries(flags).filter(([, value]) => value !== undefined)), config };
};

/** Expands `~` and `$NAME` as the shell will. */
export const asExpanded = (text: string, env: System['env']): string =>
  fromHome(text).replaceAll(/\$(?:(\w+)|\{(\w+)\})/g, (whole, bare?: string, braced?: string) => env[bare ?? braced!] ?? whole);

/** The hosts and groups of those sources that are plain files, or lists. */
export const inventoryIn = ({ flags, config }: Project): Inventory | undefined => {
  const settings = merge(flags, config);
  return orNothing(() =>
    loadInventory(settings.inventory ?? systemInventory(), {
      ...settings,
      enabled: settings.inventoryPlugins,
      anyUnparsedFails: false,
      passesOver: source => {
        const found = fileAt(source);
        // Reading a pipe or a terminal would block.
        return found !== undefined && !found.isDirectory() && (!found.isFile() || isProgram(source));
      },
    }),
  );
};
