import type { Result } from '../result/result.ts';

/** All later stages as one function. */
export type Next<Execution> = (execution: Execution) => Promise<Result>;

/** Calls `next` once, several times (loops, retries) or not at all (a false `when`), and may change the result on its way back. */
export type Stage<In, Out = In> = (execution: In, next: Next<Out>) => Promise<Result>;

/** Joins stages into one function, and has the compiler check that each accepts what the previous one hands on. */
export class Pipeline<In, Out = In> {
  readonly #endingWith: (last: Next<Out>) => Next<In>;
  private constructor(endingWith: (last: Next<Out>) => Next<In>) {
    this.#endingWith = endingWith;
  }

  static of<Execution>(): Pipeline<Execution> {
    return new Pipeline(last => last);
  }
  stage<After>(stage: Stage<Out, After>): Pipeline<In, After> {
    return new Pipeline(last => this.#endingWith(execution => stage(execution, last)));
  }
  end(last: Next<Out>): Next<In> {
    return this.#endingWith(last);
  }
}
