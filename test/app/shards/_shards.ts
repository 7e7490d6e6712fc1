import { PassThrough } from 'node:stream';
import { realClock } from '../../../src/app/clock.ts';
import { run } from '../../../src/engine/run/run.ts';
import type { RunOptions } from '../../../src/engine/settings.ts';
import { KplayError } from '../../../src/model/errors.ts';
import { conduct } from '../../../src/app/shards/coordinator.ts';
import { Member, type Part } from '../../../src/app/shards/controller-client.ts';
import { partsOf } from '../../../src/app/shards/partition.ts';
import { type FromShard, type ToShard, Wire } from '../../../src/app/shards/protocol.ts';

/** Runs as shards do, each with an engine of its own behind a wire, but in this process. `cut` is handed a way to break each one's link. */
export const inShards =
  (count: number, cut?: (index: number, breakLink: () => void) => void): typeof run =>
  async options => {
    const ends = partsOf(options, count).map(order => {
      const [down, up] = [new PassThrough(), new PassThrough()];
      cut?.(order.index, () => [down, up].forEach(stream => stream.destroy()));
      return { order, wire: new Wire<ToShard, FromShard>(up, down, realClock), served: serve(new Wire(down, up, realClock), options) };
    });
    try {
      return { exitCode: await conduct(ends, { ...options, onDecrypted: () => undefined }) };
    } finally {
      await Promise.all(ends.map(({ served }) => served));
      for (const { wire } of ends) wire[Symbol.dispose]();
    }
  };

const serve = async (given: Wire<FromShard, ToShard>, options: RunOptions): Promise<void> => {
  using wire = given;
  const member = new Member<Part>(wire);
  const shard = member.shardOf((await member.order)!);
  try {
    const { exitCode } = await run({ ...options, shard, signal: member.signal, emit: event => wire.send({ type: 'event', event }) });
    wire.send({ type: 'end', exitCode });
  } catch (error) {
    const { code, message } = error instanceof KplayError ? error : new KplayError('E_STATE', `a bug: ${(error as Error).stack}`);
    wire.send({ type: 'end', exitCode: 1, error: { code, message } });
  }
};
