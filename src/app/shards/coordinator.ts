import { collectStats } from '../../engine/run/custom-stats.ts';
import type { RunOptions } from '../../engine/options.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit } from '../../model/event.ts';
import type { OpenedText } from '../../ansible/vault/vault.ts';
import type { Partition } from './controller-client.ts';
import { MergedEvents } from './merged-events.ts';
import type { FromShard, ToShard, MessageStream } from './protocol.ts';

/** A shard as the controller has it. */
export interface ShardHandle {
  readonly channel: MessageStream<ToShard, FromShard>;
  readonly assignment: Partition;
}
export interface CoordinatorOptions extends Pick<RunOptions, 'run' | 'origin' | 'project' | 'emit' | 'clock' | 'signal' | 'secrets'> {
  /** A shard has decrypted something, which reports must hide. */
  readonly onDecrypted: (opened: OpenedText) => void;
}

/**
 * The controller's part of a run in shards: it hands on what they say at their meetings, and tells one run of their events. Where one ends before the others,
 * those end their task and begin no other. Gives the exit code; throws what has ended the first such shard, after the recap.
 */
export const coordinate = async (shards: readonly ShardHandle[], options: CoordinatorOptions): Promise<number> => {
  const { clock, signal } = options;
  const { inventory } = options.project;
  const began = clock.tick();
  let hasBegun = false;
  const stats = collectStats(event => {
    hasBegun ||= event.type === 'run-start';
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
  if (hasBegun) {
    const custom = stats.totals();
    emit({ type: 'recap', hosts: inOrder(coordinator.events.counts), ...(Object.keys(custom).length > 0 && { custom }) });
    emit({ type: 'run-end', exitCode, durationMs: clock.tick() - began });
  }
  if (coordinator.failure) throw coordinator.failure.error;
  return exitCode;
};

class Coordinator {
  readonly events: MergedEvents;
  failure: { readonly error: KplayError; readonly exitCode: number } | undefined;
  readonly #shards: readonly ShardHandle[];
  readonly #options: CoordinatorOptions;
  readonly #said = new Map<ShardHandle, object>();

  constructor(shards: readonly ShardHandle[], events: MergedEvents, options: CoordinatorOptions) {
    this.#shards = shards;
    this.events = events;
    this.#options = options;
  }

  broadcast(message: ToShard): void {
    for (const { channel } of this.#shards) channel.send(message);
  }

  /** Until it has ended; gives its exit code. */
  async listenTo(shard: ShardHandle): Promise<number> {
    const { channel, assignment } = shard;
    for await (const message of channel.messages()) {
      if (message.type === 'end')
        return this.#end(message.exitCode, message.error && new KplayError(message.error.code, message.error.message, message.error));
      if (message.type === 'ready') channel.send({ type: 'assignment', assignment });
      else if (message.type === 'event') this.events.handle(assignment.index, message.event);
      else if (message.type === 'decrypted') this.#options.onDecrypted(message.opened);
      else if (message.type === 'secret') this.#options.secrets.add(message.name, message.value, message.origin);
      else this.#meet(shard, message.said);
    }
    return this.#end(1, lost(assignment));
  }

  #meet(shard: ShardHandle, said: object): void {
    if (this.#said.set(shard, said).size < this.#shards.length) return;
    this.events.met();
    this.broadcast({ type: 'met', said: this.#shards.map(one => this.#said.get(one)!) });
    this.#said.clear();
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
