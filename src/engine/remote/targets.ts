import { localTargetId } from '../../hosts/shell/remote-shell.ts';
import type { Address, Become, Connection, Connector } from '../../model/session.ts';
import type { Measure } from '../profiling.ts';
import { PrefetchWindow } from './prefetch-window.ts';

/** A write that may not be on disk yet, with the user who made it: other users may not be allowed to read the paths. */
export interface UnsyncedWrite {
  readonly become: Become | undefined;
  /** Undefined: anywhere on the machine. */
  readonly paths: readonly string[] | undefined;
}

/** The state that all connections to one machine share, whatever host name and user they use. */
export class Machine {
  readonly id: string;
  /** Prefetches that have not been answered yet. */
  readonly pending = new Set<Promise<void>>();
  readonly prefetchWindow = new PrefetchWindow();
  /** What was written and not synced to disk yet. */
  readonly unsynced: UnsyncedWrite[] = [];
  /** Probes that were prefetched in a request that failed or timed out. They are not prefetched again. */
  readonly noPrefetch = new Set<string>();
  #isController: boolean | undefined;
  #tail: Promise<unknown> = Promise.resolve();
  constructor(id: string) {
    this.id = id;
  }
  /** Whether kplay itself runs there. */
  get isController(): boolean {
    return (this.#isController ??= this.id === localTargetId());
  }
  /** Runs one piece of work at a time, in the order asked: acts on one machine never overlap. */
  exclusive<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#tail.then(work, work);
    this.#tail = done.catch(() => undefined);
    return done;
  }
}

/** One connection to a machine as one login user. */
export interface Target {
  readonly machine: Machine;
  readonly connection: Connection;
  readonly address: Address;
  /** The hosts whose tasks ran here: aliases of the machine, and hosts that delegate to it. */
  readonly usedBy: Set<string>;
  /** The users that a task has already become. Prefetching never becomes a new user. */
  readonly opened: Set<string>;
}

/** Where and as which user a task runs: connection, become user and environment. */
export interface ExecutionContext {
  readonly target: Target;
  readonly become?: Become;
  /** Shell text that is prepended to every script, to set the environment. */
  readonly prelude: string;
  /** All that an observation depends on besides the machine. */
  readonly identity: string;
  /** Measures work for the host whose task it is, also where it is delegated. */
  readonly measure: Measure;
  /** Identifies the task execution, which starts in a shell that is equal to a new one. */
  readonly task: object;
  /** Work in this context does not take the machine's lock. */
  readonly aside?: boolean;
}
/** For work that may take long: as in Ansible, several hosts on one machine run it concurrently. */
export const withoutMachineLock = (where: ExecutionContext): ExecutionContext =>
  where.target.usedBy.size > 1 ? { ...where, aside: true } : where;
/** Work that observes before it changes something runs one at a time on each machine. */
export const withMachineLock = <T>({ aside, target }: ExecutionContext, work: () => Promise<T>): Promise<T> =>
  aside === true ? work() : target.machine.exclusive(work);

export const becomeKey = (become: Become | undefined): string =>
  become ? JSON.stringify([become.method, become.user, become.flags, become.exe]) : '';

/** The connection type and login user: another user may observe something different. */
export const loginOf = ({ connection, user = '' }: Address): string => `${connection}:${user}`;

/** Connections by address, opened when first needed and kept until the run ends. */
export class Targets {
  readonly #connector: Connector;
  readonly #signal: AbortSignal;
  readonly #machines = new Map<string, Machine>();
  readonly #byAddress = new Map<string, Promise<Target>>();
  readonly #byLogin = new Map<string, Target>();
  readonly #open = new Map<string, Target>();
  readonly #usedBy = new Map<string, Set<string>>();
  readonly #keys = new WeakMap<Address, string>();

  constructor(connector: Connector, signal: AbortSignal) {
    this.#connector = connector;
    this.#signal = signal;
  }

  /** `host`: the task's own host, if the task is delegated. */
  reach(address: Address, measure: Measure, host = address.name): Promise<Target> {
    const key = this.#keyOf(address);
    const usedBy = this.#usedBy.get(key) ?? new Set();
    this.#usedBy.set(key, usedBy.add(host));
    const known = this.#byAddress.get(key);
    if (known) return this.#open.has(key) ? known : measure({ on: 'connect', joined: true }, () => known);
    const opening = measure({ on: 'connect' }, () => this.#connect(address, usedBy));
    this.#byAddress.set(key, opening);
    // A failure is not kept: after `meta: clear_host_errors`, or in wait_for_connection, it is tried again.
    opening.then(
      target => this.#open.set(key, target),
      () => this.#byAddress.delete(key),
    );
    return opening;
  }
  /** The connection for an address, if it is open already. */
  known(address: Address): Target | undefined {
    return this.#open.get(this.#keyOf(address));
  }

  /** A connection to each machine with unsynced writes, or only to this host's. */
  unsynced(host?: string): readonly Target[] {
    const found = [...this.#open.values()].filter(
      ({ machine, address }) => machine.unsynced.length > 0 && (host === undefined || address.name === host),
    );
    return [...new Map(found.map(target => [target.machine, target])).values()];
  }

  /** Forgets a connection so that the next task opens a new one (meta: reset_connection, reboot). */
  async reset(target: Target): Promise<void> {
    for (const [key, known] of this.#open) if (known === target && this.#open.delete(key)) this.#byAddress.delete(key);
    for (const [key, known] of this.#byLogin) if (known === target) this.#byLogin.delete(key);
    await target.connection.close();
  }

  /** Closes every connection to a machine that is rebooting. */
  async leave(machine: Machine): Promise<void> {
    const there = [...this.#open.values(), ...this.#byLogin.values()].filter(target => target.machine === machine);
    await Promise.all([...new Set(there)].map(target => this.reset(target)));
  }

  async close(): Promise<void> {
    const all = await Promise.allSettled(this.#byAddress.values());
    const connections = new Set(all.flatMap(one => (one.status === 'fulfilled' ? [one.value.connection] : [])));
    await Promise.allSettled([...connections].map(connection => connection.close(true)));
  }

  /** Everything that a connection depends on: not the host's name. */
  #keyOf(address: Address): string {
    let key = this.#keys.get(address);
    if (key === undefined) {
      const { name: _name, timeoutMs: _timeoutMs, ...where } = address;
      this.#keys.set(address, (key = JSON.stringify(where)));
    }
    return key;
  }

  async #connect(address: Address, usedBy: Set<string>): Promise<Target> {
    const connection = await this.#connector.connect(address, this.#signal);
    const login = `${connection.target}\0${loginOf(address)}\0${connection.features ?? ''}`;
    const known = this.#byLogin.get(login);
    if (known) {
      for (const host of usedBy) known.usedBy.add(host);
      this.#usedBy.set(this.#keyOf(address), known.usedBy);
      await connection.close(true);
      return known;
    }
    let machine = this.#machines.get(connection.target);
    if (!machine) this.#machines.set(connection.target, (machine = new Machine(connection.target)));
    const target: Target = { machine, connection, address, usedBy, opened: new Set([becomeKey(undefined)]) };
    this.#byLogin.set(login, target);
    return target;
  }
}
