import type { Shard } from '../../engine/shard.ts';
import { KplayError } from '../../model/errors.ts';
import type { FromShard, ToShard, MessageStream } from './protocol.ts';

/** A shard's index and its hosts. */
export interface Partition {
  readonly index: number;
  readonly hosts: readonly string[];
}

/** A shard's connection to the controller. */
export class ControllerClient<Assignment extends Partition> {
  /** Aborted when the user interrupts the run or the controller is lost. Running tasks are then stopped. */
  readonly signal: AbortSignal;
  /** Undefined if the controller was lost before it sent one. */
  readonly assignment: Promise<Assignment | undefined>;
  readonly #channel: MessageStream<FromShard, ToShard>;
  #barrier: PromiseWithResolvers<readonly object[]> | undefined;
  #stopped: KplayError | undefined;

  constructor(channel: MessageStream<FromShard, ToShard>) {
    this.#channel = channel;
    const interruption = new AbortController();
    const assignment = Promise.withResolvers<Assignment | undefined>();
    this.signal = interruption.signal;
    this.assignment = assignment.promise;
    channel.send({ type: 'ready' });
    void this.#listen(assignment.resolve, interruption);
  }

  shardOf({ index, hosts }: Partition): Shard {
    const own = new Set(hosts);
    return { index, owns: host => own.has(host), meet: async data => (await this.#meet(data)) as readonly (typeof data)[] };
  }

  async #meet(data: object): Promise<readonly object[]> {
    if (this.#stopped) throw this.#stopped;
    this.#barrier = Promise.withResolvers();
    this.#channel.send({ type: 'meet', data });
    return await this.#barrier.promise;
  }

  async #listen(onAssignment: (assignment: Assignment | undefined) => void, interruption: AbortController): Promise<void> {
    const stop = (why: string): KplayError => {
      this.#stopped ??= new KplayError('E_INTERRUPTED', why);
      this.#barrier?.reject(this.#stopped);
      return this.#stopped;
    };
    for await (const message of this.#channel.messages())
      if (message.type === 'assignment') onAssignment(message.assignment as Assignment);
      else if (message.type === 'met') this.#barrier?.resolve(message.data);
      else if (message.type === 'stop') stop('another shard has ended');
      else interruption.abort(stop('the run was interrupted'));
    interruption.abort(stop('the connection to the controller was lost'));
    onAssignment(undefined);
  }
}
