import type { HostState } from '../state/host-state.ts';
import type { Turn } from '../task/interceptor.ts';
import type { Until } from '../../model/plan.ts';
import type { Forecast } from './forecast.ts';

interface Notification {
  readonly names: readonly string[];
  readonly by: Forecast;
}

/** While planning, a task that may change notifies like one that does. This separates handlers that will run from those that may. */
export class Notifications {
  readonly #notifications = new Map<HostState, Notification[]>();
  readonly #flushing = new Set<HostState>();

  add(host: HostState, names: readonly string[], by: Forecast): void {
    this.#notifications.set(host, [...(this.#notifications.get(host) ?? []), { names, by }]);
  }

  /** Call at each turn. For a handler that may or may not run, returns what that depends on. */
  untilOf({ batch, host, task, cursor }: Turn): Until | undefined {
    if (!cursor.handler) {
      if (this.#flushing.delete(host)) this.#notifications.delete(host);
      return undefined;
    }
    this.#flushing.add(host);
    const name = batch.variables.keywords(host, task).name();
    const own = [name, `${task.role?.name} : ${name}`, ...task.listen];
    const all = this.#notifications.get(host) ?? [];
    const notifications = all.filter(({ names }) => names.some(one => own.includes(one)));
    const isCertain = ({ by }: Notification): boolean => by.until === undefined && by.hides !== 'all';
    return notifications.some(isCertain) ? undefined : notifications[0]?.by.hasRun;
  }
}
