import { join } from 'node:path';
import type { Group, Host } from '../../inventory/group.ts';
import { shortName } from '../../inventory/hostname.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Value } from '../value/value.ts';
import type { YamlOptions } from '../yaml/parse.ts';
import { VarsDirectories } from './files.ts';
import type { Vars } from './layered.ts';
import { mergedVars } from './merge.ts';

/** Levels of a host's variables that only depend on its groups, lowest first. */
type GroupLevels = readonly Vars[];

/** What Ansible's vars plugins say of a group or host, beside what is in `directory`: what group_vars and host_vars beat, and what beats them. */
export type VarsPlugins = (
  directory: string,
  kind: 'group_vars' | 'host_vars',
  name: string,
) => { readonly before: Vars; readonly after: Vars };

interface HostVariablesOptions extends YamlOptions {
  readonly plugins?: VarsPlugins | undefined;
  /** Where the inventory's group_vars and host_vars are, while it is still being loaded. */
  readonly sourceDirectories?: readonly string[];
}

/**
 * What inventory, group_vars and host_vars say about hosts, untemplated. Files are read when first needed, and once; what add_host and
 * group_by change is seen.
 */
export class HostVariables {
  readonly #inventory: Inventory;
  readonly #folders: VarsDirectories;
  readonly #plugins: VarsPlugins | undefined;
  readonly #playDirectories: readonly string[];
  readonly #sourceDirectories: readonly string[];
  readonly #hosts = new Map<Host, readonly Vars[]>();
  /** Hosts of the same groups share their levels. */
  readonly #groups = new Map<string, GroupLevels>();
  #revision: number;

  readonly #merges: boolean;

  /** `merges`: dicts of several levels become one where they are shown as one mapping. */
  constructor(
    inventory: Inventory,
    playDirectories: string | readonly string[] = [],
    { plugins, sourceDirectories = inventory.folders, ...reading }: HostVariablesOptions = {},
    merges = false,
  ) {
    this.#plugins = plugins;
    this.#sourceDirectories = sourceDirectories;
    this.#merges = merges;
    this.#inventory = inventory;
    this.#playDirectories = [playDirectories].flat();
    this.#folders = new VarsDirectories(reading);
    this.#revision = inventory.revision;
  }

  /** For `Parts.host`: each level that Ansible knows, from low to high. */
  layers(host: Host): readonly Vars[] {
    if (this.#revision !== this.#inventory.revision) {
      this.#revision = this.#inventory.revision;
      this.#hosts.clear();
      this.#groups.clear();
    }
    const known = this.#hosts.get(host);
    if (known) return known;
    const levels = [
      ...this.#groupLevels(this.#groupsOf(host)),
      host.vars,
      this.#identity(host),
      ...this.#besideInventory('host_vars', [host]),
      ...this.#besidePlaybook('host_vars', [host]),
    ].filter(({ size }) => size > 0);
    this.#hosts.set(host, levels);
    return levels;
  }

  /** The levels below and above a host's own inventory variables. */
  around(host: Host): { readonly groups: readonly Vars[]; readonly host: readonly Vars[] } {
    return { groups: this.#groupLevels(this.#inventory.groupsOf(host)), host: this.#besideInventory('host_vars', [host]) };
  }

  /** The same as one mapping: what `ansible-inventory --host` shows. */
  merged(host: Host): ReadonlyMap<Value, Value> {
    return mergedVars(this.layers(host), this.#merges);
  }
  /** What is said about the host itself, its groups' variables apart: `ansible-inventory --export`. */
  own(host: Host): ReadonlyMap<Value, Value> {
    const files = [...this.#besideInventory('host_vars', [host]), ...this.#besidePlaybook('host_vars', [host])];
    return mergedVars([host.vars, this.#identity(host), ...files], this.#merges);
  }
  /** One group's own variables. */
  ofGroup(group: Group): ReadonlyMap<Value, Value> {
    const files = [...this.#besideInventory('group_vars', [group]), ...this.#besidePlaybook('group_vars', [group])];
    const priority: [Value, Value][] = group.priority === 1 ? [] : [['ansible_group_priority', group.priority]];
    return new Map([...group.vars, ...files.flatMap(vars => [...vars]), ...priority]);
  }

  /** `all` counts for every host, implicit localhost too. */
  #groupsOf(host: Host): readonly Group[] {
    const all = this.#inventory.groups.get('all');
    return [...(all ? [all] : []), ...this.#inventory.groupsOf(host).filter(group => group !== all)];
  }
  #groupLevels(groups: readonly Group[]): GroupLevels {
    const key = groups.map(({ name }) => name).join(' ');
    const known = this.#groups.get(key);
    if (known) return known;
    const [all = [], others] = [groups.slice(0, 1), groups.slice(1)];
    const levels = [
      ...groups.map(group => group.vars),
      ...this.#besideInventory('group_vars', all),
      ...this.#besidePlaybook('group_vars', all),
      ...this.#besideInventory('group_vars', others),
      ...this.#besidePlaybook('group_vars', others),
    ];
    this.#groups.set(key, levels);
    return levels;
  }

  /** A later source beats an earlier one, whatever the groups. */
  #besideInventory(kind: 'group_vars' | 'host_vars', owners: readonly { readonly name: string }[]): readonly Vars[] {
    return this.#sourceDirectories.flatMap(directory => owners.flatMap(({ name }) => this.#beside(directory, kind, name)));
  }
  #besidePlaybook(kind: 'group_vars' | 'host_vars', owners: readonly { readonly name: string }[]): readonly Vars[] {
    return this.#playDirectories.flatMap(directory => owners.flatMap(({ name }) => this.#beside(directory, kind, name)));
  }
  #beside(directory: string, kind: 'group_vars' | 'host_vars', name: string): readonly Vars[] {
    const files = this.#folders.of(join(directory, kind), name);
    if (!this.#plugins) return files;
    const { before, after } = this.#plugins(directory, kind, name);
    return [before, ...files, after];
  }

  /** Ansible holds these among a host's inventory variables, so host_vars, plays and `-e` may override them. */
  #identity(host: Host): Vars {
    return new Map<string, Value>([
      ['inventory_hostname', host.name],
      ['inventory_hostname_short', shortName(host.name)],
      ['group_names', [...this.#inventory.groupNames(host)]],
    ]);
  }
}
