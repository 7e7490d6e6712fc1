import type { Clock } from '../../../src/model/clock.ts';
import { clock } from './_shells.ts';

interface Waiter {
  readonly atMs: number;
  readonly ring: () => void;
}

/** A clock that only moves when a test advances it. */
export class ManualClock implements Clock {
  readonly now = clock.now;
  readonly #waiters = new Set<Waiter>();
  #nowMs = 0;

  tick(): number {
    return this.#nowMs;
  }

  wait(durationMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const waiter = { atMs: this.#nowMs + durationMs, ring: resolve };
      if (signal?.aborted) return reject(signal.reason as Error);
      this.#waiters.add(waiter);
      signal?.addEventListener('abort', () => {
        this.#waiters.delete(waiter);
        reject(signal.reason as Error);
      });
    });
  }

  /** Whether somebody waits until exactly then. */
  isAwaited(durationMs: number): boolean {
    return [...this.#waiters].some(({ atMs }) => atMs === this.#nowMs + durationMs);
  }

  advance(durationMs: number): void {
    this.#nowMs += durationMs;
    for (const waiter of this.#waiters) if (waiter.atMs <= this.#nowMs && this.#waiters.delete(waiter)) waiter.ring();
  }
}
