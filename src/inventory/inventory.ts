import { checkLimit } from '../model/limits/limits.ts';
import { KplayError } from '../model/errors.ts';
import type { Source } from '../model/source.ts';
import { Group, Host, priorityOf } from './group.ts';
import { type GroupNames, groupNameUnder } from './group-names.ts';
import { Memberships } from './memberships.ts';
import { selectHosts } from './pattern.ts';
import type { HostSelection } from './pattern.ts';
import { merged } from '../ansible/value/merge.ts';
import type { Dict, Value } from '../ansible/value/value.ts';

/** The source that first names a host: its `inventory_file` and `inventory_dir`. */
export interface Origin {
  readonly file: string;
  readonly folder: string | null;
}
interface HostOptions {
  readonly group?: string;
  readonly port?: number;
  readonly origin?: Origin;
}

/** How to report a part of a pattern that matches nothing (Ansible's host_pattern_mismatch). */
export type PatternMismatch = 'warning' | 'error' | 'ignore';

export interface InventoryRules {
  readonly patternMismatch?: PatternMismatch | undefined;
  readonly groupNames?: GroupNames | undefined;
  /** A dict that a later source gives is merged into the one that is there (`hash_behaviour`). */
  readonly hashBehaviour?: 'replace' | 'merge' | undefined;
}

/** What is told of loading: a warning, or a line that so many -v show. */
interface Remark {
  readonly message: string;
  readonly at?: Source;
  readonly verbosity: number;
}

const LOCALHOST: readonly string[] = ['127.0.0.1', 'localhost', '::1'];
const inventoryError = (message: string): KplayError => new KplayError('E_INVENTORY', message);

/**
 * Hosts and groups, in the order in which sources first name them. It grows while it is loaded, and by add_host and group_by while a play runs:
 * `reconcile` after each. Refusals are E_INVENTORY.
 */
export class Inventory {
  /** Of loading; those without -v are warnings. */
  readonly remarks: Remark[] = [];
  /** Directories in which group_vars and host_vars are looked for, in the order of the sources. */
  readonly folders: string[] = [];
  /** The files, directories and host lists that have been read so far. A directory follows its files. */
  readonly parsedSources: string[] = [];
  #hosts = new Map<string, Host>();
  #groups = new Map<string, Group>();
  #localhost: Host | undefined;
  readonly #memberships = new Memberships();
  #namesByGroup: Dict | undefined;
  #revision = 0;
  /** What plays have added, to be added again. */
  readonly #additions: (() => void)[] = [];

  readonly #mismatch: PatternMismatch;
  readonly #groupNames: GroupNames;
  readonly #merges: boolean;
  constructor({ patternMismatch = 'warning', groupNames = 'never', hashBehaviour }: InventoryRules = {}) {
    this.#merges = hashBehaviour === 'merge';
    this.#mismatch = patternMismatch;
    this.#groupNames = groupNames;
    this.addGroup('all');
    this.addGroup('ungrouped');
    this.addChild('all', 'ungrouped');
  }

  warn(message: string, at?: Source): void {
    if (!this.remarks.some(remark => remark.message === message && remark.at === at))
      this.remarks.push({ message, verbosity: 0, ...(at && { at }) });
  }
  remark(verbosity: number, message: string): void {
    this.remarks.push({ message, verbosity });
  }

  /** Without implicit localhost. */
  get hosts(): ReadonlyMap<string, Host> {
    return this.#hosts;
  }
  get groups(): ReadonlyMap<string, Group> {
    return this.#groups;
  }

  /** A host by name. localhost, 127.0.0.1 and ::1 always exist: as the first such host of a file, or as implicit localhost. */
  host(name: string): Host | undefined {
    const host = this.#hosts.get(name);
    if (host || !LOCALHOST.includes(name)) return host;
    this.#localhost ??= implicitLocalhost(name);
    return this.#localhost;
  }

  /** The hosts of a group and of the groups below it. */
  hostsOf(group: Group): readonly Host[] {
    return this.#memberships.hostsOf(group);
  }
  /** All of a host's groups from `all` down: by depth, then priority, then name, so that later ones win. */
  groupsOf(host: Host): readonly Group[] {
    return this.#memberships.groupsOf(host);
  }
  /** `group_names`: sorted, without `all`. */
  groupNames(host: Host): readonly string[] {
    return this.groupsOf(host)
      .map(group => group.name)
      .filter(name => name !== 'all')
      .toSorted();
  }

  /** The magic variable `groups`. */
  namesByGroup(): Dict {
    this.#namesByGroup ??= new Map([...this.#groups.values()].map(group => [group.name, this.hostsOf(group).map(({ name }) => name)]));
    return this.#namesByGroup;
  }
  /** Moves on with every change. */
  get revision(): number {
    return this.#revision;
  }

