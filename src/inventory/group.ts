import { KplayError } from '../model/errors.ts';
import { unwrapText } from '../ansible/value/kinds.ts';
import { Float, type Value } from '../ansible/value/value.ts';

/** A host as the inventory knows it; `vars` are those of inventory files alone. */
export class Host {
  readonly name: string;
  /** localhost that no file mentions: in no group, and not in `all`. */
  readonly implicit: boolean;
  readonly vars = new Map<string, Value>();
  /** The groups it is listed in itself. */
  readonly groups = new Set<Group>();
  constructor(name: string, implicit = false) {
    this.name = name;
    this.implicit = implicit;
  }
}

export class Group {
  readonly name: string;
  /** ansible_group_priority: of groups at one depth the higher wins. */
  priority = 1;
  readonly vars = new Map<string, Value>();
  /** Hosts listed in this very group. */
  readonly hosts = new Set<Host>();
  readonly children = new Set<Group>();
  readonly parents = new Set<Group>();
  constructor(name: string) {
    this.name = name;
  }

  /** Every group above this one. */
  ancestors(): Set<Group> {
    return reachable(this.parents, group => group.parents);
  }
  /** This group and all below it, level by level. */
  withDescendants(): Set<Group> {
    return reachable([this], group => group.children);
  }
}

/** Breadth first: a set grows while it is walked. */
const reachable = (from: Iterable<Group>, next: (group: Group) => Iterable<Group>): Set<Group> => {
  const found = new Set(from);
  for (const group of found) for (const further of next(group)) found.add(further);
  return found;
};

/** `ansible_group_priority`, by Python's int(value). */
export const priorityOf = (value: Value): number => {
  const given = value instanceof Float ? value.value : unwrapText(value);
  if (typeof given === 'number' || typeof given === 'boolean' || typeof given === 'bigint') return Math.trunc(Number(given));
  if (typeof given === 'string' && /^\s*[-+]?[0-9]+(?:_[0-9]+)*\s*$/.test(given)) return Number(given.replaceAll('_', ''));
  throw new KplayError('E_INVENTORY', 'ansible_group_priority must be an integer');
};
