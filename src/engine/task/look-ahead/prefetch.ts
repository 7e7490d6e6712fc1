import type { AnyModule, Catalog, ModuleDefinition } from '../../../model/catalog.ts';
import { type Probe, probesIn } from '../../../model/probe.ts';
import type { RawVars, Task } from '../../../ansible/playbook/types.ts';
import { type Scope, wrapScope } from '../../../ansible/value/scope.ts';
import { argumentsOf } from '../../evaluate/arguments.ts';
import { firstFalseCondition } from '../../evaluate/conditions.ts';
import { controllerFor } from '../../evaluate/controller.ts';
import { chainableModule } from './chained-tasks.ts';
import { Keywords } from '../../evaluate/keywords.ts';
import type { PrefetchRequest } from '../../remote/observer.ts';
import { itemsOf, itemVars, withNames } from '../../evaluate/loop.ts';
import type { LookAheadPolicy } from '../../look-ahead-policy.ts';
import type { PrefetchedProbes } from '../../state/host-state.ts';
import { plannedContext } from '../../evaluate/placement.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import type { TaskRunner } from '../run-task.ts';
import type { Templating } from '../../evaluate/templating.ts';
import type { TaskRun } from '../execution.ts';
import { moduleOf } from '../../../ansible/playbook/module-choice.ts';

const MOST_PROBES = 1_000;
const MOST_ITEMS = 200;

/** Thrown for a variable that an earlier task of the window will set. One object for all: thousands are thrown, and a stack for each would take long. */
const NOT_YET_KNOWN = new Error('not yet known');
/** Thrown where the window ends. */
const WINDOW_END = new Error('the window ends here');

/** What is to be prefetched so far, and how much more is worth it. */
class PrefetchBudget {
  /** Names that tasks of the window will set. */
  readonly unknown = new Set<string>();
  readonly #guesses = new Map<string, { where: ExecutionContext; probes: Probe[] }>();
  #executions: number;
  #tasks: number;
  #probes = MOST_PROBES;

