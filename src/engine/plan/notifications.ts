import type { HostState } from '../state/host-state.ts';
import type { Turn } from '../task/interceptor.ts';
import type { Until } from '../../model/plan.ts';
import type { Forecast } from './forecast.ts';

interface Notice {
  readonly names: readonly string[];
  readonly by: Forecast;
}

/** A task that may change notifies as one that does. This tells the handlers that will run from those that may. */
export class Notices {
  readonly #notices = new Map<HostState, Notice[]>();
  readonly #flushing = new Set<HostState>();

  add(host: HostState, names: readonly string[], by: Forecast): void {
    this.#notices.set(host, [...(this.#notices.get(host) ?? []), { names, by }]);
  }

  /** To be called at each turn. For a handler that only may run: until when that is unknown. */
  doubtOf({ batch, host, task, cursor }: Turn): Until | undefined {
    if (!cursor.handler) {
      if (this.#flushing.delete(host)) this.#notices.delete(host);
      return undefined;
    }
    this.#flushing.add(host);
    const name = batch.runner.keywords(host, task).name();
    const own = [name, `${task.role?.name} : ${name}`, ...task.listen];
    const all = this.#notices.get(host) ?? [];
    const notices = all.filter(({ names }) => names.some(one => own.includes(one)));
    const isSure = ({ by }: Notice): boolean => by.until === undefined && by.hides !== 'all';
    return notices.some(isSure) ? undefined : notices[0]?.by.hasRun;
  }
}
