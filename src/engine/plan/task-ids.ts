import type { HostState } from '../state/host-state.ts';
import type { Turn } from '../task/interceptor.ts';
import { place } from '../../model/source.ts';
import type { Task } from '../../ansible/playbook/types.ts';

interface HostPath {
  readonly play: number;
  flushes: number;
  readonly times: Map<string, number>;
}

/** Gives each turn an id that is the same in a plan and in its run, whichever handlers and rescues ran in between. */
export class TaskIds {
  readonly #hostPaths = new Map<HostState, HostPath>();
  readonly #places = new WeakMap<Task, string>();

  /** To be called once for each turn. */
  next({ batch, host, task, cursor }: Turn): string {
    let hostPath = this.#hostPaths.get(host);
    if (hostPath?.play !== batch.number) this.#hostPaths.set(host, (hostPath = { play: batch.number, flushes: 0, times: new Map() }));
    if (metaVerb(task) === 'flush_handlers') hostPath.flushes += 1;
    let at = this.#places.get(task);
    if (at === undefined) this.#places.set(task, (at = `${batch.number} ${place(task.at)}`));
    const key = cursor.handler ? `${at} flush ${cursor.path[0]}.${hostPath.flushes}` : at;
    const times = (hostPath.times.get(key) ?? 0) + 1;
    hostPath.times.set(key, times);
    return times === 1 ? key : `${key} #${times}`;
  }
}

export const metaVerb = ({ action, args }: Task): string | undefined =>
  action === 'meta' ? String(args.get('_raw_params')?.value).trim() : undefined;
