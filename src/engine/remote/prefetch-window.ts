/**
 * How far ahead it pays to prefetch. An act makes everything prefetched worthless: where every task acts, only the next execution is worth it; where none does,
 * one request can serve them all. This affects speed only.
 */
export class PrefetchWindow {
  #executions = Number.POSITIVE_INFINITY;
  #isForChain = false;

  /** A difference was found and acted on. */
  acted(): void {
    this.#executions = 1;
  }
  /** A chain may follow: the next request is for that many at least. */
  widen(executions: number): void {
    this.#executions = Math.max(this.#executions, executions);
    this.#isForChain = true;
  }
  get isForChain(): boolean {
    return this.#isForChain;
  }
  /** Nothing has acted yet, so everything that follows has been prefetched. */
  get endless(): boolean {
    return this.#executions === Number.POSITIVE_INFINITY;
  }
  /** How many executions (tasks or loop items) to prefetch now: four times as many after each request that no act followed. */
  next(): number {
    const executions = this.#executions;
    this.#executions *= 4;
    this.#isForChain = false;
    return executions;
  }
}
