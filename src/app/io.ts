import type { Diagnostic } from '../model/errors.ts';
import type { Emit } from '../model/event.ts';
import type { System } from './system.ts';

/** How the work behind a command talks to the outside. */
export interface Io extends Pick<System, 'terminal' | 'daemon' | 'version'> {
  /** Sends an event, stamped with the time, to every report of this run. */
  readonly emit: Emit;
  /** No report tells what a task returned unless it failed. */
  readonly resultsUnread: boolean;
  /** Aborted, with a KplayError as its reason, when the user stops the run. */
  readonly signal: AbortSignal;
  /** Prints what was asked for: listings, facts, rendered text. */
  readonly write: (text: string) => void;
  /** Prints what a check found, each with the line of source it is about. */
  readonly diagnose: (diagnostics: readonly Diagnostic[]) => void;
}
