import { KplayError } from '../../model/errors.ts';
import { place, type Source } from '../../model/source.ts';
import { type Component, CONDITIONS, type Inspection, type Process, viewIn } from './guard.ts';
import { type Act, GATE_MS, PAUSE_MS, type PermitOptions, SETTLE_MS } from './permit-types.ts';
import type { Permits } from './permits.ts';
import { keyOf, type RequiredPermit } from './required-permits.ts';
import { PATIENCE_MS, type Turn, Turns } from './turns.ts';

/** How long all hosts wait for a member that restarts. After that its host continues alone, because a later task may start it. */
const RESTART_MS = 20_000;
/** How long the check after one action serves as the check before the next. */
const FRESH_MS = 2_000;

export interface PacedAct extends Act {
  readonly task: { readonly name: string; readonly at: Source };
}
/** A member that an action of this run took down. */
export interface Outage {
  readonly on: string;
  /** Waits until the member has recovered. On timeout, throws E_GUARD with the name of the task. */
  recovery(waiting: (reason: string) => void): Promise<void>;
}
export interface PacerOptions extends Pick<PermitOptions, 'clock' | 'signal' | 'overrides'> {
  /** Shared by the whole run, by guard and group. */
  readonly outages: Map<string, Outage>;
  readonly warn: (message: string, at: Source) => void;
}
/** An action, and the member that it may harm. */
type Action = PacedAct & RequiredPermit;

/** Paces actions on the members of one group: one member at a time, and each as healthy afterwards as it was before. */
export class Pacer {
  readonly #component: Component;
  readonly #options: PacerOptions;
  readonly #permits: Permits;
  readonly #turns: Turns;
  readonly #inspections = new Map<string, Inspection>();
  readonly #confirmedAt = new Map<string, number>();
  readonly #processes = new Map<string, Promise<readonly Process[] | undefined>>();
  /** Members that stayed unhealthy for longer than an election takes. They are not waited for again. */
  readonly #degraded = new Set<string>();
  /** Members are inspected at the same time, and queue in the order of their arrival. */
  #arrivals = Promise.resolve();

  constructor(component: Component, options: PacerOptions, permits: Permits) {
    this.#component = component;
    this.#options = options;
    this.#permits = permits;
    this.#turns = new Turns(options, permits);
  }

  /** `work` receives whether it is paced. A member that is already down needs no pacing. */
  async run<T>(action: Action, work: (isPaced: boolean) => Promise<T>): Promise<T> {
    const held = this.#permits.heldBy(action.host, action);
    if (held.includes(action.on)) return this.unpaced(() => work(false));
    const [earlier, found] = [this.#arrivals, this.#inspections.get(action.on) ?? this.#find(action)];
    this.#arrivals = Promise.allSettled([earlier, found]).then(() => undefined);
    const seen = await found;
    if (seen === undefined || (seen.condition === 'failing' && this.#degraded.has(action.on))) return this.unpaced(() => work(false));
    const { failure } = this.#permits;
    await earlier;
    // A host that holds the permit needs no turn: all others already wait for it.
    let turn = held.length > 0 ? undefined : await this.#take(action, seen);
    try {
      if (this.#permits.failure !== failure) throw this.#permits.failure;
      if (turn?.isAfterOthers !== false) this.#confirmedAt.clear();
      const before = await this.#checkBefore(action);
      if (before !== undefined && before.condition !== 'failing') {
        const [done] = await Promise.allSettled([work(true)]);
        if (!(await this.#checkAfter(action, before))) {
          this.#continueAlone(action, before, turn);
          turn = undefined;
        }
        if (done.status === 'rejected') throw done.reason;
        return done.value;
      }
    } finally {
      turn?.end();
    }
    return this.unpaced(() => work(false));
  }

  /** An unchecked action invalidates the cached observations. */
  async unpaced<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } finally {
      this.#confirmedAt.clear();
      this.#processes.clear();
    }
  }

  /** The component's processes on the member; undefined if they cannot be inspected. */
  processes({ on, ask }: Pick<Action, 'on' | 'ask'>): Promise<readonly Process[] | undefined> {
    const known = this.#processes.get(on) ?? ask.view(on, this.#component.program, 'running').then(view => viewIn(view)?.processes);
    this.#processes.set(on, known);
    return known;
  }

  release(): Promise<void> {
    return this.#turns.release();
  }

  #take(action: Action, seen: Inspection): Promise<Turn> {
    const overtakes = async (holder: string, down: readonly string[]): Promise<boolean> => {
      const now = await this.#inspect(action);
      if (now?.down.some(member => !down.includes(member))) return false;
      const advice = 'If the task cannot stop a member, or waits for other hosts, set `guard: none` on it';
      this.#warn(
        action,
        `${holder} is still running after ${PATIENCE_MS / 1000} s and no member is down, so ${action.on} starts in parallel. ${advice}`,
      );
      return true;
    };
    return this.#turns.take({ ...action, seen, title: `task "${action.task.name}"`, overtakes });
  }

  /** Inspects the member, and waits for it if another run may be restarting it. */
  async #find(action: Action): Promise<Inspection | undefined> {
    const { clock, signal } = this.#options;
    const { guard, on, ask, waiting } = action;
    const until = clock.tick() + RESTART_MS;
    for (;;) {
      const found = await this.#inspect(action);
      if (found || this.#degraded.has(on) || !(await ask.isLocked(on, guard.name))) return found;
      if (clock.tick() > until) this.#degraded.add(on);
      waiting(`waiting for health: another run may be restarting ${on}`);
      await clock.wait(PAUSE_MS, signal);
    }
  }

  async #inspect({ on, group, ask }: Action): Promise<Inspection | undefined> {
    const found = await this.#component.inspect(on, group, ask);
    this.#confirmedAt.delete(on);
    if (found?.confirm) {
      this.#inspections.set(on, found);
      this.#degraded.delete(on);
    } else this.#inspections.delete(on);
    return found;
  }

