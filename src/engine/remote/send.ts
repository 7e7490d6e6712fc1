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

/** Runs one step; `sent` is called when it is on its way. E_ACT where it had to succeed and did not. */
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
    ...(where.aside && { aside: true }),
  };
  const answer = where.measure({ on: 'act' }, () => where.target.connection.run(request));
  sent();
  const { rc, stdout, stderr } = await answer;
  where.target.opened.add(becomeKey(where.become));
  return requireSuccess(step, { rc, stdout, stderr, startedAt, endedAt: runtime.now() });
};

/** E_ACT where a step had to succeed and did not; E_CONFLICT where its precondition did not hold. */
export const requireSuccess = (step: Step, output: Output): Output => {
  const { rc, stdout, stderr } = output;
  if (rc === 0 || step.exit === 'any') return output;
  const explained = conflictIn(output) ?? step.explain?.(output);
  if (explained) throw explained;
  const detail = stderr.toString().trim() || stdout.toString().trim();
  throw new KplayError('E_ACT', failureReason(detail) || `the remote command failed with exit status ${rc}`, { detail });
};
