import { KplayError } from '../../model/errors.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { inventoryFormat } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { inventorySettings } from '../../app/settings/settings.ts';
import type { InventoryFormat, InventoryView } from '../../app/project/inventory-text.ts';
import type { System } from '../../app/system.ts';
import { openingText } from './version.ts';
import { writePrivately } from '../../app/private-file.ts';

type InventoryFlags = Options & ValuesOf<typeof inventoryFormat.options>;

/** `kplay inventory`, which prints what ansible-inventory does. */
export const printInventory = async (group: string | undefined, flags: InventoryFlags, system: System): Promise<number> => {
  const view = viewOf(flags, group);
  const config = await loadConfig(system.cwd, system.env);
  const settings = await inventorySettings(flags, config, system);
  const [{ inventoryText }, { Warnings }] = await Promise.all([
    import('../../app/project/inventory-text.ts'),
    import('../../app/report/warnings.ts'),
  ]);
  const warnings = new Warnings(text => void system.stderr.write(text), { color: false });
  system.stdout.write(openingText('inventory', settings.verbosity, config, system));
  const text = inventoryText(settings, view, formatOf(flags), {
    cwd: system.cwd,
    warn: message => warnings.print(message),
    write: line => void system.stdout.write(line),
  });
  // As in Ansible, empty output is a failure: TOML has no hosts left to list.
  if (text === '') return 1;
  if (flags.output !== undefined) writeOutput(flags.output, text);
  else system.stdout.write(text.endsWith('\n') ? text : `${text}\n`);
  return 0;
};

const formatOf = ({ yaml, toml }: InventoryFlags): InventoryFormat => {
  if (yaml === true) return 'yaml';
  return toml === true ? 'toml' : 'json';
};

const viewOf = ({ list, graph, host, vars = false }: InventoryFlags, group = 'all'): InventoryView => {
  if ([list, graph, host !== undefined].filter(Boolean).length > 1)
    throw new KplayError('E_USAGE', 'Conflicting options used, only one of --host, --graph or --list can be used at the same time.');
  if (host !== undefined) return { kind: 'host', host };
  if (graph === true) return { kind: 'graph', group, vars };
  if (list === true) return { kind: 'list' };
  throw new KplayError('E_USAGE', 'No action selected, at least one of --host, --graph or --list needs to be specified.');
};

const writeOutput = (file: string, text: string): void => {
  try {
    writePrivately(file, text);
  } catch (cause) {
    throw new KplayError('E_FILE', `Unable to write to destination file (${file})`, { cause });
  }
};
