import type { StepResult, StepName } from './entry.ts';

/** The file edits that earlier invocations may have made, each with a digest of the expected content. */
export class EditHistory {
  /** By edit and host, oldest first. */
  readonly #made = new Map<string, string[]>();
  /** While an invocation is read: the edits whose step has not ended, by host. */
  readonly #unanswered = new Map<string, Map<string, string[]>>();

  sent(host: string, edit: string, after: string): void {
    const ofHost = this.#unanswered.get(host) ?? new Map<string, string[]>();
    this.#unanswered.set(host, ofHost.set(edit, [...(ofHost.get(edit) ?? []), after]));
  }
  ended({ host, edit }: StepName, { failed }: StepResult): void {
    // A failed edit writes nothing, and ends its chain.
    if (failed) this.#unanswered.delete(host);
    else if (edit !== undefined) this.#keep(host, edit);
  }
  endInvocation(): void {
    for (const [host, edits] of this.#unanswered) for (const edit of edits.keys()) this.#keep(host, edit);
  }
  #keep(host: string, edit: string): void {
    const ofHost = this.#unanswered.get(host);
    this.#made.set(`${edit} ${host}`, [...(this.#made.get(`${edit} ${host}`) ?? []), ...(ofHost?.get(edit) ?? [])]);
    ofHost?.delete(edit);
  }

  take({ host, edit }: StepName): string | undefined {
    return this.#made.get(`${edit} ${host}`)?.shift();
  }
}
