import type { FailureSpan } from '../journal/entry.ts';

/** A task failed on this host; a rescue may catch it. `fatal`: if none does, no later batch or play may start. */
export class HostFailed extends Error {
  readonly fatal: boolean;
  /** Where a resumed run continues if nothing catches the failure. Set by the enclosing blocks. */
  setback: FailureSpan | undefined;
  constructor(message: string | undefined, fatal = false) {
    super(message);
    this.fatal = fatal;
  }
}
/** The host is out of the play: unreachable, `meta: end_host`. Nothing catches it. */
export class HostEnded extends Error {}
/** The play ends for all hosts: `meta: end_play`, max_fail_percentage. */
export class PlayEnded extends Error {}
