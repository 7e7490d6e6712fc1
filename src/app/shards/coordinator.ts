import { collectStats } from '../../engine/run/custom-stats.ts';
import type { RunOptions } from '../../engine/options.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit } from '../../model/event.ts';
import type { OpenedText } from '../../ansible/vault/vault.ts';
import type { Partition } from './controller-client.ts';
import { MergedEvents } from './merged-events.ts';
import type { FromShard, ToShard, MessageStream } from './protocol.ts';

/** The controller's handle on one shard. */
export interface ShardHandle {
  readonly channel: MessageStream<ToShard, FromShard>;
  readonly assignment: Partition;
}
export interface CoordinatorOptions extends Pick<RunOptions, 'run' | 'origin' | 'project' | 'emit' | 'clock' | 'signal' | 'secrets'> {
  /** Called when a shard has decrypted a value, which reports must redact. */
  readonly onDecrypted: (opened: OpenedText) => void;
}

/**
 * The controller's side of a sharded run: it relays data between shards at each barrier, and merges their events into one run. If a shard
 * ends early, the others finish their current task and stop. Returns the exit code, or throws the first shard's error after the recap.
 */
export const coordinate = async (shards: readonly ShardHandle[], options: CoordinatorOptions): Promise<number> => {
  const { clock, signal } = options;
  const { inventory } = options.project;
  const startedAt = clock.tick();
  let hasStarted = false;
  const stats = collectStats(event => {
    hasStarted ||= event.type === 'run-start';
    options.emit(event.type === 'run-start' ? { ...event, run: options.run, ...(options.origin && { origin: options.origin }) } : event);
  });
  const inOrder = (counts: ReadonlyMap<string, Counts>): Record<string, Counts> =>
    Object.fromEntries([...inventory.hosts.keys()].flatMap(host => (counts.has(host) ? [[host, counts.get(host)!]] : [])));
  const emit: Emit = event =>
    stats.emit(event.type === 'playbook-end' ? { ...event, hosts: inOrder(new Map(Object.entries(event.hosts))) } : event);
  const coordinator = new Coordinator(shards, new MergedEvents(shards.length, emit), options);
  const interrupt = (): void => coordinator.broadcast({ type: 'interrupt' });
  signal.throwIfAborted();
  signal.addEventListener('abort', interrupt);
  const exitCodes = await Promise.all(shards.map(shard => coordinator.listenTo(shard))).finally(() =>
    signal.removeEventListener('abort', interrupt),
  );
  const exitCode = coordinator.failure?.exitCode ?? Math.max(...exitCodes);
  if (hasStarted) {
    const custom = stats.totals();
    emit({ type: 'recap', hosts: inOrder(coordinator.events.counts), ...(Object.keys(custom).length > 0 && { custom }) });
    emit({ type: 'run-end', exitCode, durationMs: clock.tick() - startedAt });
  }
  if (coordinator.failure) throw coordinator.failure.error;
  return exitCode;
};

class Coordinator {
  readonly events: MergedEvents;
  failure: { readonly error: KplayError; readonly exitCode: number } | undefined;
  readonly #shards: readonly ShardHandle[];
  readonly #options: CoordinatorOptions;
  readonly #data = new Map<ShardHandle, object>();

  constructor(shards: readonly ShardHandle[], events: MergedEvents, options: CoordinatorOptions) {
    this.#shards = shards;
    this.events = events;
    this.#options = options;
  }

  broadcast(message: ToShard): void {
    for (const { channel } of this.#shards) channel.send(message);
  }

  /** Handles a shard's messages until it ends, and returns its exit code. */
  async listenTo(shard: ShardHandle): Promise<number> {
    const { channel, assignment } = shard;
    for await (const message of channel.messages()) {
      if (message.type === 'end')
        return this.#end(message.exitCode, message.error && new KplayError(message.error.code, message.error.message, message.error));
      if (message.type === 'ready') channel.send({ type: 'assignment', assignment });
      else if (message.type === 'event') this.events.handle(assignment.index, message.event);
      else if (message.type === 'decrypted') this.#options.onDecrypted(message.opened);
      else if (message.type === 'secret') this.#options.secrets.add(message.name, message.value, message.origin);
      else this.#meet(shard, message.data);
    }
    return this.#end(1, lost(assignment));
  }

  #meet(shard: ShardHandle, data: object): void {
    if (this.#data.set(shard, data).size < this.#shards.length) return;
    this.events.met();
    this.broadcast({ type: 'met', data: this.#shards.map(one => this.#data.get(one)!) });
    this.#data.clear();
  }

  #end(exitCode: number, error: KplayError | undefined): number {
    this.failure ??= error && { error, exitCode };
    this.broadcast({ type: 'stop' });
    return exitCode;
  }
}

const lost = ({ index, hosts }: Partition): KplayError =>
  new KplayError('E_LINK_LOST', `shard ${index} was lost: the result of its current task is unknown`, {
    detail: `These hosts are missing from the recap: ${hosts.join(', ')}`,
    hint: 'the other shards stopped after that task; find out why the pod exited (kubectl describe, kubectl logs), then run again',
  });
