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

/** Counts how often any host left or rejoined a play, so that cached host lists can detect that they are stale. */
export class Membership {
  version = 0;
}

/** A host's state across all plays of a run. */
export class HostState {
  readonly name: string;
  /** Incremented for every stored value, so that cached scopes can detect that they are stale. */
  version = 0;
  readonly #stores: Readonly<Record<Store, Map<string, Value>>>;
  readonly #factRules: FactRules;
  #factVars: Vars | undefined;
  readonly #own = new Set<string>();
  /** Names of handlers notified since the last flush. */
  readonly notifications = new Set<string>();
  /** Handlers that the flush has yet to run. */
  readonly notified = new Set<object>();
  /** Keys of the roles in which a task ran, and of those that completed, in this play. */
  readonly #rolesBegun = new Set<string>();
  readonly #rolesDone = new Set<string>();
  /** `meta: end_role`: the rest of this role is skipped. */
  #endedRole: Role | undefined;
  /** Probes of tasks that have yet to run. */
  prefetched = new WeakMap<Task, readonly PrefetchedProbes[]>();
  failed = false;
  unreachable = false;
  /** How often `meta: clear_host_errors` has run. */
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

  /** `tainted`: the value contains data from a host. */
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
  /** Writes the facts to the fact cache, if one is configured. */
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
  /** The names in `known` whose values contain no data from a host. */
  get ownFacts(): ReadonlySet<string> {
    return this.#own;
  }
  /** What include_vars has read. */
  get included(): Vars {
    return this.#stores.included;
  }

  /** What a rescue or a rollback sees: https://docs.ansible.com/ansible/2.18/playbook_guide/playbooks_blocks.html */
  failedAt(task: Fields, fields: Fields): void {
    this.set('known', 'ansible_failed_task', fromPlain(task));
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
  /** Role tracking and pending handlers do not carry over from one play to the next. */
  beginPlay(): void {
    if (this.#left) this.membership.version += 1;
    this.#left = false;
    this.#endedRole = undefined;
    this.#rolesBegun.clear();
    this.#rolesDone.clear();
    this.notifications.clear();
    this.notified.clear();
  }

  /** The host ended or failed in this play, even if its errors were cleared since. */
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
