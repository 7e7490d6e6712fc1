import { lock, type OwnLocks, releaseLocks } from './locks.ts';
import { KplayError } from '../../model/errors.ts';
import type { GuardClient, Inspection } from './guard.ts';
import { PermitQueue } from './permit-queue.ts';
import type { PermitOptions } from './permit-types.ts';
import type { Permits } from './permits.ts';
import type { RequiredPermit } from './required-permits.ts';

/** How long to wait for an action before the next one may start in parallel, provided that no member has gone down. */
export const PATIENCE_MS = 60_000;
/** Locking costs several requests on each member, so consecutive turns share the locks. */
const IDLE_MS = 1_000;
/** The locks are renewed after this time, so that other runs see progress and can take their turn. */
const RENEW_MS = 5_000;

export interface TurnRequest extends RequiredPermit {
  readonly ask: GuardClient;
  readonly waiting: (reason: string) => void;
  /** The member's inspection from before the wait. */
  readonly seen: Inspection;
  /** The action's name in messages. */
  readonly title: string;
  /** Called when `holder` exceeds PATIENCE_MS. Resolves to whether this action starts in parallel. `down`: members to disregard. */
  readonly overtakes: (holder: string, down: readonly string[]) => Promise<boolean>;
}
export interface Turn {
  /** A permit holder or another run may have changed the cluster since the last turn. */
  readonly isAfterOthers: boolean;
  end(): void;
}
interface Running {
  readonly on: string;
  readonly title: string;
  readonly down: readonly string[];
  readonly ended: PromiseWithResolvers<void>;
  actions: number;
}
interface HeldLocks {
  readonly locks: OwnLocks;
  readonly permit: string;
  readonly ask: GuardClient;
  readonly at: number;
}

/** Serializes actions on the members of a group: each waits for the previous member, for a permit holder, and for other runs. */
export class Turns {
  readonly #options: Pick<PermitOptions, 'clock' | 'signal'>;
  readonly #permits: Permits;
  readonly #queue: PermitQueue;
  #last: Running | undefined;
  #actions = 0;
  /** Releases the place in the permit queue. */
  #freePermit: (() => void) | undefined;
  #locked: HeldLocks | undefined;
  #idle = new AbortController();

  constructor(options: Pick<PermitOptions, 'clock' | 'signal'>, permits: Permits) {
    this.#options = options;
    this.#permits = permits;
    this.#queue = new PermitQueue(options.signal);
  }

  /** Actions on one member share a turn. */
  async take(request: TurnRequest): Promise<Turn> {
    const { on, title, seen } = request;
    const free = await this.#queue.take('', () => undefined);
    this.#actions += 1;
    this.#idle.abort();
    try {
      const last = this.#last?.actions ? this.#last : undefined;
      if (last?.on === on) return this.#join(last, false);
      if (last) await this.#waitFor(last.ended.promise, `${last.title} on ${last.on}`, last.down, request);
      const hadPermit = this.#freePermit !== undefined;
      if (!hadPermit) await this.#reservePermit(request);
      const hasMetOthers = await this.#lock(request);
      this.#last = { on, title, down: seen.down, ended: Promise.withResolvers(), actions: 0 };
      return this.#join(this.#last, !hadPermit || hasMetOthers);
    } catch (error) {
      this.#leave();
      throw error;
    } finally {
      free();
    }
  }

  /** Releases the locks and the permit queue, unless an action is running. */
  async release(): Promise<void> {
    if (this.#options.signal.aborted) return;
    const free = await this.#queue.take('', () => undefined);
    try {
      if (this.#actions > 0) return;
      this.#idle.abort();
      const locked = this.#locked;
      this.#locked = undefined;
      if (locked) await releaseLocks(locked.locks, locked.permit, locked.ask);
      this.#freePermit?.();
      this.#freePermit = undefined;
    } finally {
      free();
    }
  }

  #join(running: Running, isAfterOthers: boolean): Turn {
    running.actions += 1;
    const end = (): void => {
      running.actions -= 1;
      if (running.actions === 0) running.ended.resolve();
      this.#leave();
    };
    return { isAfterOthers, end };
  }
  #leave(): void {
    this.#actions -= 1;
    if (this.#actions > 0) return;
    const idle = (this.#idle = new AbortController());
    const release = (): Promise<void> | undefined => (idle.signal.aborted ? undefined : this.release());
    // Both reject only on cancellation, and a lock expires with its shell.
    this.#options.clock
      .wait(IDLE_MS, idle.signal)
      .then(release)
      .catch(() => undefined);
  }

  /** False if the wait was abandoned, so that the action starts in parallel. */
  async #waitFor(ended: Promise<unknown>, holder: string, down: readonly string[], request: TurnRequest): Promise<boolean> {
    const { clock, signal } = this.#options;
    const timer = new AbortController();
    const interrupt = (): void => timer.abort(signal.reason);
    signal.addEventListener('abort', interrupt, { once: true });
    const hasEnded = ended.then(() => true);
    const endsWithin = (durationMs: number): Promise<boolean> =>
      Promise.race([hasEnded, clock.wait(durationMs, timer.signal).then(() => false)]);
    try {
      signal.throwIfAborted();
      if (await endsWithin(IDLE_MS)) return true;
      request.waiting(`waiting for ${holder} (${request.guard.name})`);
      for (let durationMs = PATIENCE_MS - IDLE_MS; !(await endsWithin(durationMs)); durationMs = PATIENCE_MS)
        if (await request.overtakes(holder, down)) return false;
      return true;
    } finally {
      signal.removeEventListener('abort', interrupt);
      timer.abort();
    }
  }

  async #reservePermit(request: TurnRequest): Promise<void> {
    const reserved = this.#permits.reserve(request, () => undefined);
    if (await this.#waitFor(reserved, 'the host that holds the permit', [], request)) this.#freePermit = await reserved;
    // The reservation rejects only when the run is interrupted.
    else reserved.then(free => free()).catch(() => undefined);
  }

  /** Returns whether another run was detected. Skips the hosts of members that are down: any two runs still overlap on the others. */
  async #lock({ guard, ask, waiting, seen: { peers, down }, overtakes }: TurnRequest): Promise<boolean> {
    const { clock, signal } = this.#options;
    // A permit holder already has the same lock. An overtaken action keeps its host's shell busy.
    const isCovered = this.#freePermit === undefined || (this.#locked && (this.#actions > 1 || clock.tick() < this.#locked.at + RENEW_MS));
    if (peers === undefined || isCovered) return false;
    const locks = this.#locked?.locks ?? { hosts: new Set(), ended: [] };
    const hosts = new Map([...peers.hosts].map(([member, host]) => [member, down.includes(member) ? undefined : host]));
    const rival = { reason: '', since: 0, isOvertaken: false };
    const givesUp = async (reason: string): Promise<boolean> => {
      if (reason !== rival.reason) Object.assign(rival, { reason, since: clock.tick() });
      if (clock.tick() < rival.since + PATIENCE_MS) return false;
      rival.since = clock.tick();
      return (rival.isOvertaken = await overtakes('another run', []));
    };
    this.#locked = undefined;
    const met = await lock({ permit: guard.name, peers: { ...peers, hosts }, ask, ownLocks: locks, clock, signal, waiting, givesUp });
    if ('permit' in met && !rival.isOvertaken) throw new KplayError('E_GUARD', `${guard.name}: ${met.why}`, { hint: met.hint });
    if ('permit' in met) return true;
    this.#locked = { locks, permit: guard.name, ask, at: clock.tick() };
    return met.hasMetOthers;
  }
}
