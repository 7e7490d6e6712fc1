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

/** Before a task: where the shard's foremost hosts wait; nowhere if all have left the batch. */
interface Before {
  readonly front: Front | undefined;
}
/** After it. */
interface After {
  /** Its hosts have yet to get the result of a task that runs once. */
  readonly waits: boolean;
  readonly once: Result | undefined;
  readonly failed: readonly string[];
  readonly isFatal: boolean;
  readonly included: readonly string[];
}

/** Keeps a shard's hosts in step with those of all others: shards meet before each task, to see whose turn it is, and after it. */
export class ShardBarrier {
  readonly #batch: Batch;
  readonly #shard: Shard;
  readonly #state: ShardStateSync;
  readonly #order: ReadonlyMap<string, number>;

  /** Throws E_USAGE for a localhost that no inventory names, and so no shard has. */
  constructor(batch: Batch, shard: Shard) {
    if (batch.hosts.some(({ name }) => batch.context.project.inventory.host(name)?.implicit)) throw controllerTaskInShards(batch.play.at);
    this.#batch = batch;
    this.#shard = shard;
    this.#state = new ShardStateSync(batch, shard);
    this.#order = new Map(batch.hosts.map(({ name }, index) => [name, index]));
  }

  /** Until all hosts of all shards have left the batch. An error of the run ends it at once; the others learn of that from the shard's end. */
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

/** The facts of set_fact are among its fields, too. */
const asJson = ({ facts: _facts, items, ...result }: Result): Result => ({ ...result, ...(items && { items: items.map(asJson) }) });

/** A round of which only some hosts are this shard's. It ends when the shards have met. */
class SharedRound extends Round {
  /** This shard's hosts have taken the task. */
  readonly finished: Promise<void>;
  /** One of them waits for the result of another shard's host. */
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

/** Throws E_USAGE for a task that an include has brought, or that only some hosts take, and that shards cannot do. */
export const assertTaskSupportsShards = (batch: Batch, task: Task, round: Round, isHandler: boolean): void => {
  const { shard, project } = batch.context;
  const { catalog } = project;
  if (shard === undefined || task.implicit) return;
  const refusal = round.shared('unfit', () => {
    if (!isSet(task.runOnce)) return shardErrorOfTask(task, catalog);
    // Each shard has only those that its own hosts have included, so they do not meet at one.
    if (isHandler && !batch.play.handlers.flat().includes(task)) return unsupportedInShards('run_once in an included handler', task.at);
    const module = moduleOf(task, catalog);
    const stores = task.register !== undefined || (module?.kind === 'action' && module.facts !== undefined);
    const there = new Set(round.hosts);
    const isMissed = stores && batch.hosts.some(({ name, out }) => !out && !there.has(name));
    return isMissed
      ? unsupportedInShards('run_once with a result for hosts that do not reach the task', task.at)
      : shardErrorOfTask(task, catalog);
  });
  if (refusal) throw refusal;
};
