import { conflictIn } from '../../hosts/shell/conflict.ts';
import { KplayError } from '../../model/errors.ts';
import { changesOf, type Foresight, type Output, type Step } from '../../model/module.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { type Follower, type Link, linksAfter, travelling } from './chain-links.ts';
import { type AnsweredLink, chainScript } from './chain-script.ts';
import { acting, type Converged, type ModuleRuntime } from './converge.ts';
import { noteWrites } from './disk-sync.ts';
import { judged, send } from './send.ts';
import type { ExecutionContext } from './targets.ts';

/** What was done before its turn. It holds no content of a file: thousands of hosts wait with theirs. */
interface Answer extends Pick<Follower, 'task' | 'item' | 'acting'> {
  readonly durationMs: number;
  readonly done: Converged | KplayError;
}

/** One host's acts that travel in the request of an earlier one, and what came of them, until their turns come (docs/concepts/look-ahead.md). */
export class Chain {
  readonly #answers: Answer[] = [];
  readonly #limit: number;
  /** Both shrink where chains do not come about, so that what is worked out and looked at in vain stays in proportion to what is done. */
  #mostLinks: number;
  #mostLooks: number;
  #shiftMs = 0;

  /** `limit`: how many links may follow one act. */
  constructor(limit: number) {
    this.#limit = limit;
    this.#mostLinks = limit;
    this.#mostLooks = limit;
  }

  /** What came of this execution, if it was done ahead. Throws what its act failed with. */
  answer(task: Task, item: Follower['item']): Converged | undefined {
    const at = this.#answers.findIndex(one => one.task === task && one.item === item);
    if (at < 0) return undefined;
    const [next] = this.#answers.splice(at, 1) as [Answer];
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
  lookFurther({ target }: ExecutionContext): void {
    target.machine.prefetchWindow.widen(this.#mostLooks);
    this.#mostLooks = Math.ceil(this.#mostLooks / 4);
  }

  /** Makes an act together with those that can follow it, and gives its outputs. Undefined: none can, and nothing was sent. */
  async lead(
    steps: readonly Step[],
    foresight: Foresight,
    followers: AsyncIterable<Follower>,
    where: ExecutionContext,
    runtime: ModuleRuntime,
  ): Promise<readonly Output[] | undefined> {
    const step = travelling(steps);
    if (step === undefined) return undefined;
    const { links, lacksLook } = await linksAfter(foresight, followers, probe => runtime.observer.recall(where, probe), this.#mostLinks);
    if (links.length > 0) this.#mostLooks = links.length * 4;
    if (links.length > 0 || lacksLook) this.lookFurther(where);
    if (links.length === 0) return undefined;
    const [own, ...answered] = await sendChain(step, links, where, runtime);
    for (const [at, link] of links.entries()) {
      const one = answered[at];
      if (one === undefined) link.follower.acting.end();
      else this.#keep(answerOf(link, one, where));
    }
    this.#mostLinks = Math.min(this.#limit, answered.length === links.length ? this.#mostLinks * 4 : answered.length * 2 + 1);
    return [judged(step, own.output)];
  }

  #keep(answer: Answer): void {
    this.#answers.push(answer);
    this.#shiftMs -= answer.durationMs;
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
    for (const { step, follower } of links) if (step) follower.acting.begin();
    const whole = await send({ script, exit: 'any' }, where, runtime, undefined, () => undefined);
    // Where the shell itself was ended, the link that it was at has failed.
    const [own = { said: [], output: { ...whole, rc: whole.rc || 1 } }, ...rest] = read(whole);
    // A link with a conflict has written nothing and ended the chain: like an unconfirmed one, it observes again in its turn.
    return [own, ...rest.filter(({ output }) => conflictIn(output) === undefined)];
  });

const answerOf = (link: Link, { said, output }: AnsweredLink, where: ExecutionContext): Answer => {
  const { task, item, acting: inFlight, module, ready, diff } = link.follower;
  const about = { task, item, acting: inFlight, durationMs: output.endedAt.getTime() - output.startedAt.getTime() };
  try {
    const outputs = link.step && [judged(link.step, output)];
    const seen = link.seen(said);
    const plan = module.analyze(ready, seen, { check: false, diff });
    const done = { changes: changesOf(plan), result: module.result(ready, seen, plan, outputs) };
    return { ...about, done: link.step ? { ...done, note: noting(where, link.step.writes) } : done };
  } catch (error) {
    if (error instanceof KplayError) return { ...about, done: error };
    throw error;
  }
};

const noting =
  (where: ExecutionContext, writes: Step['writes']): (() => void) =>
  () =>
    noteWrites(where, [{ script: '', ...(writes && { writes }) }]);
