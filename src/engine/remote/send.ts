import { conflictIn } from '../../hosts/shell/conflict.ts';
import { KplayError } from '../../model/errors.ts';
import { failureReason } from '../../model/text/reason.ts';
import type { Input, Output, Step } from '../../model/module.ts';
import type { ContentCache } from './content-cache.ts';
import { becomeKey, type ExecutionContext } from './targets.ts';

export interface Sender {
  readonly signal: AbortSignal;
  readonly now: () => Date;
  readonly contents?: ContentCache;
}

/** Runs one step, and calls `sent` once it is on its way. Throws E_ACT if a step that must succeed fails. */
export const send = async (
  step: Step,
  where: ExecutionContext,
  runtime: Sender,
  taskTimeoutMs: number | undefined,
  sent: () => void,
): Promise<Output> => {
  const startedAt = runtime.now();
  const timeoutMs = step.timeoutMs ?? taskTimeoutMs;
  const { stdin } = step;
  const request = {
    script: where.prelude + step.script,
    ...(stdin !== undefined && { stdin: stdin as Input }),
    ...(stdin instanceof Uint8Array && where.target.address.connection !== 'local' && { gzipped: () => runtime.contents?.gzipped(stdin) }),
    ...(where.become && { become: where.become }),
    ...(step.account !== undefined && { account: step.account }),
    ...(timeoutMs !== undefined && { timeoutMs }),
    signal: runtime.signal,
    task: where.task,
    ...(where.aside && { aside: true }),
  };
  const answer = where.measure({ on: 'act' }, () => where.target.connection.run(request));
  sent();
  const { rc, stdout, stderr } = await answer;
  where.target.opened.add(becomeKey(where.become));
  return requireSuccess(step, { rc, stdout, stderr, startedAt, endedAt: runtime.now() });
};

/** Throws E_ACT if a step that must succeed failed, and E_CONFLICT if its precondition was not met. */
export const requireSuccess = (step: Step, output: Output): Output => {
  const { rc, stdout, stderr } = output;
  if (rc === 0 || step.exit === 'any') return output;
  const explained = conflictIn(output) ?? step.explain?.(output);
  if (explained) throw explained;
  const detail = stderr.toString().trim() || stdout.toString().trim();
  throw new KplayError('E_ACT', failureReason(detail) || `the remote command failed with exit status ${rc}`, { detail });
};
