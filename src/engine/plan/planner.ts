import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import type { Node, Task } from '../../ansible/playbook/types.ts';
import type { VariableSources } from '../../ansible/vars/precedence.ts';
import { KplayError } from '../../model/errors.ts';
import type { Plan, Until } from '../../model/plan.ts';
import { isUnknownValue } from '../evaluate/unknown-value.ts';
import { HostFailed } from '../host/control-flow.ts';
import { isChanged, isFailed, outcomeOf, type Result, statusOf } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import type { PlanningHooks } from '../state/run-context.ts';
import type { ModuleExecution, TaskRun } from '../task/execution.ts';
import type { TaskInterceptor, Turn } from '../task/interceptor.ts';
import { runTask } from '../task/run-task.ts';
import { Fingerprints } from './fingerprints.ts';
import { assumed, type ForecastContext, forecastExecution } from './forecast-execution.ts';
import { forecastUnevaluated } from './forecast-unevaluated.ts';
import { Forecast } from './forecast.ts';
import type { Inputs } from './inputs.ts';
import { Notifications } from './notifications.ts';
import { PlanBuilder } from './plan-builder.ts';
import { PossibleReads } from './possible-reads.ts';
import { metaVerb, TaskIds } from './task-ids.ts';
import { PendingValueError, UnknownVariables, untilOf } from './unknown-variables.ts';
import { readsOwnResult, variablesSetBy } from './variables-set.ts';
import { WriteTracker } from './write-tracker.ts';

export interface PlannerOptions extends Pick<ForecastContext, 'diff' | 'runsReadOnly'> {
  readonly salt: string;
  readonly inputs: Inputs;
}
interface Current {
  readonly turn: Turn;
  readonly forecast: Forecast;
  /** The task is unknown only because everything on its host is. */
  readonly isInherited: boolean;
  hasRun: boolean;
}

/** Tasks that decide which hosts take which tasks. */
const CONCERNS_ALL: ReadonlySet<string | undefined> = new Set([
  'add_host',
  'group_by',
  'end_play',
  'end_batch',
  'clear_host_errors',
  'refresh_inventory',
]);
const NO_RESULT: Result = { fields: {}, changes: [] };

/** Makes a plan of a run in check mode. Nothing is changed on any host; docs/guides/plans.md has the rules. */
export class Planner implements TaskInterceptor, PlanningHooks {
  readonly planning: PlanningHooks = this;
  readonly #ids = new TaskIds();
  readonly #unknownVariables = new UnknownVariables();
  readonly #notifications = new Notifications();
  readonly #builder: PlanBuilder;
  readonly #forecasting: ForecastContext;
  readonly #possibleReads: PossibleReads;
  /** Lists of tasks that were searched for what runs only after a failure or a notification. */
  readonly #searched = new Map<HostState, WeakSet<object>>();
  readonly #current = new Map<HostState, Current>();
  /** Hosts on which all later tasks are unknown, because tasks that the plan cannot see may run first. */
  readonly #open = new Map<HostState | 'all', Until>();

  constructor({ salt, inputs, ...options }: PlannerOptions) {
    this.#possibleReads = new PossibleReads(inputs);
    const proofs = new Fingerprints(salt);
    this.#forecasting = { ...options, tracker: new WriteTracker(proofs), proofs };
    this.#builder = new PlanBuilder(proofs);
  }

  /** After the run. */
  plan(...of: Parameters<PlanBuilder['plan']>): Plan {
    this.#forecasting.tracker.pass(undefined);
    return this.#builder.plan(...of);
  }

  async turn<Next>(turn: Turn, take: () => Promise<Next | undefined>): Promise<Next | undefined> {
    const { batch, host, task } = turn;
    if (task.implicit) return take();
    const forecast = this.#builder.begin(this.#ids.next(turn), turn);
    this.#forecasting.tracker.pass(forecast.moment);
    const own = this.#notifications.untilOf(turn);
    forecast.until = own ?? this.#open.get(host) ?? this.#open.get('all');
    const current = { turn, forecast, isInherited: own === undefined && forecast.until !== undefined, hasRun: false };
    this.#current.set(host, current);
    const steers = task.action === 'meta' || task.action.startsWith('include_');
    if (own && steers) this.#opens(current, own);
    let next: Next | undefined;
    try {
      // A host that may or may not end here stays in the plan.
      return forecast.until && metaVerb(task)?.startsWith('end_') ? this.#opens(current, forecast.until) : (next = await take());
    } catch (error) {
      if (error instanceof HostFailed && steers && !current.hasRun && !turn.cursor.rescued)
        forecast.ends = { state: 'fails', message: error.message };
      if (!isUnknownValue(error)) throw error;
      forecast.proofs = [this.#forecasting.proofs.ofUnknown({ context: batch.context, variables: batch.variables, host, task })];
      return this.#opens(current, (forecast.until = untilOf(error)));
    } finally {
      // The tasks of an include that is followed have turns of their own.
      const isUnknown = forecast.until !== undefined && next === undefined;
      const isOpaque = moduleOf(task, batch.context.project.catalog)?.kind === 'action-plugin';
      this.#possibleReads.of(batch, host, [...(isUnknown || isOpaque ? [task] : []), ...this.#withoutTurn(turn)]);
    }
  }

  /**
   * Tasks that the run may reach although planning does not: rescues, gates, rollbacks, and handlers that these or unknown includes notify.
   */
  #withoutTurn({ batch, host, cursor }: Turn): readonly Node[] {
    const searched = this.#searched.get(host) ?? new WeakSet();
    this.#searched.set(host, searched);
    const once = (list: readonly Node[] = []): readonly Node[] => (searched.has(list) ? [] : (searched.add(list), list));
    const { rolling } = batch.variables.play;
    const nodes = [...once(rolling?.gate), ...once(rolling?.rollback)];
    for (let around = cursor.remaining; around; around = around.next)
      nodes.push(...once(around.nodes).flatMap(node => (node.kind === 'block' ? node.rescue : [])));
    const isOpen = nodes.length > 0 || this.#open.has(host) || this.#open.has('all');
    return isOpen ? [...nodes, ...batch.handlers.flatMap(once)] : nodes;
  }

