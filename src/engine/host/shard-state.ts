import type { Invalidation } from '../remote/observation-cache.ts';
import type { Shard } from '../shard.ts';
import type { HostState } from '../state/host-state.ts';
import type { Batch } from './batch.ts';

/** What has become of one shard's hosts since the last meeting. */
export interface ShardUpdate {
  readonly left: readonly Pick<HostState, 'name' | 'failed' | 'unreachable' | 'left'>[];
  /** Other shards' hosts that are to fail because one of these did. */
  readonly failing: readonly string[];
  readonly isBroken: boolean;
  /** Of facts and registers. */
  readonly names: readonly string[];
  readonly invalidation: Invalidation;
}

/** Keeps up what a shard knows of the others' hosts, so that all decide alike which hosts a batch has and when a play ends. */
export class ShardStateSync {
  readonly #batch: Batch;
  readonly #shard: Shard;
  /** Of each own host, as it was last told. */
  readonly #sent: Map<HostState, { version: number; state: string }>;

  constructor(batch: Batch, shard: Shard) {
    this.#batch = batch;
    this.#shard = shard;
    this.#sent = new Map(batch.ownHosts.map(host => [host, { version: host.version, state: stateOf(host) }]));
  }

  collect(): ShardUpdate {
    const { failing, broken, context } = this.#batch;
    const names = new Set<string>();
    const left: ShardUpdate['left'][number][] = [];
    for (const [host, sent] of this.#sent) {
      const { name, failed, unreachable, version } = host;
      if (version !== sent.version)
        for (const vars of [host.facts, host.known, host.included]) for (const one of vars.keys()) names.add(one);
      if (stateOf(host) !== sent.state) left.push({ name, failed, unreachable, left: host.left });
      Object.assign(sent, { version, state: stateOf(host) });
    }
    return {
      left,
      failing: [...failing].filter(host => !this.#shard.owns(host) && failing.delete(host)),
      isBroken: broken,
      names: [...names],
      invalidation: context.observations.takeInvalidation(),
    };
  }

  apply({ left, failing, isBroken, names, invalidation }: ShardUpdate): void {
    const batch = this.#batch;
    const { context } = batch;
    for (const { name, failed, unreachable, left: hasLeft } of left) {
      const host = Object.assign(context.hosts(name), { failed, unreachable });
      if (hasLeft) host.leave();
    }
    for (const host of failing) if (this.#shard.owns(host)) batch.failing.add(host);
    batch.broken ||= isBroken;
    for (const name of names) context.otherShards.set(name, null);
    context.observations.void(invalidation);
  }
}

const stateOf = ({ failed, unreachable, left }: HostState): string => [failed, unreachable, left].join();
