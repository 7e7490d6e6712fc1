import type { ModuleExecution } from '../execution.ts';
import { withJournaledEdits } from '../journal-edits.ts';
import type { Stage } from '../pipeline.ts';
import { isNondeterministic, isReevaluated } from '../resume/step-name.ts';
import { JournalStep } from '../resume/step.ts';

/**
 * Records the execution in the journal. A resumed run starts at the top of the playbook and gets the recorded result of each completed
 * step from here, so registered variables, handlers, rescues and includes come out as before.
 */
export const recordInJournal: Stage<ModuleExecution> = (execution, next) => {
  const { journal } = execution.context;
  if (!journal || (isReevaluated(execution) && !isNondeterministic(execution))) return next(execution);
  const module = withJournaledEdits(execution.module, execution.args, execution.host.name, journal);
  return new JournalStep(execution, journal).replayOrRun(retryState => next({ ...execution, module, retryState }));
};
