import { setImmediate } from 'node:timers/promises';
import { isSet } from '../../ansible/playbook/fields.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import { unsupportedInShards, controllerTaskInShards, type Shard, shardErrorOfTask } from '../shard.ts';
import type { Result } from '../result/result.ts';
import type { Batch } from './batch.ts';
import { PlayEnded } from './control-flow.ts';
import { comparePositions, type Front, Round } from './lockstep.ts';
import { ShardStateSync, type ShardUpdate } from './shard-state.ts';

/** Sent before a task: where the shard's hosts at the earliest position wait. Undefined if all have left the batch. */
interface Before {
  readonly front: Front | undefined;
}
/** Sent after a task. */
interface After {
  /** The shard's hosts are waiting for the result of a run_once task. */
  readonly waits: boolean;
  readonly once: Result | undefined;
  readonly failed: readonly string[];
  readonly isFatal: boolean;
  readonly included: readonly string[];
}

/**
 * Keeps a shard's hosts in lockstep with those of the other shards. Shards synchronize before each task, to agree on which hosts run it,
 * and after it.
 */
export class ShardBarrier {
  readonly #batch: Batch;
  readonly #shard: Shard;
  readonly #state: ShardStateSync;
  readonly #order: ReadonlyMap<string, number>;

  /** Throws E_USAGE for the implicit localhost, which belongs to no shard. */
  constructor(batch: Batch, shard: Shard) {
    if (batch.hosts.some(({ name }) => batch.context.project.inventory.host(name)?.implicit)) throw controllerTaskInShards(batch.play.at);
    this.#batch = batch;
    this.#shard = shard;
    this.#state = new ShardStateSync(batch, shard);
    this.#order = new Map(batch.hosts.map(({ name }, index) => [name, index]));
  }

  /** Runs until all hosts of all shards have left the batch. An error ends it at once; the other shards notice when this one exits. */
  async run(): Promise<void> {
    const { lockstep } = this.#batch;
    try {
      while (await this.#takeTask());
    } catch (error) {
      lockstep.end(error as Error);
      throw error;
    }
  }

  async #takeTask(): Promise<boolean> {
    const { lockstep } = this.#batch;
    await lockstep.standstill();
    // A host that has left with an error ends the lockstep a moment later.
    await setImmediate();
    if (lockstep.ended && !(lockstep.ended instanceof PlayEnded)) return false;
    const front = lockstep.front();
    if (front === undefined && !lockstep.isEmpty) return true;
    const fronts = (await this.#meet<Before>({ front })).flatMap(message => message.front ?? []);
    const [first] = fronts.map(({ position }) => position).toSorted(comparePositions);
    if (first === undefined) return false;
    const hosts = fronts.filter(({ position }) => comparePositions(position, first) === 0).flatMap(there => there.hosts);
    hosts.sort((a, b) => this.#order.get(a)! - this.#order.get(b)!);
    const own = lockstep.ended ? 0 : hosts.filter(host => this.#shard.owns(host)).length;
    const round = new SharedRound(hosts, own, this.#shard.owns(hosts[0]!));
    lockstep.resume(round);
    await this.#finishRound(round);
    return true;
  }

  async #finishRound(round: SharedRound): Promise<void> {
    const meet = async (waits: boolean): Promise<readonly After[]> => {
      const { result, failed, isFatal, included } = round;
      return await this.#meet<After>({ waits, once: result && asJson(result), failed: [...failed], isFatal, included: [...included] });
    };
    try {
      let all = await meet(await Promise.race([round.finished.then(() => false), round.asked.promise.then(() => true)]));
      if (all.some(({ waits }) => waits)) {
        round.answer(all.find(({ once }) => once)?.once);
        await round.finished;
        all = await meet(false);
      }
      for (const host of all.flatMap(({ failed }) => failed)) round.failed.add(host);
      round.included = new Set(all.flatMap(({ included }) => included));
      if (all.some(({ isFatal }) => isFatal)) this.#batch.failOthers(round.failed, host => this.#shard.owns(host));
    } catch (error) {
      this.#batch.lockstep.end(error as Error);
      round.answer(undefined, error as Error);
      throw error;
    } finally {
      round.end();
    }
  }

  async #meet<Message extends object>(message: Message): Promise<readonly Message[]> {
    const all = await this.#shard.meet<Message & { readonly state: ShardUpdate }>({ ...message, state: this.#state.collect() });
    for (const { state } of all.toSpliced(this.#shard.index, 1)) this.#state.apply(state);
    return all;
  }
}

/** Drops `facts`: set_fact's fields contain them too. */
const asJson = ({ facts: _facts, items, ...result }: Result): Result => ({ ...result, ...(items && { items: items.map(asJson) }) });

/** A round whose hosts are spread over shards. It ends when the shards have synchronized. */
class SharedRound extends Round {
  /** Resolves when this shard's hosts have finished the task. */
  readonly finished: Promise<void>;
  /** Resolves when one of them needs the result of a host in another shard. */
  readonly asked = Promise.withResolvers<void>();
  result: Result | undefined;
  readonly #finish: () => void;
  readonly #answer = Promise.withResolvers<() => Result>();
  readonly #runsOnce: boolean;

  /** `runsOnce`: the first host is this shard's. */
  constructor(hosts: readonly string[], own: number, runsOnce: boolean) {
    super(hosts, own);
    ({ promise: this.finished, resolve: this.#finish } = Promise.withResolvers<void>());
    this.#runsOnce = runsOnce;
    if (own === 0) this.#finish();
  }

  override async once(work: () => Promise<Result>): Promise<Result> {
    if (this.#runsOnce) return (this.result = await super.once(work));
    this.asked.resolve();
    return (await this.#answer.promise)();
  }
  answer(result: Result | undefined, error: Error = unsupportedInShards('run_once on a subset of the hosts')): void {
    this.#answer.resolve(() => {
      if (result === undefined) throw error;
      return result;
    });
  }
  protected override onSettled(): void {
    this.#finish();
  }
}

/** Throws E_USAGE for an unsupported task that could not be detected before the run: an included one, or one that only some hosts reach. */
export const assertTaskSupportsShards = (batch: Batch, task: Task, round: Round, isHandler: boolean): void => {
  const { shard, project } = batch.context;
  const { catalog } = project;
  if (shard === undefined || task.implicit) return;
  const refusal = round.shared('unfit', () => {
    if (!isSet(task.runOnce)) return shardErrorOfTask(task, catalog);
    // A shard has only the handlers that its own hosts included, so shards cannot synchronize on one.
    if (isHandler && !batch.play.handlers.flat().includes(task)) return unsupportedInShards('run_once in an included handler', task.at);
    const module = moduleOf(task, catalog);
    const stores = task.register !== undefined || (module?.kind === 'action' && module.facts !== undefined);
    return stores && batch.absentFrom(round).length > 0
      ? unsupportedInShards('run_once with a result for hosts that do not reach the task', task.at)
      : shardErrorOfTask(task, catalog);
  });
  if (refusal) throw refusal;
};
