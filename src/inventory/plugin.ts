import { KplayError } from '../model/errors.ts';
import { str } from '../ansible/value/repr.ts';
import type { Dict, Value } from '../ansible/value/value.ts';
import type { Inventory, Origin } from './inventory.ts';

/**
 * Runs an inventory plugin of Ansible's on its file, with the inventory so far. The result has the form of `describeInventory`, with only the
 * variables that the plugin set. Throws E_INVENTORY.
 */
export type RunPlugin = (plugin: string, path: string, inventory: Inventory) => Value;

/** For plugins in Python: `hosts`, each with its variables, `groups`, each with `hosts`, `children` and `vars`, and the `sources` read so far. */
export const describeInventory = ({ hosts, groups, parsedSources }: Inventory): Value =>
  new Map<Value, Value>([
    ['hosts', new Map([...hosts].map(([name, { vars }]) => [name, new Map(vars)]))],
    [
      'groups',
      new Map(
        [...groups].map(([name, group]) => [
          name,
          new Map<Value, Value>([
            ['hosts', [...group.hosts].filter(host => !host.implicit).map(host => host.name)],
            ['children', [...group.children].map(child => child.name)],
            ['vars', new Map([...group.vars, ['ansible_group_priority', group.priority]])],
          ]),
        ]),
      ),
    ],
    ['sources', [...parsedSources]],
  ]);

export const populateFromPlugin = (inventory: Inventory, made: Value, origin: Origin): void => {
  const [hosts, groups] = [dictAt(made, 'hosts'), dictAt(made, 'groups')];
  const removed = [...inventory.hosts.keys()].find(name => !hosts.has(name));
  if (removed !== undefined)
    throw new KplayError('E_INVENTORY', `the inventory plugin of ${origin.file} removed the host ${removed}, which is not supported`, {
      hint: 'exclude the host with --limit',
    });
  for (const group of groups.keys()) inventory.addGroup(str(group));
  for (const [host, vars] of hosts) {
    inventory.addHost(str(host), { origin });
    setAll(inventory, str(host), vars);
  }
  for (const [group, parts] of groups) {
    for (const host of namesAt(parts, 'hosts')) inventory.addHost(host, { group: str(group) });
    for (const child of namesAt(parts, 'children')) inventory.addChild(str(group), child);
    setAll(inventory, str(group), dictAt(parts, 'vars'));
  }
};

const at = (value: Value, key: string): Value => (value instanceof Map ? (value.get(key) ?? null) : null);
const dictAt = (value: Value, key: string): Dict => {
  const found = at(value, key);
  return found instanceof Map ? found : new Map();
};
const namesAt = (value: Value, key: string): readonly string[] => {
  const found = at(value, key);
  return Array.isArray(found) ? found.map(str) : [];
};

/** Told by a host's origin. */
const GIVEN: ReadonlySet<string> = new Set(['inventory_file', 'inventory_dir']);
const setAll = (inventory: Inventory, owner: string, vars: Value): void => {
  if (vars instanceof Map) for (const [name, value] of vars) if (!GIVEN.has(str(name))) inventory.set(owner, str(name), value);
};
