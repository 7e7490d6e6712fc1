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

/** The result of a chained task. It holds no file contents, as thousands of hosts may have results waiting. */
interface ChainedResult extends Pick<ChainedTask, 'task' | 'item' | 'acting'> {
  readonly durationMs: number;
  readonly done: Converged | KplayError;
}

/**
 * Sends one host's changes in the request of an earlier task, and keeps the results until their tasks run (docs/concepts/look-ahead.md).
 */
export class Chain {
  readonly #results: ChainedResult[] = [];
  readonly #limit: number;
  /** Both shrink when chains fail to form, which keeps wasted evaluation and probing in proportion to useful work. */
  #maxLinks: number;
  #maxPrefetch: number;
  #shiftMs = 0;

  /** `limit`: how many links may follow one act. */
  constructor(limit: number) {
    this.#limit = limit;
    this.#maxLinks = limit;
    this.#maxPrefetch = limit;
  }

  /** The result of this execution, if it already ran in a chain. Throws the error that it failed with. */
  takeResult(task: Task, item: ChainedTask['item']): Converged | undefined {
    const at = this.#results.findIndex(one => one.task === task && one.item === item);
    if (at < 0) return undefined;
    const [next] = this.#results.splice(at, 1) as [ChainedResult];
    this.#shiftMs += next.durationMs;
    next.acting.end();
    if (next.done instanceof KplayError) throw next.done;
    return next.done;
  }

  /** The correction for the duration of the task that just ended: negative if it led a chain, positive if it ran in one. */
  takeShiftMs(): number {
    const shiftMs = this.#shiftMs;
    this.#shiftMs = 0;
    return shiftMs;
  }

  /** Prefetches further than usual after a change, because a chain needs the observations of its links. */
  widenPrefetch({ target }: ExecutionContext): void {
    target.machine.prefetchWindow.widen(this.#maxPrefetch);
    this.#maxPrefetch = Math.ceil(this.#maxPrefetch / 4);
  }

  /** Sends a change together with those that can follow it, and returns its outputs. Undefined if none can; nothing was sent then. */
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

/** A chained change stays in flight until its own task reports it. */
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
    // If the shell itself was killed, the current link has failed.
    const [own = { reported: [], output: { ...whole, rc: whole.rc || 1 } }, ...rest] = read(whole);
    // A link with a conflict wrote nothing and ended the chain. Like an unconfirmed one, it observes again when its task runs.
    return [own, ...rest.filter(({ output }) => conflictIn(output) === undefined)];
  });

const resultOfLink = (link: Link, { reported, output }: AnsweredLink, where: ExecutionContext): ChainedResult => {
  const { task, item, acting: inFlight, module, ready, diff } = link.chained;
  const about = { task, item, acting: inFlight, durationMs: output.endedAt.getTime() - output.startedAt.getTime() };
  try {
    const outputs = link.step && [requireSuccess(link.step, output)];
    const seen = link.seen(reported);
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
