import type { Diagnostic } from '../model/errors.ts';
import type { Emit } from '../model/event.ts';
import type { System } from './system.ts';

/** The input and output of a running command. */
export interface Io extends Pick<System, 'terminal' | 'daemon' | 'version'> {
  /** Sends an event, stamped with the time, to every report of this run. */
  readonly emit: Emit;
  /** True if no report shows the results of tasks that succeeded. */
  readonly resultsUnread: boolean;
  /** Aborted, with a KplayError as its reason, when the user stops the run. */
  readonly signal: AbortSignal;
  /** Prints the command's own output: listings, facts, rendered text. */
  readonly write: (text: string) => void;
  /** Prints diagnostics, each with its source line. */
  readonly diagnose: (diagnostics: readonly Diagnostic[]) => void;
}
