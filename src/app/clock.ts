import type { Clock } from '../model/clock.ts';

/** The system clock. */
export const realClock: Clock = {
  now: () => new Date(),
  tick: () => performance.now(),
  // Not node:timers/promises: it rejects with a new error that captures a stack and hides the reason, and nearly every probe ends by
  // aborting a wait.
  wait: (durationMs, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason as Error);
      const onAbort = (): void => {
        clearTimeout(timer);
        reject(signal?.reason as Error);
      };
      const timer = setTimeout(() => {
        signal?.removeEventListener('abort', onAbort);
        resolve();
      }, durationMs);
      signal?.addEventListener('abort', onAbort, { once: true });
    }),
};
