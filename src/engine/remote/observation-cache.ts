import type { Clock } from '../../model/clock.ts';
import type { Probe, ProbeKind } from '../../model/probe.ts';
import { interned } from '../../model/text/interned.ts';
import type { LookAheadPolicy } from '../look-ahead-policy.ts';

/** What an observation depends on: the machine, and the probe's user, environment and working directory. */
export interface ObservationScope {
  readonly target: string;
  /** Become user, environment, chdir. */
  readonly identity: string;
}
/** A change in progress. Until it ends, only probes queued behind it on the same machine are valid. */
export interface Act {
  readonly target: string;
  readonly reach: 'host' | 'world';
  /** The change has certainly ended by then. */
  readonly untilTick?: number;
}
/** Taken when a probe is sent, to decide later whether its result is still valid. */
export interface Stamp {
  readonly target: string;
  readonly targetEpoch: number;
  readonly worldEpoch: number;
  readonly waits: number;
  readonly tick: number;
  /** A change was running at the same time, so the result is never valid. */
  readonly tainted: boolean;
}
/** The machines whose observations were invalidated by changes and waits. */
export interface Invalidation {
  readonly targets: readonly string[];
  readonly isAll: boolean;
}
interface Held {
  readonly stamp: Stamp;
  readonly seen: unknown;
}

/** The maximum age of an observation that leads to a change. */
const RECENT_MS = 5_000;

/**
 * The maximum age of an observation that shows nothing to do: one pass over the batch. With less, a run over very many hosts could never
 * use what it prefetched.
 */
const maxAgeMs = (hosts: number): number => Math.min(Math.max(RECENT_MS, hosts * 100), 600_000);

const mapIn = <V>(outer: Map<string, Map<string, V>>, key: string): Map<string, V> => {
  let inner = outer.get(key);
  if (!inner) outer.set(key, (inner = new Map()));
  return inner;
};

/** The observations of all machines, and whether each is still valid (docs/concepts/look-ahead.md, rules 2, 3 and 5). */
export class ObservationCache {
  /** By target, identity, kind and subject. */
  readonly #held = new Map<string, Map<string, Map<string, Map<string, Held>>>>();
  readonly #epochs = new Map<string, number>();
  readonly #acting = new Set<Act>();
  /** Since the last call of `takeInvalidation`. */
  #voided = { targets: new Set<string>(), isAll: false };
  #world = 0;
  #waits = 0;
  #maxAgeMs = maxAgeMs(1);
  readonly #clock: Clock;
  readonly #policy: LookAheadPolicy;

  constructor(clock: Clock, policy: LookAheadPolicy) {
    this.#clock = clock;
    this.#policy = policy;
  }

  /** Called with the size of each new batch. */
  enter(hosts: number): void {
    this.#maxAgeMs = maxAgeMs(hosts);
  }

  begin(target: string, reach: Act['reach'], limitMs?: number): Act {
    const act = { target, reach, ...(limitMs !== undefined && { untilTick: this.#clock.tick() + limitMs }) };
    this.#acting.add(act);
    this.#invalidate(act);
    this.#note(act);
    return act;
  }
  end(act: Act): void {
    this.#acting.delete(act);
    this.#note(act);
  }

  /** Call after waiting for something to change: invalidates all observations. */
  passed(): void {
    this.#waits += 1;
    this.#voided.isAll = true;
  }

  /** For other shards, which may have observed the same machines. A change that is still running is reported again. */
  takeInvalidation(): Invalidation {
    for (const act of this.#acting) if (this.#goesOn(act)) this.#note(act);
    const { targets, isAll } = this.#voided;
    this.#voided = { targets: new Set(), isAll: false };
    return { targets: isAll ? [] : [...targets], isAll };
  }
  void({ targets, isAll }: Invalidation): void {
    for (const target of targets) this.#invalidate({ target, reach: 'host' });
    if (isAll) this.#world += 1;
  }

  /** Called before a probe is sent. `behind`: the act that runs before it in the same shell. */
  stamp(target: string, behind?: Act): Stamp {
    return {
      target,
      targetEpoch: this.#epochs.get(target) ?? 0,
      worldEpoch: this.#world,
      waits: this.#waits,
      tick: this.#clock.tick(),
      tainted: [...this.#acting].some(act => act !== behind && this.#goesOn(act) && (act.target === target || act.reach === 'world')),
    };
  }

  put(observationScope: ObservationScope, { kind, subject }: Probe, stamp: Stamp, seen: unknown): void {
    const subjects = mapIn(mapIn(mapIn(this.#held, observationScope.target), observationScope.identity), kind.name);
    subjects.set(interned(subject), { stamp, seen });
  }

  /** The observation, if it is still valid. It may be an Error. */
  get(observationScope: ObservationScope, { kind, subject }: Probe): { readonly seen: unknown } | undefined {
    const held = this.#subjects(observationScope, kind)?.get(subject);
    return held && this.#valid(held.stamp) ? held : undefined;
  }

  tick(): number {
    return this.#clock.tick();
  }

  /** Removes observations that were too old to act on at `tick`, and returns whether there were any. */
  outdate(observationScope: ObservationScope, probes: readonly Probe[], tick: number): boolean {
    let some = false;
    for (const { kind, subject } of probes) {
      const subjects = this.#subjects(observationScope, kind);
      const held = subjects?.get(subject);
      if (held && tick - held.stamp.tick > RECENT_MS) some = subjects!.delete(subject);
    }
    return some;
  }

  /** Called at the end of a batch. */
  clear(): void {
    this.#held.clear();
  }

  #subjects({ target, identity }: ObservationScope, kind: ProbeKind): Map<string, Held> | undefined {
    return this.#held.get(target)?.get(identity)?.get(kind.name);
  }
  #goesOn({ untilTick }: Act): boolean {
    return untilTick === undefined || this.#clock.tick() <= untilTick;
  }
  #valid({ target, targetEpoch, worldEpoch, waits, tick, tainted }: Stamp): boolean {
    if (this.#policy.ages && (waits !== this.#waits || this.#clock.tick() - tick > this.#maxAgeMs)) return false;
    if (this.#policy.actsVoidTheirTarget && targetEpoch !== (this.#epochs.get(target) ?? 0)) return false;
    return !tainted && (!this.#policy.actsMayVoidAll || worldEpoch === this.#world);
  }
  #note({ target, reach }: Act): void {
    this.#voided.targets.add(target);
    this.#voided.isAll ||= reach === 'world';
  }
  #invalidate({ target, reach }: Act): void {
    this.#epochs.set(target, (this.#epochs.get(target) ?? 0) + 1);
    if (reach === 'world') this.#world += 1;
  }
}
