import { withTaint } from '../../../ansible/value/scope.ts';
import type { Value } from '../../../ansible/value/value.ts';
import { KplayError } from '../../../model/errors.ts';
import { firstFalseCondition, ResultVariables, withResult } from '../../evaluate/conditions.ts';
import { HIDDEN_ITEM, itemsOrFalseCondition, itemVars, labelOf, type LoopControl, loopControlOf } from '../../evaluate/loop.ts';
import { registerItemSecrets } from '../../evaluate/register-secrets.ts';
import {
  combine,
  failure,
  isFailed,
  isHidden,
  isUnreachable,
  outcomeOf,
  type Result,
  skipped,
  statusOf,
  withItemVars,
} from '../../result/result.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import type { Next, Stage } from '../pipeline.ts';
import { withResultKeywords } from './result-keywords.ts';

/** `loop` and `with_*`: runs the later stages for each item, reports each item, and combines the results. */
export const expandLoop: Stage<TaskExecution> = (execution, next) => (execution.task.loop ? runLoop(execution, next) : next(execution));

const runLoop = async (execution: TaskExecution, next: Next<TaskExecution>): Promise<Result> => {
  const end = new AbortController();
  try {
    const result = await runItems(execution, end.signal, next);
    // Without items, no later stage has evaluated the keywords.
    return result.keywordValues ? result : withResultKeywords(execution, result);
  } catch (error) {
    return withResultKeywords(execution, failure(error));
  } finally {
    end.abort();
  }
};

const runItems = async (execution: TaskExecution, loopEnds: AbortSignal, next: Next<TaskExecution>): Promise<Result> => {
  const { context, host, task, info, scope } = execution;
  const { templating: templar, secrets, io } = context;
  const { value: items, tainted } = withTaint(scope, () => itemsOrFalseCondition(task, scope, templar));
  if (typeof items !== 'object') return skipped(items);
  if (items.length === 0) return combine([]);
  const loop = loopControlOf(task.loop!, scope, templar);
  const results: Result[] = [];
  const setByEarlierItems = new ResultVariables();
  let followsFailure = false;
  for (const [index, item] of items.entries()) {
    await context.yieldToEvents();
    const vars = itemVars(loop, items, index);
    const itemScope = setByEarlierItems.over(scope).withTopLayer(vars, () => tainted);
    const itemExecution: TaskExecution = { ...execution, scope: itemScope, item: { number: index + 1, followsFailure, loopEnds } };
    registerItemSecrets(secrets, host.name, task, item, false);
    const pauseSeconds = loop.pause
      ? (keywordsOf({ ...execution, scope: scope.withTopLayer(vars, () => tainted) }).number(loop.pause) ?? 0)
      : 0;
    const returned = await next(itemExecution);
    if (returned.unevaluated && returned.fields['exception'] === undefined) return returned;
    const unlabeled = withItemVars(returned, vars);
    setByEarlierItems.add(task, unlabeled);
    const after = withResult(task, itemScope, unlabeled);
    const { result, label } = labeled({ ...execution, scope: after }, loop, item, unlabeled);
    results.push(result);
    if (isHidden(result)) registerItemSecrets(secrets, host.name, task, item, true);
    followsFailure ||= isFailed(result) || isUnreachable(result);
    const outcome = outcomeOf(info, host.name, result, statusOf(result, false));
    io.emit({ type: 'item', outcome, item: isHidden(result) ? HIDDEN_ITEM : label });
    if (loop.breakWhen && firstFalseCondition(loop.breakWhen, after, templar) === undefined) break;
    if (pauseSeconds > 0 && index + 1 < items.length && !result.isReplayed) await context.wait(host.name, pauseSeconds * 1000);
  }
  return combine(results);
};

/** A label with an undefined variable fails its item. */
const labeled = (
  execution: TaskExecution,
  loop: LoopControl,
  item: Value,
  result: Result,
): { readonly result: Result; readonly label: string } => {
  try {
    return { result, label: labelOf(loop, item, execution.scope, execution.context.templating) };
  } catch (error) {
    if (!(error instanceof KplayError) || error.code !== 'E_UNDEFINED') throw error;
    const message = `Failed to template loop_control.label: ${error.message}`;
    const fields = { ...result.fields, failed: true, msg: message };
    return { result: withResultKeywords(execution, { ...result, fields, message }), label: 'None' };
  }
};
