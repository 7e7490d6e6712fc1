import type { Clock } from '../../../src/model/clock.ts';

interface Alarm {
  readonly at: number;
  readonly order: number;
  readonly ring: () => void;
}

/** Time that passes only when nobody has anything left to do: hours of waiting take milliseconds, and the same way each time. */
export class SimulatedTime implements Clock {
  #tick = 0;
  #order = 0;
  readonly #alarms: Alarm[] = [];

  now(): Date {
    return new Date(this.#tick);
  }
  tick(): number {
    return this.#tick;
  }
  wait(durationMs: number, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    return new Promise(ring => this.at(this.#tick + durationMs, ring));
  }
  at(tick: number, ring: () => void): void {
    const alarm = { at: tick, order: this.#order++, ring };
    let index = this.#alarms.length;
    while (index > 0 && isLater(alarm, this.#alarms[index - 1]!)) index--;
    this.#alarms.splice(index, 0, alarm);
  }

  /** Lets time pass until the work is done. */
  async until<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    let idle = 0;
    const end = (): void => void (isDone = true);
    work.then(end, end);
    for (;;) {
      // Longer than any chain of promises between two answers.
      for (let turn = 0; turn < 50; turn++) await undefined;
      if (isDone) break;
      const next = this.#alarms.pop();
      if (next === undefined) {
        idle += 1;
        if (idle > 10_000) throw new Error('everybody waits for somebody else');
        continue;
      }
      idle = 0;
      this.#tick = next.at;
      next.ring();
    }
    return work;
  }
}
/** The last one in the list rings next. */
const isLater = (one: Alarm, other: Alarm): boolean => one.at > other.at || (one.at === other.at && one.order > other.order);
