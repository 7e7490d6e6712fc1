import { KplayError } from '../../model/errors.ts';
import type { Reconnection, Output } from '../../model/module.ts';
import { send, type Sender } from './send.ts';
import type { ExecutionContext } from './targets.ts';

interface Waiter extends Sender {
  wait(durationMs: number): Promise<void>;
  reconnect(where: ExecutionContext, timeoutMs: number | undefined): Promise<ExecutionContext>;
}

const FIRST_PAUSE_MS = 1000;
const MAX_PAUSE_MS = 12_000;
const ANSWER_MS = 60_000;
/** Errors of a host that is going down or coming up: logins are refused while /run/nologin exists. */
const TRANSIENT: ReadonlySet<string> = new Set(['E_CONNECT', 'E_LINK_LOST', 'E_AUTH', 'E_TIMEOUT', 'E_BECOME']);

/** A connection that broke during a reboot command means success. Any other error is rethrown. */
export const outputOfDisconnect = (error: unknown, now: Date): Output => {
  const isLost = error instanceof KplayError && error.code === 'E_LINK_LOST';
  if (!isLost || ('started' in error && error.started === false)) throw error;
  return { rc: 0, stdout: Buffer.alloc(0), stderr: Buffer.alloc(0), startedAt: now, endedAt: now };
};

/** Why a new connection has no working shell yet; undefined if it has one. Errors that waiting cannot fix are rethrown. */
export const connectionError = async (connect: () => Promise<ExecutionContext>, sender: Sender): Promise<string | undefined> => {
  try {
    await send({ script: 'true', timeoutMs: ANSWER_MS }, await connect(), sender, undefined, () => undefined);
    return undefined;
  } catch (error) {
    if (error instanceof KplayError && TRANSIENT.has(error.code)) return error.message;
    throw error;
  }
};

/** Connects again, at growing intervals, until the host is back. E_TIMEOUT when it takes too long. */
export const awaitHost = async (reconnection: Reconnection, where: ExecutionContext, waiter: Waiter): Promise<Output> => {
  const startedAt = waiter.now().getTime();
  await waiter.wait(reconnection.delayMs);
  let at = where;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
    let detail = 'the host is reachable but has not restarted yet';
    try {
      at = await waiter.reconnect(at, reconnection.connectTimeoutMs);
      const output = await send({ exit: 'any', ...reconnection.look }, at, waiter, undefined, () => undefined);
      if (reconnection.isBack(output)) return output;
      if (output.stderr.length > 0) detail = output.stderr.toString();
    } catch (error) {
      if (!(error instanceof KplayError) || !TRANSIENT.has(error.code)) throw error;
      detail = error.message;
    }
    if (waiter.now().getTime() - startedAt > reconnection.timeoutMs)
      throw new KplayError('E_TIMEOUT', `Timed out waiting for the host to come back (timeout=${reconnection.timeoutMs / 1000})`, {
        detail,
      });
    await waiter.wait(pauseMs);
  }
};
