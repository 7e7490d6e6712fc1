import type { AnyModule, Catalog } from '../../../model/catalog.ts';
import type { TaskInfo } from '../../../model/event.ts';
import type { Task } from '../../../ansible/playbook/types.ts';
import { moduleOf } from '../../../ansible/playbook/module-choice.ts';
import { withTaint } from '../../../ansible/value/scope.ts';
import type { Value } from '../../../ansible/value/value.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import type { ChainedTask } from '../../remote/chain-links.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import { argumentsOf } from '../../evaluate/arguments.ts';
import { firstFalseCondition } from '../../evaluate/conditions.ts';
import { controllerFor } from '../../evaluate/controller.ts';
import { plannedContext } from '../../evaluate/placement.ts';
import { Keywords } from '../../evaluate/keywords.ts';
import { itemsOf, itemVars, labelOf, withNames } from '../../evaluate/loop.ts';
import { guardClientFor, intentionOf } from '../modules/runtime.ts';
import { withJournaledEdits } from '../journal-edits.ts';
import type { RunContext } from '../../state/run-context.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';
import { templating, type Templating } from '../../evaluate/templating.ts';

/** Thrown where the chain ends. */
const CHAIN_END = new Error('this has to wait for its turn');

/** Variables that change when another host fails. */
const HOST_LIST_VARIABLES: ReadonlySet<string> = new Set([
  'ansible_play_hosts',
  'ansible_play_batch',
  'ansible_current_hosts',
  'ansible_failed_hosts',
  'play_hosts',
]);
/** A layer that defines nothing, and tells when one of them is read, by whatever other variable. */
class HostListWatcher extends Map<string, Value> {
  wasRead = false;
  override get(name: string): undefined {
    this.wasRead ||= HOST_LIST_VARIABLES.has(name);
  }
}

/**
 * What this host will run after the execution that it is at, as long as that is certain: the rest of its loop, then `tasks`. Nothing in between sets a
 * variable, so what is evaluated now is what their turns would give. An error ends them; a real one occurs again in its turn, and is reported there.
 */
export async function* chainedTasksAfter(
  runner: TaskRunner,
  taskRun: TaskRun,
  tasks: Iterable<Task>,
  where: ExecutionContext,
): AsyncGenerator<ChainedTask> {
  const evaluation = new Evaluation(runner, taskRun, where);
  try {
    if (taskRun.task.loop) yield* evaluation.of(taskRun.task, taskRun.begun);
    // The task fails when its loop has ended.
    if (taskRun.hasFailedItem === true) return;
    for (const task of tasks) yield* evaluation.of(task);
  } catch {
    return;
  }
}

/** A task's module, if its acts can travel in a chain. */
export const chainableModule = (task: Task, catalog: Catalog): AnyModule | undefined => {
  const module = moduleOf(task, catalog);
  return module?.kind === 'module' && module.simulate !== undefined ? module : undefined;
};

/** A task whose turn never comes has no number, and its name is as it is written. */
const infoOf =
  (context: RunContext, { task: current, info }: TaskRun, task: Task): (() => TaskInfo) =>
  () =>
    task === current ? info : context.taskInfo(task, info.play, task.name?.value ?? task.actionAsWritten, false);

class Evaluation {
  readonly #runner: TaskRunner;
  readonly #taskRun: TaskRun;
  readonly #where: ExecutionContext;
  readonly #hostLists = new HostListWatcher();
  readonly #templar: Templating;
  /** A warning is told in its turn. */
  #hasWarned = false;

  constructor(runner: TaskRunner, taskRun: TaskRun, where: ExecutionContext) {
    const { templar, errorOnUndefinedVars } = runner.context.options;
    this.#runner = runner;
    this.#taskRun = taskRun;
    this.#where = where;
    const warn = (): void => void (this.#hasWarned = true);
    this.#templar = templating(templar, { speculative: true, keepsUndefined: errorOnUndefinedVars === false, warn });
  }

  /** Its executions that are not skipped, but for the first `begun` items of its loop. */
  async *of(task: Task, begun = 0): AsyncGenerator<ChainedTask> {
    const templar = this.#templar;
    const scope = this.#runner.variables.scope(this.#taskRun.host, task, templar).withTopLayer(this.#hostLists, () => false);
    if (task.loop === undefined) return yield* this.#execution(task, scope);
    const { value: items, tainted } = withTaint(scope, () => itemsOf(task.loop!, task.action, scope, templar));
    const loop = withNames(task.loop, scope, templar);
    // Other hosts may have items.
    if (items.length === 0) this.#requireHere(task, scope);
    // The label of the item that is under way has yet to be made, and can fail it.
    for (let index = Math.max(0, begun - 1); index < items.length; index += 1) {
      const inner = scope.withTopLayer(itemVars(loop, items, index), () => tainted);
      labelOf(loop, items[index]!, inner, templar);
      if (index >= begun) yield* this.#execution(task, inner, index + 1);
    }
  }

  async *#execution(task: Task, scope: LayeredScope, item?: number): AsyncGenerator<ChainedTask> {
    const { context, variables, permits, pacing } = this.#runner;
    const { options } = context;
    const { host } = this.#taskRun;
    const { module, keywords } = this.#requireHere(task, scope);
    const runs = firstFalseCondition(task.when, scope, this.#templar) === undefined;
    if (!runs) return this.#requireCertain();
    const diff = keywords.flag('diff', options.diff);
    const args = argumentsOf(task, module, this.#templar, scope, context.checks);
    const intended = intentionOf(this.#runner, { host, task }, scope, args)(module);
    if (keywords.flag('checkMode', options.check) || permits.wouldNeed(intended)) throw CHAIN_END;
    if (await pacing.concerns(intended, () => guardClientFor(this.#runner, { host, task }, scope))) throw CHAIN_END;
    const controller = controllerFor(task, scope, variables.controllerServices(this.#templar), { check: false, diff });
    // What is made once is large, and takes long.
    const ready = await module.prepare(args, { ...controller, once: () => Promise.reject(CHAIN_END) });
    this.#requireCertain();
    const journalled = withJournaledEdits(module, args, host.name, options.journal);
    yield { task, item, module: journalled, ready, diff, acting: context.acting(host.name, task, infoOf(context, this.#taskRun, task)) };
  }

  /** Also of what this host skips: where others run it, it must stay on their own machines. */
  #requireHere(task: Task, scope: LayeredScope): { readonly module: ChainedTask['module']; readonly keywords: Keywords } {
    const { context, variables } = this.#runner;
    const { target, measure, identity } = this.#where;
    const module = chainableModule(task, context.options.catalog);
    if (module === undefined) throw CHAIN_END;
    const keywords = new Keywords(this.#templar, task, () => scope);
    keywords.check();
    const place = plannedContext(this.#taskRun.host.name, scope, keywords, name => variables.hostScope(name), context.addresses);
    if (context.targets.known(place.address) !== target || place.on(target, measure).identity !== identity) throw CHAIN_END;
    return { module, keywords };
  }

  #requireCertain(): void {
    if (this.#hostLists.wasRead || this.#hasWarned) throw CHAIN_END;
  }
}
