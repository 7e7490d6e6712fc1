import type { GuardClient } from './guard.ts';
import { type PacedAct, Pacer, type PacerOptions } from './pacer.ts';
import type { Permits } from './permits.ts';
import { type Groups, type IntendedAct, isDeclaredHarmless, keyOf, pacingGuards, type RequiredPermit } from './required-permits.ts';
import { mayAffect } from './used-paths.ts';

/** Paces every action on the hosts of a guarded group, unless it is proven or declared harmless. One instance for each batch of a play. */
export class Pacing {
  readonly #options: PacerOptions & Groups;
  readonly #permits: Permits;
  readonly #pacers = new Map<string, Pacer>();

  constructor(options: PacerOptions & Groups, permits: Permits) {
    this.#options = options;
    this.#permits = permits;
  }

  /** False if the action may run immediately, without `run`. */
  async concerns(act: IntendedAct, ask: () => GuardClient): Promise<boolean> {
    const { writes } = act;
    if (writes?.length === 0) return false;
    const members = pacingGuards(act, this.#options);
    if (writes === undefined) return members.length > 0;
    if (isDeclaredHarmless(act)) return false;
    for (const member of members) {
      // A write on a delegate outside the group cannot affect a member's files.
      if (act.delegate !== undefined && this.#options.nameIn(member.group, act.delegate) === undefined) continue;
      const processes = await this.#pacerOf(member).processes({ on: member.on, ask: ask() });
      if (processes === undefined || (processes.length > 0 && writes.some(path => mayAffect(path, processes)))) return true;
    }
    return false;
  }

  /** `work` receives whether other members wait for it. Throws E_GUARD instead if this run has stopped another member. */
  run<T>(act: PacedAct, work: (isPaced: boolean) => Promise<T>): Promise<T> {
    const within = ([member, ...rest]: readonly RequiredPermit[], isPaced: boolean): Promise<T> => {
      if (member === undefined) return work(isPaced);
      const pacer = this.#pacerOf(member);
      if (isDeclaredHarmless(act)) return pacer.unpaced(() => within(rest, false));
      return pacer.run({ ...act, ...member }, hasTurn => within(rest, isPaced || hasTurn));
    };
    return within(pacingGuards(act, this.#options), false);
  }

  /** At the end of the batch. */
  async close(): Promise<void> {
    await Promise.all([...this.#pacers.values()].map(pacer => pacer.release()));
  }

  #pacerOf(member: RequiredPermit): Pacer {
    const pacer = this.#pacers.get(keyOf(member)) ?? new Pacer(member.guard.component!, this.#options, this.#permits);
    this.#pacers.set(keyOf(member), pacer);
    return pacer;
  }
}
