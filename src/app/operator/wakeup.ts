import { unlessAborted } from '../../model/abort.ts';
import type { Clock } from '../../model/clock.ts';

/** Wakes up who waits. Rung while nobody does, it wakes the next one at once. */
export class Bell {
  #rung = Promise.withResolvers<void>();

  ring(): void {
    this.#rung.resolve();
  }

  /** Until it is rung, the time is up, or the signal is aborted. */
  async wait(clock: Clock, durationMs: number, signal: AbortSignal): Promise<void> {
    const heard = new AbortController();
    const time = clock.wait(durationMs, heard.signal).catch(() => undefined);
    await unlessAborted(Promise.race([this.#rung.promise, time]), signal).catch(() => undefined);
    heard.abort();
    this.#rung = Promise.withResolvers();
  }
}
