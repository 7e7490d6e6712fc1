import type { Voided } from '../remote/observation-cache.ts';
import type { Shard } from '../shard.ts';
import type { HostState } from '../state/host-state.ts';
import type { Batch } from './batch.ts';

/** What has become of one shard's hosts since the last meeting. */
export interface Told {
  readonly left: readonly Pick<HostState, 'name' | 'failed' | 'unreachable' | 'left'>[];
  /** Other shards' hosts that are to fail because one of these did. */
  readonly failing: readonly string[];
  readonly isBroken: boolean;
  /** Of facts and registers. */
  readonly names: readonly string[];
  readonly voided: Voided;
}

/** Keeps up what a shard knows of the others' hosts, so that all decide alike which hosts a batch has and when a play ends. */
export class News {
  readonly #batch: Batch;
  readonly #shard: Shard;
  /** Of each own host, as it was last told. */
  readonly #told: Map<HostState, { version: number; state: string }>;

  constructor(batch: Batch, shard: Shard) {
    this.#batch = batch;
    this.#shard = shard;
    this.#told = new Map(batch.ownHosts.map(host => [host, { version: host.version, state: stateOf(host) }]));
  }

  tell(): Told {
    const { failing, broken, context } = this.#batch;
    const names = new Set<string>();
    const left: Told['left'][number][] = [];
    for (const [host, told] of this.#told) {
      const { name, failed, unreachable, version } = host;
      if (version !== told.version)
        for (const vars of [host.facts, host.known, host.included]) for (const one of vars.keys()) names.add(one);
      if (stateOf(host) !== told.state) left.push({ name, failed, unreachable, left: host.left });
      Object.assign(told, { version, state: stateOf(host) });
    }
    return {
      left,
      failing: [...failing].filter(host => !this.#shard.owns(host) && failing.delete(host)),
      isBroken: broken,
      names: [...names],
      voided: context.observations.takeVoided(),
    };
  }

  hear({ left, failing, isBroken, names, voided }: Told): void {
    const batch = this.#batch;
    const { context } = batch;
    for (const { name, failed, unreachable, left: hasLeft } of left) {
      const host = Object.assign(context.hosts(name), { failed, unreachable });
      if (hasLeft) host.leave();
    }
    for (const host of failing) if (this.#shard.owns(host)) batch.failing.add(host);
    batch.broken ||= isBroken;
    for (const name of names) context.elsewhere.set(name, null);
    context.observations.void(voided);
  }
}

const stateOf = ({ failed, unreachable, left }: HostState): string => [failed, unreachable, left].join();
