import type { Invalidation } from '../remote/observation-cache.ts';
import type { Shard } from '../shard.ts';
import type { HostState } from '../state/host-state.ts';
import type { Batch } from './batch.ts';

/** What changed for one shard's hosts since the last barrier. */
export interface ShardUpdate {
  readonly left: readonly Pick<HostState, 'name' | 'failed' | 'unreachable' | 'left'>[];
  /** Hosts of other shards that must fail because one of this shard's did. */
  readonly failing: readonly string[];
  readonly isBroken: boolean;
  /** The names of facts and registered variables. */
  readonly names: readonly string[];
  readonly invalidation: Invalidation;
}

/** Replicates host state between shards, so that all agree on which hosts are in a batch and when a play ends. */
export class ShardStateSync {
  readonly #batch: Batch;
  readonly #shard: Shard;
  /** The state last sent for each of this shard's hosts. */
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
