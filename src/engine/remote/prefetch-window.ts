/**
 * How far ahead to prefetch. A change invalidates everything prefetched: if every task changes something, only the next execution is worth
 * it; if none does, one request can serve them all. This affects only speed.
 */
export class PrefetchWindow {
  #executions = Number.POSITIVE_INFINITY;
  #isForChain = false;

  /** A difference was found and acted on. */
  acted(): void {
    this.#executions = 1;
  }
  /** A chain may follow, so the next request covers at least this many executions. */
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
