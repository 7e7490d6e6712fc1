import { moduleOf } from '../../../ansible/playbook/module-choice.ts';
import type { RawVars, Task } from '../../../ansible/playbook/types.ts';
import { type Scope, wrapScope } from '../../../ansible/value/scope.ts';
import type { AnyModule, Catalog, ModuleDefinition } from '../../../model/catalog.ts';
import { type Probe, probesIn } from '../../../model/probe.ts';
import { argumentsOf } from '../../evaluate/arguments.ts';
import { firstFalseCondition } from '../../evaluate/conditions.ts';
import { itemsOf, itemVars, loopControlOf } from '../../evaluate/loop.ts';
import type { Templating } from '../../evaluate/templating.ts';
import type { LookAheadPolicy } from '../../look-ahead-policy.ts';
import type { PrefetchRequest } from '../../remote/observer.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import type { PrefetchedProbes } from '../../state/host-state.ts';
import { controllerOf, placementOf } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import { chainableModule } from './chained-tasks.ts';

const MAX_PROBES = 1_000;
const MAX_ITEMS = 200;

/** Thrown for a variable that an earlier task in the window will set. One shared object, because capturing thousands of stacks is slow. */
const NOT_YET_KNOWN = new Error('not yet known');
/** Thrown where the window ends. */
const WINDOW_END = new Error('the window ends here');

/** The probes collected so far, and how many more are worth sending. */
class PrefetchBudget {
  /** Names that tasks of the window will set. */
  readonly unknown = new Set<string>();
  readonly #requests = new Map<string, { where: ExecutionContext; probes: Probe[] }>();
  #executions: number;
  #tasks: number;
  #probes = MAX_PROBES;

