import type { ErrorCode } from '../../../model/errors.ts';
import type { Source } from '../../../model/source.ts';
import type { Compilation } from '../compilation.ts';
import { isTemplate } from '../fields.ts';
import type { Play, Task } from '../types.ts';

/** A task of the playbook, with what is known about the way to it. */
export interface Visit {
  readonly task: Task;
  readonly play: Play;
  readonly handler: boolean;
  /**
   * Every run that does not fail before comes to this task, and fails if it fails. Its `when` (merged into the task) and its loop may still
   * keep it from running: see `certainlyRuns`.
   */
  readonly certainlyReached: boolean;
  /** A task before it may have written a file on the controller. */
  readonly afterControllerWrite: boolean;
}

/** Whether every run that gets this far evaluates the task's arguments, and fails if they do. */
export const certainlyRuns = ({ certainlyReached, task }: Visit): boolean =>
  certainlyReached && task.when.length === 0 && loopCertainlyRuns(task);
/** Loops over what is written there. A plugin may find nothing in its terms, as `with_subelements` does in an empty list. */
const OVER_ITS_ITEMS = ['loop', 'items', 'list'];
/** It has no loop, or one over a list that is certainly not empty. */
export const loopCertainlyRuns = ({ loop }: Task): boolean =>
  loop === undefined ||
  (OVER_ITS_ITEMS.includes(loop.style) &&
    Array.isArray(loop.items.value) &&
    loop.items.value.some(item => !Array.isArray(item) && !isTemplate(item)));

/** Reports a mistake that fails every host which gets there: an error where one certainly does, else a warning. */
export const report = (
  visit: Visit,
  { diagnostics }: Compilation,
  code: ErrorCode,
  at: Source,
  message: string,
  hint?: string,
  certain: boolean = certainlyRuns(visit),
): void => {
  if (certain) diagnostics.error(code, at, message, hint);
  else diagnostics.warn(code, at, message, hint);
};
