import type { Group, Host } from '../../inventory/group.ts';
import { flatInventory, graphInventory, inventoryJson, listHost, listInventory, treeInventory } from '../../inventory/listing.ts';
import { tomlText } from '../../inventory/toml-text.ts';
import { KplayError } from '../../model/errors.ts';
import { warningText } from '../report/event-text.ts';
import { toYaml } from '../../ansible/template/yaml/emitter.ts';
import type { Value } from '../../ansible/value/value.ts';
import { HostVariables } from '../../ansible/vars/host.ts';
import { mergedVars } from '../../ansible/vars/merge.ts';
import type { InventorySettings } from '../settings/settings.ts';
import { reportInventoryMessages } from './inventory-warnings.ts';
import { Project } from './project.ts';

export type InventoryView =
  | { readonly kind: 'list' }
  | { readonly kind: 'graph'; readonly group: string; readonly vars: boolean }
  | { readonly kind: 'host'; readonly host: string };

export type InventoryFormat = 'json' | 'yaml' | 'toml';

interface Output {
  /** The playbook directory if `--playbook-dir` is not given. */
  readonly cwd: string;
  readonly warn: (message: string) => void;
  /** For the messages that -v prints about inventory sources. */
  readonly write: (line: string) => void;
}

/**
 * `kplay inventory`: what ansible-inventory prints, byte for byte. As there, merged variables are those of a playbook in the current
 * directory unless there is a `playbookDir`.
 */
export const inventoryText = (settings: InventorySettings, view: InventoryView, format: InventoryFormat, output: Output): string => {
  const { export: exported = false, playbookDir } = settings;
  const { inventory, limit, vault, extraVars, varsPlugins } = new Project(
    settings,
    playbookDir === undefined ? {} : { directories: [playbookDir] },
  );
  reportInventoryMessages(inventory, settings.verbosity, {
    emit: event => event.type === 'warning' && output.warn(warningText(event)),
    write: output.write,
  });
  const merges = settings.hashBehaviour === 'merge';
  const written = new HostVariables(
    inventory,
    playbookDir,
    { vault, plugins: playbookDir === undefined ? undefined : varsPlugins(playbookDir) },
    merges,
  );
  const directory = playbookDir ?? output.cwd;
  const merged = new HostVariables(inventory, directory, { vault, plugins: varsPlugins(directory) }, merges);
  const ofHost = (host: Host): ReadonlyMap<Value, Value> => {
    if (exported) return written.own(host);
    const vars = merged.merged(host);
    return extraVars.size === 0 ? vars : mergedVars<Value>([vars, extraVars], merges);
  };
  const ofGroup = (group: Group): ReadonlyMap<Value, Value> => written.ofGroup(group);
  if (view.kind === 'graph') return graphInventory(inventory, view.group, view.vars ? { ofHost, ofGroup } : {});
  const [list, write] = FORMATS[format];
  if (view.kind === 'list') return write(list(inventory, { ofHost, ...(exported && { ofGroup }) }, limit));
  const { hosts, warnings } = inventory.match(view.host);
  for (const warning of warnings) output.warn(warning);
  if (hosts.length === 1) return write(listHost(ofHost(hosts[0]!)));
  throw new KplayError('E_USAGE', 'You must pass a single valid host to --host parameter', {
    hint: 'list hosts and groups with: kplay inventory --graph',
  });
};

const inventoryYaml = (value: Value): string =>
  toYaml(value, { indent: 2, width: 80, sortKeys: true, flow: 'none', explicitStart: false, explicitEnd: false, references: true });

const FORMATS = {
  json: [listInventory, inventoryJson],
  yaml: [treeInventory, inventoryYaml],
  toml: [flatInventory, tomlText],
} as const;
