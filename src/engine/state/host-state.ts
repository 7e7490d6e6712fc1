import type { Counts, Status } from '../../model/event.ts';
import type { Fields } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import type { Role, Task } from '../../ansible/playbook/types.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { type FactRules, factVars } from '../../ansible/vars/facts.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import type { Placement } from '../evaluate/placement.ts';

/** The levels of precedence at which a run stores values for a host. */
export type Store = 'facts' | 'known' | 'included';

/** The probes that a task will need, and where they run. */
export interface PrefetchedProbes {
  readonly place: Placement;
  readonly probes: readonly Probe[];
  /** Whether the task will run was not known yet. */
  readonly perhaps: boolean;
}

/** Grows when any host leaves a play or comes back: lists of who is there are then out of date. */
export class Membership {
  version = 0;
}

/** What a run remembers of a host, from play to play. */
export class HostState {
  readonly name: string;
  /** Grows with every value stored, so that computed variables can tell whether they are out of date. */
  version = 0;
  readonly #stores: Readonly<Record<Store, Map<string, Value>>>;
  readonly #factRules: FactRules;
  #factVars: Vars | undefined;
  readonly #own = new Set<string>();
  /** Names of handlers notified since the last flush. */
  readonly notifications = new Set<string>();
  /** Handlers that the flush has yet to run. */
  readonly notified = new Set<object>();
  /** Roles of which a task ran, and those the host has come to the end of, by the role's key; for the play. */
  readonly #rolesBegun = new Set<string>();
  readonly #rolesDone = new Set<string>();
  /** `meta: end_role`: what is left of this role is passed over. */
  #endedRole: Role | undefined;
  /** Probes of tasks that have yet to run. */
  prefetched = new WeakMap<Task, readonly PrefetchedProbes[]>();
  failed = false;
  unreachable = false;
  /** How often errors were cleared: what failed before is forgotten. */
  clearings = 0;
  readonly membership: Membership;
  #left = false;
  readonly #counts = { ok: 0, changed: 0, unreachable: 0, failed: 0, skipped: 0, rescued: 0, ignored: 0 };

  constructor(name: string, membership: Membership, factRules: FactRules) {
    this.name = name;
    this.#factRules = factRules;
    this.#stores = { facts: new Map(factRules.factCache?.read(name)), known: new Map(), included: new Map() };
    this.membership = membership;
  }

  /** `tainted`: a host had a part in the value. */
  set(store: Store, name: string, value: Value, tainted = true): void {
    this.version += 1;
    this.#stores[store].set(name, value);
    if (store === 'known') this.#own[tainted ? 'delete' : 'add'](name);
    if (store === 'facts') this.#factVars = undefined;
  }
  forgetFacts(): void {
    this.version += 1;
    this.#stores.facts.clear();
    this.#factVars = undefined;
    this.#factRules.factCache?.remove(this.name);
  }
  /** Writes the facts where later runs find them, if there is such a place. */
  keepFacts(): void {
    this.#factRules.factCache?.write(this.name, this.#stores.facts);
  }
  /** Whether there is a fact, by the name that the module gave it. */
  hasFact(name: string): boolean {
    return this.#stores.facts.has(name);
  }
  /** Gathered facts, as variables. */
  get facts(): Vars {
    return (this.#factVars ??= factVars(this.#stores.facts, this.#factRules.injectFacts !== false));
  }
  /** Registered results and set_fact. */
  get known(): Vars {
    return this.#stores.known;
  }
  /** Those of them that no host had a part in. */
  get ownFacts(): ReadonlySet<string> {
    return this.#own;
  }
  /** What include_vars has read. */
  get included(): Vars {
    return this.#stores.included;
  }

  /** What a rescue or a rollback sees: https://docs.ansible.com/ansible/2.18/playbook_guide/playbooks_blocks.html */
  failedAt(task: { readonly name: string; readonly action: string }, fields: Fields): void {
    this.set('known', 'ansible_failed_task', fromPlain({ name: task.name, action: task.action }));
    this.set('known', 'ansible_failed_result', fromPlain(fields));
  }

  clearErrors(): void {
    this.failed = false;
    this.unreachable = false;
    this.clearings += 1;
  }

  beginRole(key: string): void {
    this.#rolesBegun.add(key);
  }
  endRole(role: Role): void {
    this.#endedRole = role;
  }
  /** After `meta: end_role`, every task up to the compiler's mark at the role's end is skipped. */
  passesOver({ implicit, role }: Task): boolean {
    if (implicit && role === this.#endedRole) this.#endedRole = undefined;
    return this.#endedRole !== undefined;
  }
  completeRole(key: string): void {
    if (this.#rolesBegun.has(key)) this.#rolesDone.add(key);
  }
  hasDoneRole(key: string): boolean {
    return this.#rolesDone.has(key);
  }
  /** Roles are counted afresh in every play, and pending handlers do not outlive one. */
  beginPlay(): void {
    if (this.#left) this.membership.version += 1;
    this.#left = false;
    this.#endedRole = undefined;
    this.#rolesBegun.clear();
    this.#rolesDone.clear();
    this.notifications.clear();
    this.notified.clear();
  }

  /** Ended or failed in this play, cleared errors or not. */
  get left(): boolean {
    return this.#left;
  }
  leave(): void {
    this.#left = true;
    this.membership.version += 1;
  }

  get out(): boolean {
    return this.failed || this.unreachable;
  }
  get counts(): Counts {
    return { ...this.#counts };
  }
  /** Ansible's recap arithmetic: a changed task is also ok, and so is an ignored failure. */
  count(status: Status, changed: boolean): void {
    const counts = this.#counts;
    if (status === 'ok' || status === 'changed' || status === 'ignored') {
      counts.ok += 1;
      if (changed) counts.changed += 1;
      if (status === 'ignored') counts.ignored += 1;
    } else counts[status] += 1;
  }
}
