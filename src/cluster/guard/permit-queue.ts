/** Who wants the same thing in one run gets it first come, first served; an interrupted run waits no longer. */
export class PermitQueue {
  readonly #signal: AbortSignal;
  readonly #last = new Map<string, Promise<unknown>>();
  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** Resolves to the function that lets the next one in. */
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
      // Whoever comes next waits for the one that this one waited for.
      void before.then(free);
      throw error;
    } finally {
      this.#signal.removeEventListener('abort', stop);
    }
  }
}