  constructor(executions: number, tasks: number) {
    this.#executions = executions;
    this.#tasks = tasks;
  }
  get full(): boolean {
    return this.#executions <= 0 || this.#probes <= 0;
  }
  /** Counts one more task, the current one included. Returns whether the window has room for it. */
  takes(): boolean {
    this.#tasks -= 1;
    return this.#tasks > 0 && !this.full;
  }
  get requests(): readonly PrefetchRequest[] {
    return [...this.#requests.values()];
  }
  /** The probes of one execution. */
  add(where: ExecutionContext, probes: readonly Probe[]): void {
    if (probes.length === 0) return;
    const known = this.#requests.get(where.identity);
    if (known) known.probes.push(...probes);
    else this.#requests.set(where.identity, { where, probes: [...probes] });
    this.#executions -= 1;
    this.#probes -= probes.length;
  }
}

/**
 * Collects the probes that the following tasks will need on the current machine. An error only prevents prefetching: a real one recurs when
 * its task runs, and is reported there.
 */
export const prefetchRequests = async (current: TaskExecution, from: ExecutionContext): Promise<readonly PrefetchRequest[]> => {
  const { prefetchWindow } = from.target.machine;
  const { catalog } = current.context.project;
  const tasks =
    prefetchWindow.isForChain && chainableModule(current.task, catalog) ? whileChainable(current, catalog) : remainingTasks(current);
  const budget = new PrefetchBudget(prefetchWindow.next(), current.context.mode.window);
  try {
    await collectProbes(current, tasks, from, budget, 0);
  } catch (error) {
    if (error !== WINDOW_END) throw error;
  }
  return budget.requests;
};

const INCLUDES: ReadonlySet<string> = new Set(['include_tasks', 'include_role']);
const MAX_DEPTH = 5;

const collectProbes = async (
  current: TaskExecution,
  tasks: Iterable<Task>,
  from: ExecutionContext,
  budget: PrefetchBudget,
  depth: number,
): Promise<void> => {
  for (const task of tasks) {
    if (!budget.takes()) throw WINDOW_END;
    try {
      if (!INCLUDES.has(task.action)) await collectProbesOf(current, task, from, budget);
      else if (depth < MAX_DEPTH) await collectProbes(current, includedBy(current, task, budget), from, budget, depth + 1);
    } catch (error) {
      if (error === WINDOW_END) throw error;
    }
    for (const name of namesSetBy(task, moduleOf(task, current.context.project.catalog))) budget.unknown.add(name);
  }
};

function* includedBy(current: TaskExecution, task: Task, budget: PrefetchBudget): Iterable<Task> {
  const { pureTemplating } = current.context;
  for (const { vars, scope } of executionsOf(current, task, budget, pureTemplating))
    if (holds(task, scope, pureTemplating)) yield* current.lookAhead.includedTasks(task, vars, scope, pureTemplating);
}

/** The executions of a task that are still to come: one, or one for each item of its loop, with the loop's variables. */
function* executionsOf(
  { variables, host, task: currentTask, item }: TaskExecution,
  task: Task,
  { unknown }: PrefetchBudget,
  templar: Templating,
): Iterable<{ readonly vars: RawVars; readonly scope: Scope }> {
  const visible = variables.scope(host, task, templar);
  const scope = withUnknowns(visible, unknown);
  if (!task.loop) {
    yield { vars: new Map(), scope };
    return;
  }
  const items = itemsOf(task.loop, task.action, scope, templar);
  const loop = loopControlOf(task.loop, scope, templar);
  const first = task === currentTask ? (item?.number ?? 0) : 0;
  for (let index = first; index < Math.min(items.length, first + MAX_ITEMS); index += 1) {
    const vars = itemVars(loop, items, index);
    yield {
      vars,
      scope: withUnknowns(
        visible.withTopLayer(vars, () => true),
        unknown,
      ),
    };
  }
}

/** The remaining items of the current loop come first. */
function* remainingTasks({ task, lookAhead }: TaskExecution): Iterable<Task> {
  if (task.loop) yield task;
  yield* lookAhead.upcoming();
}

/** A chain's changes would invalidate the observations for the tasks after it. */
function* whileChainable(current: TaskExecution, catalog: Catalog): Iterable<Task> {
  for (const task of remainingTasks(current)) {
    if (!chainableModule(task, catalog)) return;
    yield task;
  }
}

/** Whether the window ends at this task. The compiler's marker at the end of a role does not end it. */
const isBoundary = ({ action, implicit }: Task, definition: ModuleDefinition | undefined, policy: LookAheadPolicy): boolean =>
  action === 'meta' ? !implicit && policy.stopsAtFlush : definition?.endsPrefetch === true && policy.ages;

/**
 * A task's probes are computed once. If variables change later, that costs only a wasted probe: the task is evaluated again when it runs.
 */
const collectProbesOf = async (current: TaskExecution, task: Task, from: ExecutionContext, budget: PrefetchBudget): Promise<void> => {
  const { prefetched } = current.host;
  const known = task === current.task ? undefined : prefetched.get(task);
  const found: (PrefetchedProbes | undefined)[] = [];
  for await (const one of known ?? probesOf(current, task, from, budget)) {
    const target = one && current.context.targets.known(one.place.address);
    if (one && target?.machine === from.target.machine) budget.add(one.place.on(target, from.measure), one.probes);
    found.push(one);
    if (budget.full) return;
  }
  const sure = found.filter((one): one is PrefetchedProbes => one?.perhaps === false);
  if (sure.length > 0 && sure.length === found.length && !known && task !== current.task) prefetched.set(task, sure);
};

/** The probes of each execution of a task, and where they run; undefined for another machine. */
async function* probesOf(
  current: TaskExecution,
  task: Task,
  from: ExecutionContext,
  budget: PrefetchBudget,
): AsyncGenerator<PrefetchedProbes | undefined> {
  const { context, variables, host } = current;
  const { project, lookAhead, pureTemplating: speculative, targets, argumentCache } = context;
  const module = moduleOf(task, project.catalog);
  if (
    isBoundary(task, module, lookAhead) &&
    holds(task, withUnknowns(variables.scope(host, task, speculative), budget.unknown), speculative)
  )
    throw WINDOW_END;
  if (module?.kind !== 'module') return;
  const mode = { check: context.mode.check, diff: context.mode.diff };
  for (const { scope: inner } of executionsOf(current, task, budget, speculative)) {
    const runs = holds(task, inner, speculative);
    if (runs === false) continue;
    const subject = { context, variables, host, task, scope: inner };
    const place = placementOf(subject, speculative);
    if (targets.known(place.address)?.machine !== from.target.machine) {
      yield undefined;
      continue;
    }
    const ready = await module.prepare(argumentsOf(task, module, speculative, inner, argumentCache, mode.diff ? [] : module.contents), {
      ...controllerOf(subject, mode, speculative),
      ...(!mode.diff && { render: skipRendering }),
    });
    const probes = probesIn(module.observe(ready, mode));
    if (alwaysActs(module, probes) && runs) throw WINDOW_END;
    yield { place, probes, perhaps: runs === undefined };
  }
}

/** Whether the task's `when` is true. Undefined if that depends on a task that has not run yet. */
const holds = (task: Task, scope: Scope, templar: Templating): boolean | undefined => {
  try {
    return firstFalseCondition(task.when, scope, templar) === undefined;
  } catch (error) {
    if (error === NOT_YET_KNOWN) return undefined;
    throw error;
  }
};

/** Probes do not depend on a file's new content, which may need variables that are not set yet. */
const skipRendering = (): Promise<string> => Promise.resolve('');

/** A command without `creates` always runs, which invalidates everything that was prefetched. */
const alwaysActs = (module: AnyModule, probes: readonly Probe[]): boolean => module.checkMode === 'skip' && probes.length === 0;

const withUnknowns = (scope: Scope, unknown: ReadonlySet<string>): Scope =>
  wrapScope(scope, {
    lookup: name => {
      if (unknown.has(name)) throw NOT_YET_KNOWN;
      return scope.lookup(name);
    },
  });

function* namesSetBy(task: Task, definition: ModuleDefinition | undefined): Iterable<string> {
  if (task.register !== undefined) yield task.register;
  if (definition?.kind === 'action' && definition.facts === 'set_fact') yield* task.args.keys();
  if (definition?.kind === 'module' && definition.gathersFacts) yield 'ansible_facts';
}
