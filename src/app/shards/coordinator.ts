import { listenForStats } from '../../engine/run/custom-stats.ts';
import type { RunOptions } from '../../engine/settings.ts';
import { KplayError } from '../../model/errors.ts';
import type { Counts, Emit } from '../../model/event.ts';
import type { OpenedText } from '../../ansible/vault/vault.ts';
import type { Part } from './controller-client.ts';
import { MergedEvents } from './merged-events.ts';
import type { FromShard, ToShard, Wire } from './protocol.ts';

/** A shard as the controller has it. */
export interface Seat {
  readonly wire: Wire<ToShard, FromShard>;
  readonly order: Part;
}
export interface Conducting extends Pick<RunOptions, 'run' | 'origin' | 'inventory' | 'emit' | 'clock' | 'signal' | 'secrets'> {
  /** A shard has decrypted something, which reports must hide. */
  readonly onDecrypted: (opened: OpenedText) => void;
}

/**
 * The controller's part of a run in shards: it hands on what they say at their meetings, and tells one run of their events. Where one ends before the others,
 * those end their task and begin no other. Gives the exit code; throws what has ended the first such shard, after the recap.
 */
export const conduct = async (seats: readonly Seat[], options: Conducting): Promise<number> => {
  const { clock, signal, inventory } = options;
  const began = clock.tick();
  let hasBegun = false;
  const stats = listenForStats(event => {
    hasBegun ||= event.type === 'run-start';
    options.emit(event.type === 'run-start' ? { ...event, run: options.run, ...(options.origin && { origin: options.origin }) } : event);
  });
  const inOrder = (counts: ReadonlyMap<string, Counts>): Record<string, Counts> =>
    Object.fromEntries([...inventory.hosts.keys()].flatMap(host => (counts.has(host) ? [[host, counts.get(host)!]] : [])));
  const emit: Emit = event =>
    stats.emit(event.type === 'playbook-end' ? { ...event, hosts: inOrder(new Map(Object.entries(event.hosts))) } : event);
  const table = new Table(seats, new MergedEvents(seats.length, emit), options);
  const interrupt = (): void => table.tellAll({ type: 'interrupt' });
  signal.throwIfAborted();
  signal.addEventListener('abort', interrupt);
  const exitCodes = await Promise.all(seats.map(seat => table.listenTo(seat))).finally(() =>
    signal.removeEventListener('abort', interrupt),
  );
  const exitCode = table.failure?.exitCode ?? Math.max(...exitCodes);
  if (hasBegun) {
    const custom = stats.told();
    emit({ type: 'recap', hosts: inOrder(table.events.counts), ...(Object.keys(custom).length > 0 && { custom }) });
    emit({ type: 'run-end', exitCode, durationMs: clock.tick() - began });
  }
  if (table.failure) throw table.failure.error;
  return exitCode;
};

class Table {
  readonly events: MergedEvents;
  failure: { readonly error: KplayError; readonly exitCode: number } | undefined;
  readonly #seats: readonly Seat[];
  readonly #options: Conducting;
  readonly #said = new Map<Seat, object>();

  constructor(seats: readonly Seat[], events: MergedEvents, options: Conducting) {
    this.#seats = seats;
    this.events = events;
    this.#options = options;
  }

  tellAll(message: ToShard): void {
    for (const { wire } of this.#seats) wire.send(message);
  }

  /** Until it has ended; gives its exit code. */
  async listenTo(seat: Seat): Promise<number> {
    const { wire, order } = seat;
    for await (const message of wire.messages()) {
      if (message.type === 'end')
        return this.#end(message.exitCode, message.error && new KplayError(message.error.code, message.error.message, message.error));
      if (message.type === 'ready') wire.send({ type: 'order', order });
      else if (message.type === 'event') this.events.handle(order.index, message.event);
      else if (message.type === 'decrypted') this.#options.onDecrypted(message.opened);
      else if (message.type === 'secret') this.#options.secrets.add(message.name, message.value, message.origin);
      else this.#meet(seat, message.said);
    }
    return this.#end(1, lost(order));
  }

  #meet(seat: Seat, said: object): void {
    if (this.#said.set(seat, said).size < this.#seats.length) return;
    this.events.met();
    this.tellAll({ type: 'met', said: this.#seats.map(one => this.#said.get(one)!) });
    this.#said.clear();
  }

  #end(exitCode: number, error: KplayError | undefined): number {
    this.failure ??= error && { error, exitCode };
    this.tellAll({ type: 'stop' });
    return exitCode;
  }
}

const lost = ({ index, hosts }: Part): KplayError =>
  new KplayError('E_LINK_LOST', `shard ${index} is gone: nobody knows how the task that it was at has ended on its hosts`, {
    detail: `They are not in the recap: ${hosts.join(', ')}`,
    hint: 'the other shards have ended that task and begun no other; see why the pod ended (kubectl describe, kubectl logs), and run again',
  });
