import { execute } from '../task/modules/execute.ts';
import type { HostState } from '../state/host-state.ts';
import type { Overseer, Turn } from '../task/interceptor.ts';
import { failure, isFailed, isUnreachable, type Result } from '../result/result.ts';
import type { TaskRun } from '../task/execution.ts';
import type { TaskRunner } from '../task/run-task.ts';
import type { AnyModule } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import type { Emit } from '../../model/event.ts';
import { changesOf } from '../../model/module.ts';
import type { Deviation, Plan, Prospect } from '../../model/plan.ts';
import type { ProbeTree } from '../../model/probe.ts';
import { byHost, differenceOf, proofsOf } from './deviations.ts';
import type { Inputs } from './inputs.ts';
import { type Execution, failStrictly, type Look, lookAt, sightsIn } from './dry-run.ts';
import { filesIn, Proofs } from './fingerprints.ts';
import { shownChanges } from './shown-changes.ts';
import { TaskIds } from './task-ids.ts';

export interface FollowerOptions {
  readonly salt: string;
  readonly inputs: Inputs;
  /** As the plan was made: modules tell their changes otherwise with it. */
  readonly diff: boolean;
  /** The error with which a host stops. */
  readonly explain: (deviation: Deviation) => KplayError;
}

/** No KplayError, so that `failed_when`, `until` and further items do not pass over it. */
class Deviated extends Error {
  readonly how: Pick<Deviation, 'of' | 'found'>;
  constructor(how: Deviated['how']) {
    super('not as planned');
    this.how = how;
  }
}
const NOTHING: Prospect = { state: 'nothing', changes: [], hosts: [] };

/** Holds a run to a plan: a task that the plan knows is looked at first, and runs only if it would do just what is planned. */
export class Follower implements Overseer {
  readonly foresees = false;
  readonly #ids = new TaskIds();
  readonly #prospects: ReadonlyMap<string, ReadonlyMap<string, Prospect>>;
  readonly #proofs: Proofs;
  readonly #options: FollowerOptions;
  readonly #current = new Map<HostState, { readonly planned: Prospect | undefined; acts: number }>();
  /** Those that may come to tasks which the plan does not have. */
  readonly #open = new Set<HostState | 'all'>();
  readonly #stopped = new Set<HostState>();

  constructor({ tasks }: Plan, options: FollowerOptions) {
    this.#prospects = new Map(tasks.map(task => [task.id, byHost(task)]));
    this.#proofs = new Proofs(options.salt);
    this.#options = options;
  }

  /** After a failure come rescues and rollbacks that nobody could plan, and other hosts take the tasks that run once. */
  readonly notice: Emit = event => {
    if (event.type === 'outcome' && ['failed', 'rescued', 'unreachable'].includes(event.outcome.status)) this.#open.add('all');
  };

  turn<Next>(turn: Turn, take: () => Promise<Next | undefined>): Promise<Next | undefined> {
    const { host, task } = turn;
    if (task.implicit) return take();
    const planned = this.#prospects.get(this.#ids.next(turn))?.get(host.name);
    if (planned?.opens) this.#open.add(planned.opens === 'all' ? 'all' : host);
    this.#current.set(host, { planned, acts: 0 });
    return take();
  }

  async run(runner: TaskRunner, taskRun: TaskRun): Promise<Result> {
    const { host, info } = taskRun;
    const current = this.#current.get(host)!;
    const { planned } = current;
    try {
      // A check has no gates.
      const isFree = this.#open.has(host) || this.#open.has('all') || runner.variables.play.rolling !== undefined;
      if (!planned && (!isFree || this.#stopped.has(host))) throw new Deviated({ of: 'hosts' });
      const result = await runner.run(taskRun);
      const isMissed = planned?.state === 'changes' && current.acts === 0 && !isFailed(result) && !isUnreachable(result);
      if (isMissed) throw new Deviated({ of: 'state', found: NOTHING });
      return result;
    } catch (error) {
      if (!(error instanceof Deviated)) throw error;
      this.#stopped.add(host);
      return failure(this.#options.explain({ task: info, hosts: [host.name], planned, ...error.how }));
    }
  }

  readonly execute: Overseer['execute'] = async (runner, taskRun, scope, module, args, isTainted) => {
    const current = this.#current.get(taskRun.host)!;
    const { planned } = current;
    if (!planned || planned.state === 'unknown' || module.kind === 'action' || args instanceof KplayError)
      return execute(runner, taskRun, scope, module, args, isTainted);
    const execution = { runner, taskRun, scope, module, args, isTainted };
    const look = await lookAt(execution, this.#options.diff);
    if (isUnreachable(look.result)) return look.result;
    if (look.changes.length > 0) current.acts += 1;
    this.#compare(execution, look, planned);
    return execute(runner, taskRun, scope, module.kind === 'module' ? heldTo(look, module, execution) : module, args, isTainted);
  };

  #compare(execution: Execution, look: Look, planned: Prospect): void {
    const { host, task, begun = 0 } = execution.taskRun;
    const expected = proofsOf(planned, host.name).filter(([item]) => item === begun);
    if (!execution.runner.mode(host, task, execution.scope).check) failStrictly(execution, look);
    const acts = look.changes.length > 0;
    const isEdited = acts && look.sources.some(path => this.#options.inputs.hasChanged(path));
    const of = isEdited ? 'wanted' : differenceOf(expected, acts ? [this.#proofs.ofLook(execution, look)] : []);
    if (of === undefined) return;
    const state = isFailed(look.result) ? 'fails' : acts ? 'changes' : 'nothing';
    throw new Deviated({ of, found: { state, changes: shownChanges(execution, look, false), hosts: [] } });
  }
}

/** The module looks again before it acts, after a guard perhaps much later: it must find what was found before. */
const heldTo = (look: Look, module: AnyModule, execution: Execution): AnyModule => {
  const files = filesIn(execution, look.sights);
  let probes: ProbeTree;
  let first: string | undefined;
  return {
    ...module,
    observe: (ready, mode) => (probes = module.observe(ready, mode)) as ReturnType<AnyModule['observe']>,
    analyze(ready, seen, mode) {
      const plan = module.analyze(ready, seen, mode);
      const keys = JSON.stringify(changesOf(plan).map(({ path, key }) => [path, key]));
      first ??= keys;
      if (keys !== first || (keys !== '[]' && filesIn(execution, sightsIn(probes, seen)) !== files)) throw new Deviated({ of: 'there' });
      return plan;
    },
  };
};
