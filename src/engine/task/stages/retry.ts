import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { applyResultConditions, firstFalseCondition, withResult } from '../../evaluate/conditions.ts';
import { isChanged, isFailed, isUnreachable, type Result } from '../../result/result.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';

/** Where the attempts of an execution begin. */
export interface Start {
  /** How many have ended before. */
  readonly attempts: number;
  /** It counts as changed even where nothing is left to do. */
  readonly hasChanged: boolean;
  /** Is given the delay between two attempts, to await it. */
  readonly between: (delay: () => Promise<void>) => Promise<void>;
}
export const FIRST_ATTEMPT: Start = { attempts: 0, hasChanged: false, between: delay => delay() };

/** One attempt, or as many as `until` and `retries` ask for, each judged by `changed_when` and `failed_when`. */
export const withRetries = async (
  runner: TaskRunner,
  { host, task, info }: TaskRun,
  scope: LayeredScope,
  once: () => Promise<Result>,
  start: Start,
): Promise<Result> => {
  const { templating: templar, options } = runner.context;
  const keywords = runner.keywords(host, task, scope);
  const attempts = Math.max(1, (keywords.number(task.retries) ?? (task.until ? 3 : 0)) + 1);
  for (let attempt = Math.min(start.attempts + 1, attempts); ; attempt++) {
    const raw = await once();
    if (raw.isFinal || raw.unevaluated) return raw;
    const added = { ...(attempts > 1 && { attempts: attempt }), ...(start.hasChanged && !isFailed(raw) && { changed: true }) };
    const result = applyResultConditions(task, scope, isUnreachable(raw) ? raw : { ...raw, fields: { ...raw.fields, ...added } }, templar);
    if (isChanged(result)) result.note?.();
    if (attempts === 1 || isUnreachable(result)) return result;
    const good = task.until ? firstFalseCondition(task.until, withResult(task, scope, result), templar) === undefined : !isFailed(result);
    if (good) return result;
    // Ansible leaves the last attempt out: `retries: 2` makes three attempts and reports two.
    if (attempt === attempts) return { ...result, fields: { ...result.fields, attempts: attempts - 1, failed: true } };
    const reason = `retry ${attempt} of ${attempts - 1}`;
    options.emit({ type: 'host-wait', task: info, host: host.name, reason, retriesLeft: attempts - attempt });
    await start.between(() => runner.context.wait(host.name, Math.max(0, keywords.number(task.delay) ?? 5) * 1000));
  }
};
