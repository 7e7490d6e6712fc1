import type { Clock } from '../../../model/clock.ts';
import type { ReusableConnection } from '../../../hosts/transport/connection.ts';
import type { HostKeys } from '../../../hosts/transport/ssh/host-keys.ts';
import type { LoginHandle } from '../../../hosts/transport/ssh/jumps.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';

/** A login that no run uses at the moment, with the connection over it if its last run left one. */
export interface IdleConnection {
  readonly handle: LoginHandle;
  readonly connection?: ReusableConnection;
  /** The variables that sshd was asked to set for the connection's shell. */
  readonly env?: Route['env'];
}

interface PoolEntry {
  readonly idle: IdleConnection;
  /** Aborted when the entry leaves the pool, which ends its timer. */
  readonly removed: AbortController;
  readonly expire: () => void;
}

/** Idle connections. Each is kept until its time is over or its link breaks. */
export class ConnectionPool {
  readonly #clock: Clock;
  readonly #onEmpty: () => void;
  readonly #entries = new Map<string, PoolEntry[]>();
  constructor(clock: Clock, onEmpty: () => void) {
    this.#clock = clock;
    this.#onEmpty = onEmpty;
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  add(key: string, idle: IdleConnection, keepMs: number): void {
    const { handle } = idle;
    if (handle.login.lostReason() !== undefined) return handle.release();
    const expire = (): void => {
      this.#remove(key, entry);
      handle.release();
    };
    const entry = { idle, removed: new AbortController(), expire };
    this.#entries.set(key, [...(this.#entries.get(key) ?? []), entry]);
    this.#clock.wait(keepMs, entry.removed.signal).then(expire, () => undefined);
    handle.login.client.once('close', expire);
  }

  /** Takes a connection whose host keys are still trusted. If they are not, there is none, and a new login will report why. */
  async takeTrusted(key: string, hostKeys: HostKeys): Promise<IdleConnection | undefined> {
    const idle = this.#take(key);
    if (!idle) return undefined;
    const { handle } = idle;
    try {
      for (const verified of handle.login.verifiedKeys) await hostKeys.verify(verified.identity, verified.key);
      return idle;
    } catch {
      handle.release();
      return undefined;
    }
  }

  /**
   * Takes back the login of a run. Without `keepMs`, it closes that login and all others with the same key, so that the next run logs in
   * again.
   */
  giveBack(key: string, handle: LoginHandle, keepMs: number | undefined): void {
    if (keepMs !== undefined) return this.add(key, { handle }, keepMs);
    handle.release();
    for (let other = this.#take(key); other; other = this.#take(key)) other.handle.release();
  }

  /** Takes the connection that was used last. It belongs to the caller from now on. */
  #take(key: string): IdleConnection | undefined {
    const entry = this.#entries.get(key)?.at(-1);
    if (entry) this.#remove(key, entry);
    return entry?.idle;
  }

  #remove(key: string, entry: PoolEntry): void {
    const others = (this.#entries.get(key) ?? []).filter(each => each !== entry);
    if (others.length > 0) this.#entries.set(key, others);
    else this.#entries.delete(key);
    entry.removed.abort();
    entry.idle.handle.login.client.off('close', entry.expire);
    if (this.isEmpty) this.#onEmpty();
  }
}
