import { failure, isFailed, isSkipped, isUnreachable, type Result, type ResultKeywords } from '../../result/result.ts';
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

export const withResultKeywords = (subject: TaskOnHost, result: Result): Result => {
  try {
    return { ...result, keywordValues: resultKeywords(subject, result) };
  } catch (error) {
    return failure(error);
  }
};

const resultKeywords = (subject: TaskOnHost, result: Result): ResultKeywords => {
  const keywords = keywordsOf(subject);
  return {
    ignoreErrors: isFailed(result) && keywords.flag('ignoreErrors'),
    ignoreUnreachable: isUnreachable(result) && keywords.flag('ignoreUnreachable'),
    noLog: keywords.flag('noLog', subject.context.config.noLog),
    delegate: isSkipped(result) ? undefined : keywords.delegateShown(),
    ...(subject.task.diff && { diff: keywords.flag('diff') }),
  };
};
