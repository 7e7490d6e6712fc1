import type { Clock } from '../model/clock.ts';
import type { Emit, ProfilingSpan } from '../model/event.ts';

/** Starts `work` at once. With --profile, reports how long it took. */
export type Measure = <T>(span: ProfilingSpan, work: () => Promise<T>) => Promise<T>;

export const unmeasured: Measure = (_expense, work) => work();

/** Failed work is reported too. */
export const measureFor =
  (host: string, { clock, emit }: { readonly clock: Clock; readonly emit: Emit }): Measure =>
  async (span, work) => {
    const started = clock.tick();
    try {
      return await work();
    } finally {
      emit({ type: 'spent', host, ...span, durationMs: clock.tick() - started });
    }
  };
