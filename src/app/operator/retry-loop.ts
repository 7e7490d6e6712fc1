import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';

/** How long what does not answer is left alone. */
export const PAUSE_MS = 5_000;

/** Does some work over and over until the signal is aborted, also after a failure, which is told. An error that nobody foresaw ends it. */
export const again = async (
  clock: Clock,
  signal: AbortSignal,
  tell: (message: string) => void,
  work: () => Promise<void>,
): Promise<void> => {
  while (!signal.aborted) {
    try {
      await work();
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof KplayError)) throw error;
      tell(error.message);
    }
    await clock.wait(PAUSE_MS, signal).catch(() => undefined);
  }
};
