import type { Event, Outcome, TaskInfo } from '../../../model/event.ts';
import { hasFailed } from '../event-text.ts';

/** `pending` and `done` hosts belong to a later or an earlier batch. An `idle` host waits for the others in its batch. */
export type HostState = 'pending' | 'queued' | 'running' | 'waiting' | 'idle' | 'done' | 'failed';

export interface PhaseHost {
  readonly name: string;
  /** Tasks that ended and were not skipped. */
  finishedTasks: number;
  batch: 'later' | 'current' | 'earlier';
  current?: { readonly task: TaskInfo; readonly sinceMs: number; readonly hasStarted: boolean; waitReason?: string } | undefined;
  /** The task that failed first. */
  failedTask?: TaskInfo;
}

/** A phase is `empty` if tags selected none of its tasks. */
export type PhaseResult = 'completed' | 'skipped' | 'empty' | 'failed' | 'interrupted';

export const stateOf = ({ current, failedTask, batch }: PhaseHost): HostState => {
  if (current?.waitReason !== undefined) return 'waiting';
  if (current) return current.hasStarted ? 'running' : 'queued';
  if (failedTask) return 'failed';
  return ({ later: 'pending', current: 'idle', earlier: 'done' } as const)[batch];
};

/** A resumed run replays earlier changes from its journal without making them again. */
export const isNewChange = ({ status, replayed }: Outcome): boolean => status === 'changed' && replayed !== true;

/** The progress of one play of a runbook. All times come from events. */
export class Phase {
  readonly number: number;
  readonly name: string;
  readonly startedMs: number;
  changes = 0;
  ended: { readonly result: PhaseResult; readonly atMs: number } | undefined;
  readonly #hosts: ReadonlyMap<string, PhaseHost>;
  readonly #isFree: boolean;

  constructor({ play, name, hosts, free = false, time }: Extract<Event, { type: 'play-start' }>) {
    this.number = play;
    this.name = name;
    this.startedMs = Date.parse(time);
    this.#hosts = new Map(hosts.map(host => [host, { name: host, finishedTasks: 0, batch: 'later' }]));
    this.#isFree = free;
  }

  /** In inventory order. */
  get hosts(): readonly PhaseHost[] {
    return [...this.#hosts.values()];
  }

  handle(event: Event): void {
    if (event.type === 'task-start') return this.#taskStart(event);
    if (event.type === 'host-start') return this.#begin(event.host, event, true);
    if (event.type === 'outcome') return this.#finish(event.outcome);
    if (event.type === 'item') delete this.#hosts.get(event.outcome.host)?.current?.waitReason;
    if (event.type !== 'host-wait') return;
    const current = this.#hosts.get(event.host)?.current;
    if (current?.task.id === event.task.id) current.waitReason = event.reason;
  }

  isRunning(task: TaskInfo): boolean {
    return this.hosts.some(({ current }) => current?.task.id === task.id);
  }

  /** `forced` is the result if the run ended in this phase for a reason other than a failed task. */
  end(atMs: number, forced?: 'failed' | 'interrupted'): void {
    this.ended = { result: forced ?? this.#result(), atMs };
  }

  #result(): PhaseResult {
    const { hosts } = this;
    if (hosts.some(({ failedTask }) => failedTask)) return 'failed';
    if (hosts.some(({ finishedTasks }) => finishedTasks > 0)) return 'completed';
    return hosts.some(({ batch }) => batch !== 'later') ? 'skipped' : 'empty';
  }

  #taskStart(event: Extract<Event, { type: 'task-start' }>): void {
    // No event announces a batch of `serial` or `rolling`: it begins with a task that only new hosts run.
    const isNewBatch = !this.#isFree && event.hosts.length > 0 && event.hosts.every(name => this.#hosts.get(name)?.batch === 'later');
    for (const host of isNewBatch ? this.#hosts.values() : []) {
      if (host.batch === 'current') Object.assign(host, { batch: 'earlier', current: undefined });
    }
    for (const name of event.hosts) this.#begin(name, event, false);
  }

  #begin(name: string, { task, time }: { readonly task: TaskInfo; readonly time: string }, hasStarted: boolean): void {
    const host = this.#hosts.get(name);
    if (host) Object.assign(host, { batch: 'current', current: { task, sinceMs: Date.parse(time), hasStarted } });
  }

  #finish(outcome: Outcome): void {
    if (isNewChange(outcome)) this.changes += 1;
    const host = this.#hosts.get(outcome.host);
    if (!host) return;
    if (host.current?.task.id === outcome.task.id) host.current = undefined;
    if (hasFailed(outcome)) host.failedTask ??= outcome.task;
    else if (outcome.status !== 'skipped') host.finishedTasks += 1;
  }
}
