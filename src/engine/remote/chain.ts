import { conflictIn } from '../../hosts/shell/conflict.ts';
import { KplayError } from '../../model/errors.ts';
import { changesOf, type SimulatedState, type Output, type Step } from '../../model/module.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { type ChainedTask, type Link, linksAfter, chainableStep } from './chain-links.ts';
import { type AnsweredLink, chainScript } from './chain-script.ts';
import { acting, type Converged, type ModuleRuntime } from './converge.ts';
import { recordWrites } from './disk-sync.ts';
import { requireSuccess, send } from './send.ts';
import type { ExecutionContext } from './targets.ts';

/** What was done before its turn. It holds no content of a file: thousands of hosts wait with theirs. */
interface ChainedResult extends Pick<ChainedTask, 'task' | 'item' | 'acting'> {
  readonly durationMs: number;
  readonly done: Converged | KplayError;
}

/** One host's acts that travel in the request of an earlier one, and what came of them, until their turns come (docs/concepts/look-ahead.md). */
export class Chain {
  readonly #results: ChainedResult[] = [];
  readonly #limit: number;
  /** Both shrink where chains do not come about, so that what is worked out and looked at in vain stays in proportion to what is done. */
  #maxLinks: number;
  #maxPrefetch: number;
  #shiftMs = 0;

  /** `limit`: how many links may follow one act. */
  constructor(limit: number) {
    this.#limit = limit;
    this.#maxLinks = limit;
    this.#maxPrefetch = limit;
  }

  /** What came of this execution, if it was done ahead. Throws what its act failed with. */
  takeResult(task: Task, item: ChainedTask['item']): Converged | undefined {
    const at = this.#results.findIndex(one => one.task === task && one.item === item);
    if (at < 0) return undefined;
    const [next] = this.#results.splice(at, 1) as [ChainedResult];
    this.#shiftMs += next.durationMs;
    next.acting.end();
    if (next.done instanceof KplayError) throw next.done;
    return next.done;
  }

  /** What to add to the time of the task that has just ended: less for those that it took along, more where it was taken along. */
  takeShiftMs(): number {
    const shiftMs = this.#shiftMs;
    this.#shiftMs = 0;
    return shiftMs;
  }

  /** Has the next look go further than it would after an act: a chain needs to know what its links will find. */
  widenPrefetch({ target }: ExecutionContext): void {
    target.machine.prefetchWindow.widen(this.#maxPrefetch);
    this.#maxPrefetch = Math.ceil(this.#maxPrefetch / 4);
  }

  /** Makes an act together with those that can follow it, and gives its outputs. Undefined: none can, and nothing was sent. */
  async lead(
    steps: readonly Step[],
    simulated: SimulatedState,
    chainedTasks: AsyncIterable<ChainedTask>,
    where: ExecutionContext,
    runtime: ModuleRuntime,
  ): Promise<readonly Output[] | undefined> {
    const step = chainableStep(steps);
    if (step === undefined) return undefined;
    const { links, needsProbes } = await linksAfter(
      simulated,
      chainedTasks,
      probe => runtime.observer.recall(where, probe),
      this.#maxLinks,
    );
    if (links.length > 0) this.#maxPrefetch = links.length * 4;
    if (links.length > 0 || needsProbes) this.widenPrefetch(where);
    if (links.length === 0) return undefined;
    const [own, ...answered] = await sendChain(step, links, where, runtime);
    for (const [at, link] of links.entries()) {
      const one = answered[at];
      if (one === undefined) link.chained.acting.end();
      else this.#keep(resultOfLink(link, one, where));
    }
    this.#maxLinks = Math.min(this.#limit, answered.length === links.length ? this.#maxLinks * 4 : answered.length * 2 + 1);
    return [requireSuccess(step, own.output)];
  }

  #keep(result: ChainedResult): void {
    this.#results.push(result);
    this.#shiftMs -= result.durationMs;
  }
}

/** Until its turn has told of it, how an act ended is not known to anybody who reads. */
const sendChain = (
  first: Step,
  links: readonly Link[],
  where: ExecutionContext,
  runtime: ModuleRuntime,
): Promise<readonly [AnsweredLink, ...AnsweredLink[]]> =>
  acting(where, 'host', runtime, async () => {
    const { script, read } = chainScript([{ confirmations: [], act: first.script }, ...links]);
    for (const { step, chained } of links) if (step) chained.acting.begin();
    const whole = await send({ script, exit: 'any' }, where, runtime, undefined, () => undefined);
    // Where the shell itself was ended, the link that it was at has failed.
    const [own = { said: [], output: { ...whole, rc: whole.rc || 1 } }, ...rest] = read(whole);
    // A link with a conflict has written nothing and ended the chain: like an unconfirmed one, it observes again in its turn.
    return [own, ...rest.filter(({ output }) => conflictIn(output) === undefined)];
  });

const resultOfLink = (link: Link, { said, output }: AnsweredLink, where: ExecutionContext): ChainedResult => {
  const { task, item, acting: inFlight, module, ready, diff } = link.chained;
  const about = { task, item, acting: inFlight, durationMs: output.endedAt.getTime() - output.startedAt.getTime() };
  try {
    const outputs = link.step && [requireSuccess(link.step, output)];
    const seen = link.seen(said);
    const plan = module.analyze(ready, seen, { check: false, diff });
    const done = { changes: changesOf(plan), result: module.result(ready, seen, plan, outputs) };
    return { ...about, done: link.step ? { ...done, onChanged: noting(where, link.step.writes) } : done };
  } catch (error) {
    if (error instanceof KplayError) return { ...about, done: error };
    throw error;
  }
};

const noting =
  (where: ExecutionContext, writes: Step['writes']): (() => void) =>
  () =>
    recordWrites(where, [{ script: '', ...(writes && { writes }) }]);
