import { ApiError } from './api-error.ts';
import type { Kubernetes } from './client.ts';

export interface PollLimits {
  readonly timeoutMs: number;
  readonly pauseMs: number;
  /** Waits between two checks, and may end early: see Wakeups. */
  readonly pause?: (durationMs: number) => Promise<void>;
}
/**
 * Calls `check` until it returns a value; undefined on timeout. An API server that does not respond does not end the wait. `check` must
 * use the client that it is given, whose requests have the deadline.
 */
export const pollUntil = async <T>(
  api: Kubernetes,
  { timeoutMs, pauseMs, pause = durationMs => api.tunnel.clock.wait(durationMs, api.tunnel.signal) }: PollLimits,
  check: (api: Kubernetes) => Promise<T | undefined>,
): Promise<T | undefined> => {
  const { clock, signal } = api.tunnel;
  const end = clock.tick() + timeoutMs;
  const limited = api.withLimits({ end });
  for (;;) {
    const isLast = clock.tick() >= end;
    const seen = await check(limited).catch((error: unknown) => {
      if (!isLast && !signal.aborted && error instanceof ApiError && (error.isTemporary || error.status >= 500)) return undefined;
      throw error;
    });
    if (seen !== undefined || isLast) return seen;
    await pause(Math.min(pauseMs, Math.max(0, end - clock.tick())));
  }
};
