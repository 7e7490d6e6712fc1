import type { AnyModule } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import type { Emit } from '../../model/event.ts';
import { changesOf } from '../../model/module.ts';
import type { Deviation, Plan, Prediction } from '../../model/plan.ts';
import type { ProbeTree } from '../../model/probe.ts';
import { failure, isFailed, isUnreachable, type Result } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import { modeOf } from '../state/task-on-host.ts';
import type { ModuleExecution, TaskRun } from '../task/execution.ts';
import type { TaskInterceptor, Turn } from '../task/interceptor.ts';
import { executeModule } from '../task/modules/execute.ts';
import { runTask } from '../task/run-task.ts';
import { byHost, differenceOf, proofsOf } from './deviations.ts';
import type { DryRun } from './dry-run-result.ts';
import { dryRun, failStrictly, probeResultsIn } from './dry-run.ts';
import { filesIn, Fingerprints } from './fingerprints.ts';
import type { Inputs } from './inputs.ts';
import { shownChanges } from './shown-changes.ts';
import { TaskIds } from './task-ids.ts';

export interface EnforcerOptions {
  readonly salt: string;
  readonly inputs: Inputs;
  /** As when the plan was made: modules report changes differently in diff mode. */
  readonly diff: boolean;
  /** The error with which a host stops. */
  readonly explain: (deviation: Deviation) => KplayError;
}

/** Not a KplayError, so that `failed_when`, `until` and later loop items cannot ignore it. */
class DeviationError extends Error {
  readonly how: Pick<Deviation, 'of' | 'found'>;
  constructor(how: DeviationError['how']) {
    super('not as planned');
    this.how = how;
  }
}
const NOTHING: Prediction = { state: 'nothing', changes: [], hosts: [] };

/** Enforces a plan: each planned task first gets a dry run, and runs only if it would make exactly the planned changes. */
export class PlanEnforcer implements TaskInterceptor {
  readonly #ids = new TaskIds();
  readonly #prospects: ReadonlyMap<string, ReadonlyMap<string, Prediction>>;
  readonly #fingerprints: Fingerprints;
  readonly #options: EnforcerOptions;
  readonly #current = new Map<HostState, { readonly planned: Prediction | undefined; acts: number }>();
  /** Hosts that may reach tasks that are not in the plan. */
  readonly #open = new Set<HostState | 'all'>();
  readonly #stopped = new Set<HostState>();

  constructor({ tasks }: Plan, options: EnforcerOptions) {
    this.#prospects = new Map(tasks.map(task => [task.id, byHost(task)]));
    this.#fingerprints = new Fingerprints(options.salt);
    this.#options = options;
  }

  /** A failure leads to rescues and rollbacks that are not in the plan, and moves run_once tasks to other hosts. */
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

  async run(taskRun: TaskRun): Promise<Result> {
    const { variables, host, info } = taskRun;
    const current = this.#current.get(host)!;
    const { planned } = current;
    try {
      // Check mode runs no gates, so they are not in the plan.
      const isFree = this.#open.has(host) || this.#open.has('all') || variables.play.rolling !== undefined;
      if (!planned && (!isFree || this.#stopped.has(host))) throw new DeviationError({ of: 'hosts' });
      const result = await runTask(taskRun);
      const isMissed = planned?.state === 'changes' && current.acts === 0 && !isFailed(result) && !isUnreachable(result);
      if (isMissed) throw new DeviationError({ of: 'state', found: NOTHING });
      return result;
    } catch (error) {
      if (!(error instanceof DeviationError)) throw error;
      this.#stopped.add(host);
      return failure(this.#options.explain({ task: info, hosts: [host.name], planned, ...error.how }));
    }
  }

  async execute(execution: ModuleExecution): Promise<Result> {
    const { host, module } = execution;
    const current = this.#current.get(host)!;
    const { planned } = current;
    if (!planned || planned.state === 'unknown' || module.kind === 'action') return executeModule(execution);
    const trial = await dryRun(execution, this.#options.diff);
    if (isUnreachable(trial.result)) return trial.result;
    if (trial.changes.length > 0) current.acts += 1;
    this.#compare(execution, trial, planned);
    return executeModule(module.kind === 'module' ? { ...execution, module: enforcing(trial, module, execution) } : execution);
  }

  #compare(execution: ModuleExecution, trial: DryRun, planned: Prediction): void {
    const { host, item } = execution;
    const expected = proofsOf(planned, host.name).filter(([number]) => number === (item?.number ?? 0));
    if (!modeOf(execution).check) failStrictly(execution, trial);
    const acts = trial.changes.length > 0;
    const isEdited = acts && trial.sources.some(path => this.#options.inputs.hasChanged(path));
    const of = isEdited ? 'wanted' : differenceOf(expected, acts ? [this.#fingerprints.ofDryRun(execution, trial)] : []);
    if (of === undefined) return;
    const state = isFailed(trial.result) ? 'fails' : acts ? 'changes' : 'nothing';
    throw new DeviationError({ of, found: { state, changes: shownChanges(execution, trial, false), hosts: [] } });
  }
}

/** The module observes again before it acts, perhaps long after the dry run if it waits for a permit. It must find the same state. */
const enforcing = (trial: DryRun, module: AnyModule, execution: ModuleExecution): AnyModule => {
  const files = filesIn(execution, trial.probeResults);
  let probes: ProbeTree;
  let first: string | undefined;
  return {
    ...module,
    observe: (ready, mode) => (probes = module.observe(ready, mode)) as ReturnType<AnyModule['observe']>,
    analyze(ready, seen, mode) {
      const plan = module.analyze(ready, seen, mode);
      const keys = JSON.stringify(changesOf(plan).map(({ path, key }) => [path, key]));
      first ??= keys;
      if (keys !== first || (keys !== '[]' && filesIn(execution, probeResultsIn(probes, seen)) !== files))
        throw new DeviationError({ of: 'there' });
      return plan;
    },
  };
};
