import { ApiError } from './api-error.ts';
import type { Kubernetes } from './client.ts';

export interface PollLimits {
  readonly timeoutMs: number;
  readonly pauseMs: number;
}
/**
 * Calls `look` until it returns something; undefined when the time is up. An API server that does not answer does not end the wait. `look` must use the
 * API that it is given, whose requests end in time.
 */
export const pollUntil = async <T>(
  api: Kubernetes,
  { timeoutMs, pauseMs }: PollLimits,
  look: (api: Kubernetes) => Promise<T | undefined>,
): Promise<T | undefined> => {
  const { clock, signal } = api.tunnel;
  const end = clock.tick() + timeoutMs;
  const limited = api.withLimits({ end });
  for (;;) {
    const isLast = clock.tick() >= end;
    const seen = await look(limited).catch((error: unknown) => {
      if (!isLast && !signal.aborted && error instanceof ApiError && (error.isTemporary || error.status >= 500)) return undefined;
      throw error;
    });
    if (seen !== undefined || isLast) return seen;
    await clock.wait(Math.min(pauseMs, Math.max(0, end - clock.tick())), signal);
  }
};
