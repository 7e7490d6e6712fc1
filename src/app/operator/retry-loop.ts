import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';

/** The delay between attempts. */
export const PAUSE_MS = 5_000;

/** Repeats the work until the signal is aborted. A KplayError is reported and retried; any other error ends the loop. */
export const retryLoop = async (
  clock: Clock,
  signal: AbortSignal,
  report: (message: string) => void,
  work: () => Promise<void>,
): Promise<void> => {
  while (!signal.aborted) {
    try {
      await work();
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof KplayError)) throw error;
      report(error.message);
    }
    await clock.wait(PAUSE_MS, signal).catch(() => undefined);
  }
};
