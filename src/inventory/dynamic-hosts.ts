import type { AddedHost } from '../model/module.ts';
import { equals } from '../ansible/value/compare.ts';
import type { Value } from '../ansible/value/value.ts';
import { parseAddress } from './hostname.ts';
import type { Inventory } from './inventory.ts';

/** A host that a play adds (add_host), or adds to; `name` may hold a port. */
interface NewHost {
  readonly name: string;
  readonly groups: readonly string[];
  readonly vars: ReadonlyMap<string, Value>;
}

/** Adds a host with its groups and variables for the rest of the run. E_INVENTORY. */
export const addHost = (inventory: Inventory, { name: written, groups, vars }: NewHost): AddedHost => {
  const { host: name, port = undefined } = parseAddress(written) ?? { host: written };
  const known = inventory.hosts.get(name);
  const host = known ?? inventory.addHost(name, { group: 'all' });
  const wanted = port === undefined ? [...vars] : [...vars, ['ansible_ssh_port', port] as const];
  const fresh = wanted.filter(([key, value]) => !equals(host.vars.get(key) ?? null, value) || !host.vars.has(key));
  for (const [key, value] of fresh) host.vars.set(key, value);
  const joined = groups.filter(group => inventory.addToGroup(group, host));
  const changed = known === undefined || fresh.length > 0 || joined.length > 0;
  if (changed) settle(inventory, () => addHost(inventory, { name: written, groups, vars }));
  return { name, port, changed };
};

/** Puts a host, implicit localhost too, into a group below others, making those that are not there; false where all of it was so already. */
export const groupBy = (inventory: Inventory, host: string, group: string, parents: readonly string[]): boolean => {
  const member = inventory.host(host);
  const joined = member !== undefined && inventory.addToGroup(group, member);
  const below = inventory.addGroup(group);
  const adopted = parents.map(name => inventory.addGroup(name)).filter(parent => !below.parents.has(parent));
  for (const parent of adopted) inventory.addChild(parent.name, below.name);
  const changed = joined || adopted.length > 0;
  if (changed) settle(inventory, () => groupBy(inventory, host, group, parents));
  return changed;
};

const settle = (inventory: Inventory, again: () => void): void => {
  inventory.reconcile();
  inventory.remember(again);
};
