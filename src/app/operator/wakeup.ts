import { unlessAborted } from '../../model/abort.ts';
import type { Clock } from '../../model/clock.ts';

/** Wakes a waiting loop. A notification that arrives while the loop is busy ends its next wait immediately. */
export class Wakeup {
  #notified = Promise.withResolvers<void>();

  notify(): void {
    this.#notified.resolve();
  }

  /** Resolves on a notification, on timeout, or when the signal is aborted. */
  async wait(clock: Clock, durationMs: number, signal: AbortSignal): Promise<void> {
    const timer = new AbortController();
    const time = clock.wait(durationMs, timer.signal).catch(() => undefined);
    await unlessAborted(Promise.race([this.#notified.promise, time]), signal).catch(() => undefined);
    timer.abort();
    this.#notified = Promise.withResolvers();
  }
}