  async run(taskRun: TaskRun): Promise<Result> {
    const { host, task, info } = taskRun;
    const current = this.#current.get(host)!;
    const { forecast } = current;
    current.hasRun = true;
    forecast.heading.name = info.role === undefined ? info.name : `${info.role} : ${info.name}`;
    let result: Result | undefined;
    let until: Until | undefined;
    try {
      result = await runTask(taskRun);
      until = isFailed(result) ? this.#pendingCause(forecast, result) : undefined;
    } catch (error) {
      if (!isUnknownValue(error)) throw error;
      until = untilOf(error);
    }
    if (until || !result) {
      forecast.until = until;
      result = assumed(NO_RESULT, await forecastUnevaluated(forecast, taskRun, this.#forecasting));
    }
    const status = statusOf(result, current.turn.cursor.rescued);
    if (status === 'failed' || (status === 'unreachable' && result.keywordValues?.ignoreUnreachable !== true))
      forecast.ends = { state: status === 'failed' ? 'fails' : status, message: outcomeOf(info, host.name, result, status).message ?? '' };
    this.#store(current, task, result, until === undefined);
    return result;
  }

  async execute(execution: ModuleExecution): Promise<Result> {
    const { forecast } = this.#current.get(execution.host)!;
    const result = await forecastExecution(forecast, execution, this.#forecasting);
    if ((forecast.hides ?? forecast.until) && readsOwnResult(execution.task)) throw new PendingValueError(forecast.hasRun);
    return result;
  }

  variables(host: HostState, sources: VariableSources): VariableSources {
    return this.#unknownVariables.over(host, sources);
  }

  async guards(host: HostState, answer: Promise<readonly string[]>): Promise<void> {
    const { forecast } = this.#current.get(host)!;
    try {
      const names = await answer;
      if (names.length > 0) forecast.guard ??= { permits: true, says: names.join(', ') };
    } catch (error) {
      if (!(error instanceof KplayError) || error.code !== 'E_GUARD') throw error;
      forecast.guard = { permits: false, says: error.message };
    }
  }

  /** If a failure may be caused by an earlier task not having run, returns the task that it depends on. */
  #pendingCause(forecast: Forecast, { code }: Result): Until | undefined {
    if (forecast.until) return forecast.until;
    if (code === 'E_UNDEFINED') return forecast.hides ? forecast.hasRun : this.#open.values().next().value;
    return code === 'E_FILE' || code === 'E_TEMPLATE' ? this.#forecasting.tracker.controllerWriter?.hasRun : undefined;
  }

  /** Records what the task means for later ones: variables, notifications and unknowns. */
  #store(current: Current, task: Task, result: Result, isEvaluated: boolean): void {
    const { turn, forecast, isInherited } = current;
    const { context, variables, hosts } = turn.batch;
    const module = moduleOf(task, context.project.catalog);
    const { names, setsOthers } = variablesSetBy(task, module, isEvaluated ? result : undefined);
    const notifications = isChanged(result) ? variables.notifications(turn.host, task, result) : [];
    const isForAll = task.runOnce && forecast.moment === turn.round && variables.keywords(turn.host, task).flag('runOnce');
    // If everything on a host is unknown anyway, a value that could be evaluated is still a good guess.
    const isGuess = isInherited && isEvaluated && module?.kind === 'action' && module.facts !== undefined;
    const by = isGuess ? new Forecast(forecast.heading, turn) : forecast;
    // Whether a rescue runs is known only once the task has.
    const mayBeRescued = turn.cursor.rescued && (forecast.until !== undefined || forecast.mayFail);
    const opens = !isGuess && (mayBeRescued || (forecast.until !== undefined && setsOthers));
    for (const host of isForAll ? hosts : [turn.host]) {
      for (const name of names) this.#unknownVariables.store(host, name, by, false);
      if (task.register !== undefined) this.#unknownVariables.store(host, task.register, by, true);
    }
    if (notifications.length > 0) this.#notifications.add(turn.host, notifications, forecast);
    if (opens) this.#opens(current, forecast.hasRun, Boolean(isForAll) || task.delegateFacts !== undefined);
  }

  #opens({ turn: { host, task }, forecast, isInherited }: Current, until: Until, isForAll = false): undefined {
    const whom = isForAll || CONCERNS_ALL.has(metaVerb(task) ?? task.action) ? 'all' : host;
    if (isInherited && whom !== 'all') return undefined;
    forecast.opens = whom === 'all' ? whom : 'host';
    if (!this.#open.has(whom)) this.#open.set(whom, until);
    return undefined;
  }
}
