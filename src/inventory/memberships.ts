import type { Group, Host } from './group.ts';

/** Which hosts are in which groups, directly or not. Results are cached until `clear`. */
export class Memberships {
  readonly #hosts = new Map<Group, readonly Host[]>();
  readonly #groups = new Map<Host, readonly Group[]>();
  readonly #depths = new Map<Group, number>();

  hostsOf(group: Group): readonly Host[] {
    const known = this.#hosts.get(group);
    if (known) return known;
    const hosts = [...new Set([...group.withDescendants()].flatMap(member => [...member.hosts]))];
    this.#hosts.set(group, hosts);
    return hosts;
  }

  groupsOf(host: Host): readonly Group[] {
    const known = this.#groups.get(host);
    if (known) return known;
    const groups = new Set([...host.groups].flatMap(group => [group, ...group.ancestors()]));
    const sorted = [...groups].toSorted(
      (left, right) => this.#depth(left) - this.#depth(right) || left.priority - right.priority || (left.name < right.name ? -1 : 1),
    );
    this.#groups.set(host, sorted);
    return sorted;
  }

  clear(): void {
    this.#hosts.clear();
    this.#groups.clear();
    this.#depths.clear();
  }

  /** The longest path from a group without parents. */
  #depth(group: Group): number {
    const known = this.#depths.get(group);
    if (known !== undefined) return known;
    const depth = [...group.parents].reduce((deepest, parent) => Math.max(deepest, this.#depth(parent) + 1), 0);
    this.#depths.set(group, depth);
    return depth;
  }
}
