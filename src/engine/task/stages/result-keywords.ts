import { factsIn, failure, isFailed, isSkipped, isUnreachable, type Result, type ResultKeywords } from '../../result/result.ts';
import { keywordsOf, type TaskOnHost } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';

/** Turns an error in the task's own templates into a failed result, and adds `ignore_errors`, `no_log` and their like to every result. */
export const applyResultKeywords: Stage<TaskExecution> = async (execution, next) => {
  let result: Result;
  try {
    result = await next(execution);
  } catch (error) {
    result = { ...failure(error), unevaluated: true };
  }
  return withResultKeywords(execution, result);
};

export const withResultKeywords = (subject: TaskOnHost, result: Result): Result => ({
  ...result,
  keywordValues: resultKeywords(subject, result),
});

/** A skipped task's keywords may be undefined. A failed task's may be too, and its own error is then the one to report. */
const resultKeywords = (subject: TaskOnHost, result: Result): ResultKeywords => {
  const { task, context } = subject;
  const keywords = keywordsOf(subject);
  const delegate = isSkipped(result) ? undefined : keywords.delegateShown();
  const diff = task.diff && keywords.flagIfDefined('diff', context.mode.diff);
  const storesFacts = delegate !== undefined && factsIn(result.fields) !== undefined;
  return {
    ignoreErrors: isFailed(result) && keywords.flagIfDefined('ignoreErrors') === true,
    ignoreUnreachable: isUnreachable(result) && keywords.flagIfDefined('ignoreUnreachable') === true,
    // If in doubt, hide the result. A loop without items has nothing to hide.
    noLog: keywords.flagIfDefined('noLog', context.config.noLog) ?? !(isSkipped(result) && 'results' in result.fields),
    delegate,
    ...(storesFacts && { delegateFacts: task.loop ? keywords.untemplatedFlag('delegateFacts') : keywords.flag('delegateFacts') }),
    ...(diff !== undefined && { diff }),
    ...(task.debugger && { debugger: keywords.textIfDefined('debugger') }),
  };
};
