/** A first-come, first-served queue for each key, within one run. Waiting ends when the run is interrupted. */
export class PermitQueue {
  readonly #signal: AbortSignal;
  readonly #last = new Map<string, Promise<unknown>>();
  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Resolves to the function that admits the next waiter. */
  async take(key: string, waiting: () => void): Promise<() => void> {
    const before = this.#last.get(key);
    const turn = Promise.withResolvers<void>();
    this.#last.set(key, turn.promise);
    const free = (): void => {
      if (this.#last.get(key) === turn.promise) this.#last.delete(key);
      turn.resolve();
    };
    if (!before) return free;
    waiting();
    const over = Promise.withResolvers<never>();
    const stop = (): void => over.reject(this.#signal.reason as Error);
    this.#signal.addEventListener('abort', stop, { once: true });
    try {
      this.#signal.throwIfAborted();
      await Promise.race([before, over.promise]);
      return free;
    } catch (error) {
      // The next waiter inherits this waiter's predecessor.
      void before.then(free);
      throw error;
    } finally {
      this.#signal.removeEventListener('abort', stop);
    }
  }
}