  /** The member's condition once the cluster has settled. Throws E_GUARD where this run has taken another member down. */
  async #checkBefore(action: Action): Promise<Inspection | undefined> {
    const { clock, signal, outages, overrides } = this.#options;
    const { guard, on, waiting } = action;
    const outage = outages.get(keyOf(action));
    if (outage && outage.on !== on && !overrides.has(`${guard.name}@${on}`)) await outage.recovery(waiting);
    await this.#permits.awaitOwed(action, action);
    const known = this.#inspections.get(on);
    if (known && clock.tick() < (this.#confirmedAt.get(on) ?? -Infinity) + FRESH_MS) return known;

    const until = clock.tick() + SETTLE_MS;
    // A degraded cluster is slow to inspect, so the cached inspection is only confirmed.
    let now = known?.down.some(member => this.#degraded.has(member)) && (await known.confirm?.()) ? known : await this.#inspect(action);
    for (; now !== undefined; now = await this.#inspect(action)) {
      const unhealthy = [...(now.confirm ? [] : [on]), ...now.down].filter(member => !this.#degraded.has(member));
      if (unhealthy.length === 0) break;
      if (clock.tick() > until) {
        for (const member of unhealthy) this.#degraded.add(member);
        this.#warnOfRisk(action, now);
        break;
      }
      waiting(`waiting for health: ${unhealthy.join(', ')}`);
      await clock.wait(PAUSE_MS, signal);
    }
    return now;
  }

  #warnOfRisk(action: Action, { condition, down }: Inspection): void {
    const subject = `${this.#component.title} on ${action.on}`;
    if (condition === 'unknown')
      this.#warn(action, `cannot probe the health of ${subject}, so only its process is checked after each action. With TLS, use --become`);
    else if (condition !== 'failing')
      this.#warn(action, `${down.join(', ')} not healthy: pacing cannot prevent this task from stopping ${subject} too`);
  }

  async #checkAfter(action: Action, before: Inspection): Promise<boolean> {
    const { clock, signal, overrides } = this.#options;
    signal.throwIfAborted();
    if (await before.confirm?.()) {
      this.#confirmedAt.set(action.on, clock.tick());
      return true;
    }
    this.#confirmedAt.clear();
    this.#processes.clear();
    return overrides.has(`${action.guard.name}@${action.on}`) || this.#recovers(action, before, clock.tick() + RESTART_MS);
  }

  async #recovers(action: Action, before: Inspection, until: number): Promise<boolean> {
    const { clock, signal } = this.#options;
    for (;;) {
      const now = await this.#inspect(action);
      if (now && CONDITIONS.indexOf(now.condition) >= CONDITIONS.indexOf(before.condition)) return true;
      if (clock.tick() > until) return false;
      action.waiting(`waiting for health: ${this.#component.title} on ${action.on}`);
      await clock.wait(PAUSE_MS, signal);
    }
  }

  /** The host keeps its turn until the end of the play. No other member is touched until this one recovers, even if the host fails. */
  #continueAlone(action: Action, before: Inspection, turn: Turn | undefined): void {
    const { clock, outages } = this.#options;
    const { guard, group, on, ask, host, task } = action;
    const what = `task "${task.name}" (${place(task.at)}) stopped ${this.#component.title} on ${on}`;
    let until: number | undefined;
    const outage: Outage = {
      on,
      recovery: async waiting => {
        if (!(await this.#recovers({ ...action, waiting }, before, (until ??= clock.tick() + GATE_MS))))
          throw new KplayError('E_GUARD', `${guard.name}: ${what}, and it did not recover within ${GATE_MS / 1000} s`, {
            hint:
              `no other member was stopped. Recover the member on ${on} (see docker logs or journalctl) before you run again; ` +
              'if it is meant to stay stopped, set `guard: none` on the task',
          });
        if (outages.get(keyOf(action)) === outage) outages.delete(keyOf(action));
      },
    };
    outages.set(keyOf(action), outage);
    this.#warn(action, `${what}: ${host} continues alone, and the other members wait until it recovers`);
    const granted = { permit: 'granted', down: before.down, idle: before.condition === 'unknown' } as const;
    this.#permits.adopt(host, { guard, group, on, scope: 'play', ask, granted, free: () => turn?.end(), recovery: outage.recovery });
  }

  #warn({ guard, task }: Action, message: string): void {
    this.#options.warn(`${guard.name}: ${message}`, task.at);
  }
}
