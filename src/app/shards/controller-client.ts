import type { Shard } from '../../engine/shard.ts';
import { KplayError } from '../../model/errors.ts';
import type { FromShard, ToShard, MessageStream } from './protocol.ts';

/** What a shard is told of its place among the others. */
export interface Partition {
  readonly index: number;
  readonly hosts: readonly string[];
}

/** A shard's end of the wire. */
export class ControllerClient<Assignment extends Partition> {
  /** Aborted when the user interrupts the run, or the controller is gone: what runs on hosts is then ended. */
  readonly signal: AbortSignal;
  /** Undefined where the controller is gone before it has sent one. */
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
    return { index, owns: host => own.has(host), meet: async said => (await this.#meet(said)) as readonly (typeof said)[] };
  }

  async #meet(said: object): Promise<readonly object[]> {
    if (this.#stopped) throw this.#stopped;
    this.#barrier = Promise.withResolvers();
    this.#channel.send({ type: 'meet', said });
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
      else if (message.type === 'met') this.#barrier?.resolve(message.said);
      else if (message.type === 'stop') stop('another shard has ended');
      else interruption.abort(stop('the run was interrupted'));
    interruption.abort(stop('the connection to the controller was lost'));
    onAssignment(undefined);
  }
}
