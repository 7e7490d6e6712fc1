import { failure, type Result } from '../result/result.ts';
import type { TaskExecution, TaskRun } from './execution.ts';
import { executeModule } from './modules/execute.ts';
import { Pipeline } from './pipeline.ts';
import { addInvocationToFailure, bindModule } from './stages/bind-module.ts';
import { resolveDelegate } from './stages/delegate.ts';
import { catchModuleErrors, intercept } from './stages/intercept.ts';
import { recordInJournal } from './stages/journal.ts';
import { expandLoop } from './stages/loop.ts';
import {
  cacheKeywords,
  evaluateWhen,
  resolveActionName,
  resolveNotify,
  resolvePackageManager,
  validateKeywords,
} from './stages/prepare.ts';
import { applyResultKeywords } from './stages/result-keywords.ts';
import { retry } from './stages/retry.ts';
import { collectArgumentSecrets, collectResultSecrets } from './stages/secrets.ts';

/** The path of one task on one host. The execution goes down this list, and its result comes back up. */
const runStages = Pipeline.of<TaskExecution>()
  .stage(expandLoop) // Everything below runs once per item.
  .stage(resolveDelegate)
  .stage(cacheKeywords)
  .stage(applyResultKeywords) // Errors below become failed results.
  .stage(resolveActionName)
  .stage(evaluateWhen)
  .stage(resolvePackageManager)
  .stage(validateKeywords)
  .stage(resolveNotify)
  .stage(bindModule)
  .stage(addInvocationToFailure)
  .stage(collectArgumentSecrets)
  .stage(recordInJournal) // A resumed run replays completed steps here.
  .stage(collectResultSecrets)
  .stage(retry) // Everything below runs once per attempt.
  .stage(catchModuleErrors)
  .stage(intercept) // A plan is made or enforced here.
  .end(executeModule);

/** Runs one task on one host. A KplayError becomes a failed or unreachable result. */
export const runTask = async (taskRun: TaskRun): Promise<Result> => {
  const { variables, host, task } = taskRun;
  host.prefetched.delete(task);
  try {
    return await runStages({ ...taskRun, scope: variables.scope(host, task) });
  } catch (error) {
    return failure(error);
  }
};
