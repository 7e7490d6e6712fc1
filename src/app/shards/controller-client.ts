import type { Shard } from '../../engine/shard.ts';
import { KplayError } from '../../model/errors.ts';
import type { FromShard, ToShard, Wire } from './protocol.ts';

/** What a shard is told of its place among the others. */
export interface Part {
  readonly index: number;
  readonly hosts: readonly string[];
}

/** A shard's end of the wire. */
export class Member<Order extends Part> {
  /** Aborted when the user interrupts the run, or the controller is gone: what runs on hosts is then ended. */
  readonly signal: AbortSignal;
  /** Undefined where the controller is gone before it has sent one. */
  readonly order: Promise<Order | undefined>;
  readonly #wire: Wire<FromShard, ToShard>;
  #meeting: PromiseWithResolvers<readonly object[]> | undefined;
  #stopped: KplayError | undefined;

  constructor(wire: Wire<FromShard, ToShard>) {
    this.#wire = wire;
    const interruption = new AbortController();
    const order = Promise.withResolvers<Order | undefined>();
    this.signal = interruption.signal;
    this.order = order.promise;
    wire.send({ type: 'ready' });
    void this.#listen(order.resolve, interruption);
  }

  shardOf({ index, hosts }: Part): Shard {
    const own = new Set(hosts);
    return { index, owns: host => own.has(host), meet: async said => (await this.#meet(said)) as readonly (typeof said)[] };
  }

  async #meet(said: object): Promise<readonly object[]> {
    if (this.#stopped) throw this.#stopped;
    this.#meeting = Promise.withResolvers();
    this.#wire.send({ type: 'meet', said });
    return await this.#meeting.promise;
  }

  async #listen(onOrder: (order: Order | undefined) => void, interruption: AbortController): Promise<void> {
    const stop = (why: string): KplayError => {
      this.#stopped ??= new KplayError('E_INTERRUPTED', why);
      this.#meeting?.reject(this.#stopped);
      return this.#stopped;
    };
    for await (const message of this.#wire.messages())
      if (message.type === 'order') onOrder(message.order as Order);
      else if (message.type === 'met') this.#meeting?.resolve(message.said);
      else if (message.type === 'stop') stop('another shard has ended');
      else interruption.abort(stop('the run was interrupted'));
    interruption.abort(stop('the controller is gone'));
    onOrder(undefined);
  }
}
