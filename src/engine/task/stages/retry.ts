import { applyResultConditions, firstFalseCondition, withResult } from '../../evaluate/conditions.ts';
import { isChanged, isFailed, isUnreachable, type Result } from '../../result/result.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { ModuleExecution, RetryState, TaskExecution } from '../execution.ts';
import type { Next, Stage } from '../pipeline.ts';

const FIRST_ATTEMPT: RetryState = { attempts: 0, hasChanged: false, between: delay => delay() };

/** Makes as many attempts as `until` and `retries` ask for, and applies `changed_when` and `failed_when` to each. */
export const retry: Stage<ModuleExecution> = (execution, next) => withRetries(execution, next, execution.retryState);

export const withRetries = async <Execution extends TaskExecution>(
  execution: Execution,
  next: Next<Execution>,
  state = FIRST_ATTEMPT,
): Promise<Result> => {
  const { context, host, task, info, scope } = execution;
  const { templating: templar } = context;
  const keywords = keywordsOf(execution);
  const attempts = Math.max(1, (keywords.number(task.retries) ?? (task.until ? 3 : 0)) + 1);
  for (let attempt = Math.min(state.attempts + 1, attempts); ; attempt++) {
    const raw = await next(execution);
    if (raw.isFinal || raw.unevaluated) return raw;
    const added = { ...(attempts > 1 && { attempts: attempt }), ...(state.hasChanged && !isFailed(raw) && { changed: true }) };
    const result = applyResultConditions(task, scope, isUnreachable(raw) ? raw : { ...raw, fields: { ...raw.fields, ...added } }, templar);
    if (isChanged(result)) result.onChanged?.();
    if (attempts === 1 || isUnreachable(result)) return result;
    const isDone = task.until ? firstFalseCondition(task.until, withResult(task, scope, result), templar) === undefined : !isFailed(result);
    if (isDone) return result;
    // Ansible does not count the last attempt: `retries: 2` makes three attempts and reports two.
    if (attempt === attempts) return { ...result, fields: { ...result.fields, attempts: attempts - 1, failed: true } };
    const reason = `retry ${attempt} of ${attempts - 1}`;
    context.io.emit({ type: 'host-wait', task: info, host: host.name, reason, retriesLeft: attempts - attempt });
    const delaySeconds = keywords.number(task.delay) ?? 5;
    await state.between(() => context.wait(host.name, (delaySeconds < 0 ? 1 : delaySeconds) * 1000));
  }
};
