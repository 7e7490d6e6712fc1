import type { Result } from '../result/result.ts';

/** Where a host stands in a play: the path of child numbers through sections, blocks and includes. Compared in order. */
export type Position = readonly number[];

export const comparePositions = (a: Position, b: Position): number => {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) if (a[i] !== b[i]) return a[i]! - b[i]!;
  return a.length - b.length;
};

/** The hosts that take one task together, in the play's order. */
export class Round {
  readonly hosts: readonly string[];
  /** The hosts that failed in this round. */
  readonly failed = new Set<string>();
  /** The keys of the round's includes, in the order in which they were requested. */
  included = new Set<string>();
  /** Resolves when the last host has finished. */
  readonly ended: Promise<void>;
  readonly end: () => void;
  readonly #shared = new Map<string, unknown>();
  #left: number;
  #onFatal: (() => void) | undefined;

  /** `count`: how many of the hosts run in this process. */
  constructor(hosts: readonly string[], count = hosts.length) {
    this.hosts = hosts;
    this.#left = count;
    ({ promise: this.ended, resolve: this.end } = Promise.withResolvers<void>());
  }
  /** Made by the first host that asks, and the same for all. */
  shared<T>(key: string, make: () => T): T {
    if (!this.#shared.has(key)) this.#shared.set(key, make());
    return this.#shared.get(key) as T;
  }
  /** Runs the task once and shares its result. */
  once(work: () => Promise<Result>): Promise<Result> {
    return this.shared('once', work);
  }
  /** `failOthers` is called when the last host has finished. */
  failAll(failOthers: () => void): void {
    this.#onFatal = failOthers;
  }
  /** A host's failure in this round fails all hosts. */
  get isFatal(): boolean {
    return this.#onFatal !== undefined;
  }
  /** Called by each host when it has finished the task. */
  settle(): void {
    if (--this.#left === 0) this.onSettled();
  }
  protected onSettled(): void {
    this.#onFatal?.();
    this.end();
  }
}

/** The waiting hosts at the earliest position. They continue next. */
export interface Front {
  readonly position: Position;
  readonly hosts: readonly string[];
}

interface Waiting {
  readonly position: Position;
  readonly resume: (round: Round) => void;
  readonly reject: (reason: Error) => void;
}

/**
 * Ansible's `linear` strategy for hosts that run independently: no host passes a position before all others have reached it or a later one.
 * A detached host (one that holds a permit) continues alone, and the others do not wait for it.
 */
export class Lockstep {
  readonly #order: ReadonlyMap<string, number>;
  readonly #live: Set<string>;
  readonly #detached = new Set<string>();
  readonly #waiting = new Map<string, Waiting>();
  #ended: Error | undefined;
  #changed: PromiseWithResolvers<void> | undefined;

  constructor(hosts: readonly string[]) {
    this.#order = new Map(hosts.map((host, index) => [host, index]));
    this.#live = new Set(hosts);
  }

  arrive(host: string, position: Position): Promise<Round> {
    if (this.#ended) return Promise.reject(this.#ended);
    if (!this.#live.has(host)) return Promise.resolve(new Round([host]));
    return new Promise((resume, reject) => {
      this.#waiting.set(host, { position, resume, reject });
      this.#release();
    });
  }
  /** The host is out of the play. */
  leave(host: string): void {
    this.#live.delete(host);
    this.#detached.delete(host);
    this.#release();
  }
  detach(host: string): void {
    if (!this.#live.delete(host)) return;
    this.#detached.add(host);
    this.#release();
  }
  attach(host: string): void {
    if (this.#detached.delete(host)) this.#live.add(host);
  }
  /** Rejects all waiting hosts, now and later. */
  end(reason: Error): void {
    this.#ended = reason;
    for (const { reject } of this.#waiting.values()) reject(reason);
    this.#waiting.clear();
  }

  get ended(): Error | undefined {
    return this.#ended;
  }
  get isEmpty(): boolean {
    return this.#live.size + this.#detached.size === 0;
  }

  /** Resolves when all attached hosts are waiting, or all have left. After the first call, hosts continue only through `resume`. */
  async standstill(): Promise<void> {
    this.#changed ??= Promise.withResolvers();
    while (!this.isEmpty && !this.#allWait) await this.#changed.promise;
  }
  /** Undefined while a host is still running, or none is left. */
  front(): Front | undefined {
    if (!this.#allWait) return undefined;
    let first: Position | undefined;
    for (const { position } of this.#waiting.values()) if (!first || comparePositions(position, first) < 0) first = position;
    const hosts = [...this.#waiting].filter(([, { position }]) => comparePositions(position, first!) === 0).map(([host]) => host);
    return { position: first!, hosts: hosts.sort((a, b) => this.#order.get(a)! - this.#order.get(b)!) };
  }
  resume(round: Round): void {
    const waiting = round.hosts.flatMap(host => this.#waiting.get(host) ?? []);
    for (const host of round.hosts) this.#waiting.delete(host);
    // Deferred because the last host to arrive is not awaiting yet. If everything is prefetched, this is also the only point at which
    // signals, timers and output are handled.
    setImmediate(() => {
      for (const { resume } of waiting) resume(round);
    });
  }

  get #allWait(): boolean {
    return this.#waiting.size > 0 && this.#waiting.size >= this.#live.size;
  }
  #release(): void {
    if (this.#changed) {
      this.#changed.resolve();
      this.#changed = Promise.withResolvers();
      return;
    }
    const front = this.front();
    if (front) this.resume(new Round(front.hosts));
  }
}