  /** The hosts a pattern names, kept to those of `limit` if there is one. */
  match(pattern: string | readonly string[], limit: readonly string[] = []): HostSelection {
    const selected = selectHosts(this, pattern, limit);
    const [first] = selected.warnings;
    if (first === undefined || this.#mismatch === 'warning') return selected;
    if (this.#mismatch === 'error') throw inventoryError(first);
    return { ...selected, warnings: [] };
  }

  /** A group's name as the settings want it. */
  groupName(name: string): string {
    return groupNameUnder(this.#groupNames, name, this);
  }

  addGroup(written: string): Group {
    if (written === '') throw inventoryError('Invalid empty/false group name provided: ');
    const name = this.#groups.has(written) ? written : this.groupName(written);
    const known = this.#groups.get(name);
    if (known) return known;
    const group = new Group(name);
    this.#groups.set(name, group);
    this.#clearCaches();
    return group;
  }

  addHost(name: string, { group, port, origin }: HostOptions = {}): Host {
    if (name === '') throw inventoryError('Invalid empty host name provided: ');
    const host = this.#hosts.get(name) ?? this.#newHost(name, port, origin);
    if (group !== undefined) this.#addMember(this.#group(group), host);
    return host;
  }
  #newHost(name: string, port: number | undefined, origin: Origin | undefined): Host {
    checkLimit('E_LIMIT', 'hosts', 'the inventory', this.#hosts.size + 1);
    const host = new Host(name);
    this.#hosts.set(name, host);
    if (port !== undefined) host.vars.set('ansible_port', port);
    this.set(name, 'inventory_file', origin?.file ?? null);
    this.set(name, 'inventory_dir', origin?.folder ?? null);
    if (LOCALHOST.includes(name)) this.#localhost ??= host;
    return host;
  }

  /** Puts a group, or a host, into a group. Of a group and a host with one name the group is meant. */
  addChild(parent: string, child: string): void {
    const group = this.#group(parent);
    const below = this.#groups.get(child);
    const host = this.#hosts.get(child);
    if (below) this.#addChildGroup(group, below);
    else if (host) this.#addMember(group, host);
    else throw inventoryError(`${child} is not a known host nor group`);
  }

  /** Puts a host, implicit localhost too, into a group, which is made if there is none; false where it was in it already. */
  addToGroup(name: string, host: Host): boolean {
    const group = this.addGroup(name);
    const isNew = !group.hosts.has(host);
    this.#addMember(group, host);
    return isNew;
  }

  /** A variable of a group or host. Of a group and a host with one name the group is meant, as in Ansible. */
  set(name: string, variable: string, value: Value): void {
    const group = this.#groups.get(name);
    if (group && variable === 'ansible_group_priority') {
      group.priority = priorityOf(value);
      this.#clearCaches();
      return;
    }
    const owner = group ?? this.#hosts.get(name);
    if (!owner) throw inventoryError(`Could not identify group or host named ${name}`);
    owner.vars.set(variable, this.#merges ? merged(owner.vars.get(variable), value) : value);
    this.#revision += 1;
  }

  /** Ansible's rules for an inventory as a whole: every group is below `all`, and hosts without any other group are in `ungrouped`. */
  reconcile(): void {
    for (const group of this.#groups.values()) if (group.name !== 'all' && group.parents.size === 0) this.addChild('all', group.name);
    const ungrouped = this.#group('ungrouped');
    for (const host of this.#hosts.values()) {
      // Its own groups mostly tell; those above them cost more to find.
      const others = [...host.groups].some(isOther) || this.groupsOf(host).some(isOther);
      if (!others) this.#addMember(ungrouped, host);
      else if (ungrouped.hosts.delete(host)) host.groups.delete(ungrouped);
    }
    this.#clearCaches();
  }

  /** Called for whatever a play adds. */
  remember(addition: () => void): void {
    this.#additions.push(addition);
  }
  /** Becomes what its sources say by now; what plays have added stays. */
  refresh(now: Inventory): void {
    this.#hosts = now.#hosts;
    this.#groups = now.#groups;
    this.#localhost = now.#localhost;
    this.#clearCaches();
    for (const add of this.#additions.splice(0)) add();
  }

  #group(name: string): Group {
    const group = this.#groups.get(name);
    if (!group) throw inventoryError(`${name} is not a known group`);
    return group;
  }
  #addMember(group: Group, host: Host): void {
    if (group.hosts.has(host)) return;
    group.hosts.add(host);
    host.groups.add(group);
    this.#clearCaches();
  }
  #addChildGroup(parent: Group, child: Group): void {
    if (parent === child) throw inventoryError(`the group "${child.name}" cannot be its own child`);
    if (parent.ancestors().has(child))
      throw inventoryError(`making "${child.name}" a child of "${parent.name}" would create a cycle of groups`);
    parent.children.add(child);
    child.parents.add(parent);
    this.#clearCaches();
  }
  #clearCaches(): void {
    this.#memberships.clear();
    this.#namesByGroup = undefined;
    this.#revision += 1;
  }
}

const isOther = ({ name }: Group): boolean => name !== 'all' && name !== 'ungrouped';
const implicitLocalhost = (name: string): Host => {
  const host = new Host(name, true);
  host.vars.set('ansible_connection', 'local');
  return host;
};