  constructor(executions: number, tasks: number) {
    this.#executions = executions;
    this.#tasks = tasks;
  }
  get full(): boolean {
    return this.#executions <= 0 || this.#probes <= 0;
  }
  /** Counts one more task, the current one included; says whether the window still has room for it. */
  takes(): boolean {
    this.#tasks -= 1;
    return this.#tasks > 0 && !this.full;
  }
  get guesses(): readonly PrefetchRequest[] {
    return [...this.#guesses.values()];
  }
  /** The probes of one execution. */
  add(where: ExecutionContext, probes: readonly Probe[]): void {
    if (probes.length === 0) return;
    const known = this.#guesses.get(where.identity);
    if (known) known.probes.push(...probes);
    else this.#guesses.set(where.identity, { where, probes: [...probes] });
    this.#executions -= 1;
    this.#probes -= probes.length;
  }
}

/**
 * Finds the probes that the following tasks will need, on the machine that is being asked now. An error only means that nothing is prefetched:
 * a real one occurs again when the task's turn comes, and is reported there.
 */
export const prefetchRequests = async (
  runner: TaskRunner,
  taskRun: TaskRun,
  from: ExecutionContext,
): Promise<readonly PrefetchRequest[]> => {
  const { prefetchWindow } = from.target.machine;
  const { catalog, window: mostTasks } = runner.context.options;
  const tasks = prefetchWindow.isForChain && chainableModule(taskRun.task, catalog) ? asFarAsAChain(taskRun, catalog) : withRest(taskRun);
  const window = new PrefetchBudget(prefetchWindow.next(), mostTasks);
  try {
    await guessAll(runner, taskRun, tasks, from, window, 0);
  } catch (error) {
    if (error !== WINDOW_END) throw error;
  }
  return window.guesses;
};

const INCLUDES: ReadonlySet<string> = new Set(['include_tasks', 'include_role']);
const MOST_DEPTH = 5;

const guessAll = async (
  runner: TaskRunner,
  taskRun: TaskRun,
  tasks: Iterable<Task>,
  from: ExecutionContext,
  window: PrefetchBudget,
  depth: number,
): Promise<void> => {
  for (const task of tasks) {
    if (!window.takes()) throw WINDOW_END;
    try {
      if (!INCLUDES.has(task.action)) await guess(runner, taskRun, task, from, window);
      else if (depth < MOST_DEPTH) await guessAll(runner, taskRun, broughtBy(runner, taskRun, task, window), from, window, depth + 1);
    } catch (error) {
      if (error === WINDOW_END) throw error;
    }
    for (const name of namesSetBy(task, moduleOf(task, runner.context.options.catalog))) window.unknown.add(name);
  }
};

function* broughtBy(runner: TaskRunner, taskRun: TaskRun, task: Task, window: PrefetchBudget): Iterable<Task> {
  const { pureTemplating } = runner.context;
  for (const { vars, scope } of executionsOf(runner, taskRun, task, window, pureTemplating))
    if (holds(task, scope, pureTemplating)) yield* taskRun.includedTasks(task, vars, scope, pureTemplating);
}

/** The executions of a task that are still to come: one, or one for each item of its loop, with the loop's variables. */
function* executionsOf(
  { variables }: TaskRunner,
  { host, task: current, begun = 0 }: TaskRun,
  task: Task,
  { unknown }: PrefetchBudget,
  templar: Templating,
): Iterable<{ readonly vars: RawVars; readonly scope: Scope }> {
  const visible = variables.scope(host, task, templar);
  const scope = hiding(visible, unknown);
  if (!task.loop) {
    yield { vars: new Map(), scope };
    return;
  }
  const items = itemsOf(task.loop, task.action, scope, templar);
  const loop = withNames(task.loop, scope, templar);
  const first = task === current ? begun : 0;
  for (let index = first; index < Math.min(items.length, first + MOST_ITEMS); index += 1) {
    const vars = itemVars(loop, items, index);
    yield {
      vars,
      scope: hiding(
        visible.withTopLayer(vars, () => true),
        unknown,
      ),
    };
  }
}

/** The remaining items of the current loop come first. */
function* withRest({ task, upcoming }: TaskRun): Iterable<Task> {
  if (task.loop) yield task;
  yield* upcoming();
}

/** A chain's acts would void what was seen for the tasks after it. */
function* asFarAsAChain(taskRun: TaskRun, catalog: Catalog): Iterable<Task> {
  for (const task of withRest(taskRun)) {
    if (!chainableModule(task, catalog)) return;
    yield task;
  }
}

/** Does the window end here? Not at the compiler's own mark at a role's end. */
const isBoundary = ({ action, implicit }: Task, definition: ModuleDefinition | undefined, policy: LookAheadPolicy): boolean =>
  action === 'meta' ? !implicit && policy.stopsAtFlush : definition?.endsPrefetch === true && policy.ages;

/**
 * A task's probes are found once. Variables may have changed since, which costs no more than a needless probe: when the task's turn comes, everything is
 * evaluated again.
 */
const guess = async (runner: TaskRunner, taskRun: TaskRun, task: Task, from: ExecutionContext, window: PrefetchBudget): Promise<void> => {
  const { prefetched } = taskRun.host;
  const known = task === taskRun.task ? undefined : prefetched.get(task);
  const found: (PrefetchedProbes | undefined)[] = [];
  for await (const one of known ?? probesOf(runner, taskRun, task, from, window)) {
    const target = one && runner.context.targets.known(one.place.address);
    if (one && target?.machine === from.target.machine) window.add(one.place.on(target, from.measure), one.probes);
    found.push(one);
    if (window.full) return;
  }
  const sure = found.filter((one): one is PrefetchedProbes => one?.perhaps === false);
  if (sure.length > 0 && sure.length === found.length && !known && task !== taskRun.task) prefetched.set(task, sure);
};

/** The probes of each execution of a task, and where they run; undefined for another machine. */
async function* probesOf(
  runner: TaskRunner,
  taskRun: TaskRun,
  task: Task,
  from: ExecutionContext,
  window: PrefetchBudget,
): AsyncGenerator<PrefetchedProbes | undefined> {
  const { host } = taskRun;
  const { options, lookAhead, pureTemplating: speculative, targets, checks, addresses } = runner.context;
  const module = moduleOf(task, options.catalog);
  if (
    isBoundary(task, module, lookAhead) &&
    holds(task, hiding(runner.variables.scope(host, task, speculative), window.unknown), speculative)
  )
    throw WINDOW_END;
  if (module?.kind !== 'module') return;
  const mode = { check: options.check, diff: options.diff };
  for (const { scope: inner } of executionsOf(runner, taskRun, task, window, speculative)) {
    const runs = holds(task, inner, speculative);
    if (runs === false) continue;
    const place = plannedContext(
      host.name,
      inner,
      new Keywords(speculative, task, () => inner),
      name => runner.variables.hostScope(name),
      addresses,
    );
    if (targets.known(place.address)?.machine !== from.target.machine) {
      yield undefined;
      continue;
    }
    const ready = await module.prepare(argumentsOf(task, module, speculative, inner, checks, mode.diff ? [] : module.contents), {
      ...controllerFor(task, inner, runner.variables.controllerServices(speculative), mode),
      ...(!mode.diff && { render: unrendered }),
    });
    const probes = probesIn(module.observe(ready, mode));
    if (surelyActs(module, probes) && runs) throw WINDOW_END;
    yield { place, probes, perhaps: runs === undefined };
  }
}

/** Do the conditions of a task hold? Undefined where that depends on a task that has yet to run. */
const holds = (task: Task, scope: Scope, templar: Templating): boolean | undefined => {
  try {
    return firstFalseCondition(task.when, scope, templar) === undefined;
  } catch (error) {
    if (error === NOT_YET_KNOWN) return undefined;
    throw error;
  }
};

/** Probes do not depend on a file's new content, which may need variables that are not set yet. */
const unrendered = (): Promise<string> => Promise.resolve('');

/** A command without `creates` always runs, and then nothing that was prefetched counts any more. */
const surelyActs = (module: AnyModule, probes: readonly Probe[]): boolean => module.checkMode === 'skip' && probes.length === 0;

const hiding = (scope: Scope, unknown: ReadonlySet<string>): Scope =>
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
