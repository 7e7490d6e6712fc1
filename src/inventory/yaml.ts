import { KplayError } from '../model/errors.ts';
import { isTruthy } from '../ansible/value/kinds.ts';
import { str } from '../ansible/value/repr.ts';
import type { YamlEntry, YamlNode } from '../ansible/yaml/node.ts';
import { pythonClass } from '../ansible/yaml/python-class.ts';
import { expandHosts } from './hostname.ts';
import type { Inventory, Origin } from './inventory.ts';
import { withLocation } from './with-location.ts';

/** Brings a YAML inventory into an inventory: a mapping of groups of `hosts`, `vars` and `children`. Throws E_INVENTORY. */
export const populateFromYaml = (inventory: Inventory, root: YamlNode, origin: Origin): void => {
  const file = new YamlInventory(inventory, origin);
  for (const entry of root.entries()) file.group(entry);
};

class YamlInventory {
  readonly #inventory: Inventory;
  readonly #origin: Origin;
  constructor(inventory: Inventory, origin: Origin) {
    this.#inventory = inventory;
    this.#origin = origin;
  }

  /** Gives its name as the inventory has it. */
  group({ key, value: body }: YamlEntry): string {
    const written = groupKey(key);
    if (body.kind !== 'mapping' && body.value !== null) {
      this.#warn(`Skipping '${written}' as this is not a valid group definition`);
      return written;
    }
    const { name } = withLocation(key.at, () => this.#inventory.addGroup(written));
    for (const part of body.entries()) this.#part(name, part);
    return name;
  }

  #part(group: string, { key, value: body }: YamlEntry): void {
    const known = key.value === 'vars' || key.value === 'children' || key.value === 'hosts';
    if (body.value === null) return;
    if (known && typeof body.value === 'string') this.#entry(group, key.value, { key: body, value: NOTHING });
    else if (known && body.kind === 'mapping') for (const entry of body.entries()) this.#entry(group, key.value, entry);
    else if (known)
      throw new KplayError(
        'E_INVENTORY',
        `Invalid "${key.value}" entry for "${group}" group, requires a dictionary, found "${pythonClass(body.value)}" instead.`,
        { at: body.at, hint: 'end each entry below it with ":"' },
      );
    else if (body.kind !== 'mapping')
      this.#warn(`Skipping key (${str(key.value)}) in group (${group}) as it is not a mapping, it is a ${pythonClass(body.value)}`);
    else this.#warn(`Skipping unexpected key (${str(key.value)}) in group (${group}), only "vars", "children" and "hosts" are valid`);
  }

  #entry(group: string, part: 'vars' | 'children' | 'hosts', entry: YamlEntry): void {
    if (part === 'vars') withLocation(entry.key.at, () => this.#inventory.set(group, str(entry.key.value), entry.value.value));
    else if (part === 'children') this.#child(group, entry);
    else withLocation(entry.key.at, () => this.#host(group, entry));
  }
  #child(group: string, entry: YamlEntry): void {
    const child = this.group(entry);
    withLocation(entry.key.at, () => this.#inventory.addChild(group, child));
  }
  #host(group: string, { key, value: vars }: YamlEntry): void {
    const { names, port } = expandHosts(hostKey(key));
    if (vars.kind !== 'mapping' && isTruthy(vars.value))
      throw new KplayError('E_INVENTORY', `Invalid data from file, expected dictionary and got:\n\n${str(vars.value)}`, { at: vars.at });
    for (const name of names) {
      this.#inventory.addHost(name, { group, origin: this.#origin, ...(port === undefined ? {} : { port }) });
      for (const entry of vars.entries()) this.#inventory.set(name, str(entry.key.value), entry.value.value);
    }
  }

  #warn(message: string): void {
    this.#inventory.warn(message);
  }
}

/** What follows a name written instead of a mapping: `hosts: web1`. */
const NOTHING: YamlNode = {
  kind: 'scalar',
  at: { file: '', line: 1, col: 1 },
  value: null,
  items: () => [],
  entries: () => [],
  get: () => undefined,
};

const groupKey = ({ value, at }: YamlNode): string => {
  if (typeof value === 'string') return value;
  const got = `expected a string but got ${pythonClass(value)} for ${str(value)}`;
  throw new KplayError('E_INVENTORY', `Invalid group name supplied, ${got}`, { at, hint: 'quote the name' });
};
const hostKey = ({ value, at }: YamlNode): string => {
  if (typeof value === 'string') return value;
  throw new KplayError('E_INVENTORY', `Host pattern ${str(value)} must be a string. Enclose integers/floats in quotation marks.`, { at });
};
