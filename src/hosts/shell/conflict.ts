import { KplayError } from '../../model/errors.ts';
import type { Output } from '../../model/module.ts';

/*
 * A step that finds a file changed since it was observed leaves the file alone, prints CONFLICT_MESSAGE and the file's name on stderr, and exits with
 * CONFLICT_STATUS. The engine then observes again.
 */

/** EX_TEMPFAIL of sysexits.h. */
export const CONFLICT_STATUS = 75;
export const CONFLICT_MESSAGE = 'not written, because another process changed it after kplay read it: ';

/** E_CONFLICT, if that is how a step ended. */
export const conflictIn = ({ rc, stderr }: Output): KplayError | undefined => {
  if (rc !== CONFLICT_STATUS) return undefined;
  const name = stderr.toString().split(CONFLICT_MESSAGE)[1]?.trimEnd();
  if (name === undefined) return undefined;
  return new KplayError('E_CONFLICT', `${name} was not written, because another process changed it after kplay read it`, {
    hint: 'stop the process that writes to the file, or run the task again after that process has finished',
  });
};

export const isConflict = (error: unknown): error is KplayError => error instanceof KplayError && error.code === 'E_CONFLICT';
