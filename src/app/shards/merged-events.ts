import type { Counts, Emit, Event, TaskInfo, Untimed } from '../../model/event.ts';

type ShardEvent = Untimed<Event>;

/** Merges the events of all shards into the stream of one run, except for the recap and the end. */
export class MergedEvents {
  /** The recap counts received so far, by host. */
  readonly counts = new Map<string, Counts>();
  readonly #shards: number;
  readonly #emit: Emit;
  /** Events that every shard sends are emitted once, when the last shard has sent them. A barrier keeps the others from going ahead. */
  readonly #common = new Map<string, ShardEvent[]>();
  readonly #warnings = new Set<string>();
  /** By shard and the shard's own task ID. */
  readonly #tasks = new Map<string, TaskInfo>();
  /** Tasks that started since the last barrier, with the shards that run them. */
  #started: { readonly key: string; readonly task: TaskInfo; readonly shards: Set<number> }[] = [];
  #lastId = 0;

  constructor(shards: number, emit: Emit) {
    this.#shards = shards;
    this.#emit = emit;
  }

  met(): void {
    this.#started = [];
  }

  handle(shard: number, event: ShardEvent): void {
    if (event.type === 'recap') for (const [host, counts] of Object.entries(event.hosts)) this.counts.set(host, counts);
    else if (event.type === 'warning') this.#warn(event);
    else if (['run-start', 'play-start', 'no-hosts', 'playbook-end'].includes(event.type)) this.#emitOnceForAll(event);
    else if ('outcome' in event)
      this.#emit({ ...event, outcome: { ...event.outcome, task: this.#taskOf(shard, event.outcome.task).task } });
    else if ('task' in event) {
      const { task, isNew } = this.#taskOf(shard, event.task, event.type === 'task-start' ? event.hosts[0] : undefined);
      if (isNew || event.type !== 'task-start') this.#emit({ ...event, task });
    } else if (event.type !== 'run-end') this.#emit(event);
  }

  #warn(event: ShardEvent): void {
    const key = JSON.stringify(event);
    if (!this.#warnings.has(key)) this.#emit(event);
    this.#warnings.add(key);
  }

  #emitOnceForAll(event: ShardEvent): void {
    const key = `${event.type} ${'play' in event ? event.play : ''}`;
    const all = [...(this.#common.get(key) ?? []), event];
    this.#common.set(key, all);
    if (all.length < this.#shards) return;
    this.#common.delete(key);
    const recaps = all.flatMap(one => (one.type === 'playbook-end' ? Object.entries(one.hosts) : []));
    this.#emit(event.type === 'playbook-end' ? { ...event, hosts: Object.fromEntries(recaps) } : event);
  }

  /** Between two barriers, tasks that shards start at the same playbook location and with the same first host are one task. */
  #taskOf(shard: number, own: TaskInfo, firstHost?: string): { readonly task: TaskInfo; readonly isNew: boolean } {
    const known = this.#tasks.get(`${shard} ${own.id}`);
    if (known) return { task: known, isNew: false };
    const key = JSON.stringify([own.play, own.at, own.handler, firstHost]);
    const same = this.#started.find(started => started.key === key && !started.shards.has(shard));
    const task = same?.task ?? { ...own, id: (this.#lastId += 1) };
    if (same) same.shards.add(shard);
    else this.#started.push({ key, task, shards: new Set([shard]) });
    this.#tasks.set(`${shard} ${own.id}`, task);
    return { task, isNew: same === undefined };
  }
}
