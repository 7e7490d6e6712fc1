import type { FailureSpan } from '../journal/entry.ts';
import type { Journal } from '../journal/journal.ts';
import type { HostState } from '../state/host-state.ts';

/** A failure within a block, and how many changes the host had made by then. */
export interface FailurePoint {
  readonly setback: FailureSpan;
  readonly changes: number;
}

/** Counts one host's steps, to record in the journal where a resumed run continues if the host fails. */
export class ResumeTracker {
  readonly #journal: Journal | undefined;
  readonly #host: HostState;
  #taskBegan: number;
  constructor(journal: Journal | undefined, host: HostState) {
    this.#journal = journal;
    this.#host = host;
    this.#taskBegan = this.steps;
  }

  get steps(): number {
    return this.#journal?.steps(this.#host.name) ?? 0;
  }
  beginTask(): void {
    this.#taskBegan = this.steps;
  }
  /** The current task, unless an inner block has already set the failure's span. */
  failurePoint(inner?: FailureSpan): FailurePoint {
    return { setback: inner ?? { from: this.#taskBegan, to: this.steps }, changes: this.#host.counts.changed };
  }
  /** A rescue or `always` that changed something may have undone the whole block. */
  afterBlock({ setback, changes }: FailurePoint, blockBegan: number): FailureSpan {
    return this.#host.counts.changed > changes ? { ...setback, undone: blockBegan } : setback;
  }
  end(setback = this.failurePoint().setback): void {
    this.#journal?.recordFailure(this.#host.name, setback);
  }
}
