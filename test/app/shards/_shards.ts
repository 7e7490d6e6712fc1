import { PassThrough } from 'node:stream';
import { realClock } from '../../../src/app/clock.ts';
import { run } from '../../../src/engine/run/run.ts';
import type { RunOptions } from '../../../src/engine/options.ts';
import { KplayError } from '../../../src/model/errors.ts';
import { coordinate } from '../../../src/app/shards/coordinator.ts';
import { ControllerClient, type Partition } from '../../../src/app/shards/controller-client.ts';
import { partitionHosts } from '../../../src/app/shards/partition.ts';
import { type FromShard, type ToShard, MessageStream } from '../../../src/app/shards/protocol.ts';

/** Runs as shards do, each with an engine of its own behind a wire, but in this process. `cut` is handed a way to break each one's link. */
export const inShards =
  (count: number, cut?: (index: number, breakLink: () => void) => void): typeof run =>
  async options => {
    const ends = partitionHosts(options, count).map(assignment => {
      const [down, up] = [new PassThrough(), new PassThrough()];
      cut?.(assignment.index, () => [down, up].forEach(stream => stream.destroy()));
      return {
        assignment,
        channel: new MessageStream<ToShard, FromShard>(up, down, realClock),
        served: serve(new MessageStream(down, up, realClock), options),
      };
    });
    try {
      return { exitCode: await coordinate(ends, { ...options, onDecrypted: () => undefined }) };
    } finally {
      await Promise.all(ends.map(({ served }) => served));
      for (const { channel } of ends) channel[Symbol.dispose]();
    }
  };

const serve = async (given: MessageStream<FromShard, ToShard>, options: RunOptions): Promise<void> => {
  using channel = given;
  const client = new ControllerClient<Partition>(channel);
  const shard = client.shardOf((await client.assignment)!);
  try {
    const { exitCode } = await run({ ...options, shard, signal: client.signal, emit: event => channel.send({ type: 'event', event }) });
    channel.send({ type: 'end', exitCode });
  } catch (error) {
    const { code, message } = error instanceof KplayError ? error : new KplayError('E_STATE', `a bug: ${(error as Error).stack}`);
    channel.send({ type: 'end', exitCode: 1, error: { code, message } });
  }
};
