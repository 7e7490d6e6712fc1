import { moduleOf } from '../../../ansible/playbook/module-choice.ts';
import type { Task } from '../../../ansible/playbook/types.ts';
import { withTaint } from '../../../ansible/value/scope.ts';
import type { Value } from '../../../ansible/value/value.ts';
import type { AnyModule, Catalog } from '../../../model/catalog.ts';
import type { TaskInfo } from '../../../model/event.ts';
import { argumentsOf } from '../../evaluate/arguments.ts';
import { firstFalseCondition } from '../../evaluate/conditions.ts';
import { itemsOf, itemVars, labelOf, loopControlOf } from '../../evaluate/loop.ts';
import { templating, type Templating } from '../../evaluate/templating.ts';
import type { ChainedTask } from '../../remote/chain-links.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import { controllerOf, keywordsOf, placementOf, type TaskOnHost } from '../../state/task-on-host.ts';
import type { TaskExecution } from '../execution.ts';
import { guardClientFor, intendedActOf } from '../guards.ts';
import { withJournaledEdits } from '../journal-edits.ts';

/** Thrown where the chain ends. */
const CHAIN_END = new Error('the chain ends here');

/** Variables that change when another host fails. */
const HOST_LIST_VARIABLES: ReadonlySet<string> = new Set([
  'ansible_play_hosts',
  'ansible_play_batch',
  'ansible_current_hosts',
  'ansible_failed_hosts',
  'play_hosts',
]);
/** A layer that defines nothing and records whether one of those variables is read, directly or not. */
class HostListWatcher extends Map<string, Value> {
  wasRead = false;
  override get(name: string): undefined {
    this.wasRead ||= HOST_LIST_VARIABLES.has(name);
  }
}

/**
 * Evaluates what the host is certain to run after the current execution: the rest of its loop, then `tasks`. None of them sets a variable,
 * so they evaluate now as they would later. Any error ends the chain; a real one recurs when its task runs, and is reported there.
 */
export async function* chainedTasksAfter(
  current: TaskExecution,
  tasks: Iterable<Task>,
  where: ExecutionContext,
): AsyncGenerator<ChainedTask> {
  const evaluator = new ChainEvaluator(current, where);
  try {
    if (current.task.loop) yield* evaluator.executionsOf(current.task, current.item?.number);
    // The task will fail at the end of its loop.
    if (current.item?.followsFailure === true) return;
    for (const task of tasks) yield* evaluator.executionsOf(task);
  } catch {
    return;
  }
}

/** A task's module, if its changes can be chained. */
export const chainableModule = (task: Task, catalog: Catalog): AnyModule | undefined => {
  const module = moduleOf(task, catalog);
  return module?.kind === 'module' && module.simulate !== undefined ? module : undefined;
};

/** Only needed if the run is interrupted before the task starts, so the name is not templated. */
const infoOf =
  ({ context, task: current, info }: TaskExecution, task: Task): (() => TaskInfo) =>
  () =>
    task === current ? info : context.taskInfo(task, info.play, task.name?.value ?? task.actionAsWritten, false);

class ChainEvaluator {
  readonly #current: TaskExecution;
  readonly #where: ExecutionContext;
  readonly #hostLists = new HostListWatcher();
  readonly #templar: Templating;
  /** A warning ends the chain, so that it is reported with its task. */
  #hasWarned = false;

  constructor(current: TaskExecution, where: ExecutionContext) {
    const { project, config } = current.context;
    this.#current = current;
    this.#where = where;
    const warn = (): void => void (this.#hasWarned = true);
    this.#templar = templating(project.templar, { speculative: true, keepsUndefined: config.errorOnUndefinedVars === false, warn });
  }

  /** The task's executions that are not skipped, without the first `started` items of its loop. */
  async *executionsOf(task: Task, started = 0): AsyncGenerator<ChainedTask> {
    const { context, variables, host } = this.#current;
    const templar = this.#templar;
    const scope = variables.scope(host, task, templar).withTopLayer(this.#hostLists, () => false);
    const subject = { context, variables, host, task, scope };
    if (task.loop === undefined) return yield* this.#execution(subject);
    const { value: items, tainted } = withTaint(scope, () => itemsOf(task.loop!, task.action, scope, templar));
    const loop = loopControlOf(task.loop, scope, templar);
    // Other hosts may have items.
    if (items.length === 0) this.#requireSameTarget(subject);
    // The label of the current item has not been templated yet, and can still fail it.
    for (let index = Math.max(0, started - 1); index < items.length; index += 1) {
      const itemScope = scope.withTopLayer(itemVars(loop, items, index), () => tainted);
      labelOf(loop, items[index]!, itemScope, templar);
      if (index >= started) yield* this.#execution({ ...subject, scope: itemScope }, index + 1);
    }
  }

  async *#execution(subject: TaskOnHost, item?: number): AsyncGenerator<ChainedTask> {
    const { context, host, task, scope } = subject;
    const { permits, pacing } = this.#current;
    const module = this.#requireSameTarget(subject);
    if (firstFalseCondition(task.when, scope, this.#templar) !== undefined) return this.#requireCertain();
    const keywords = keywordsOf(subject, this.#templar);
    const diff = keywords.flag('diff', context.mode.diff);
    const args = argumentsOf(task, module, this.#templar, scope, context.argumentCache);
    const intended = intendedActOf(subject, args)(module);
    if (keywords.flag('checkMode', context.mode.check) || permits.wouldNeed(intended)) throw CHAIN_END;
    if (await pacing.concerns(intended, () => guardClientFor(subject))) throw CHAIN_END;
    const controller = controllerOf(subject, { check: false, diff }, this.#templar);
    // What modules compute with `once` is large and slow.
    const ready = await module.prepare(args, { ...controller, once: () => Promise.reject(CHAIN_END) });
    this.#requireCertain();
    const acting = context.acting(host.name, task, infoOf(this.#current, task));
    yield { task, item, module: withJournaledEdits(module, args, host.name, context.journal), ready, diff, acting };
  }

  /** Also for a task that this host skips: where other hosts run it, it must stay on their own machines. */
  #requireSameTarget(subject: TaskOnHost): AnyModule {
    const { context, task } = subject;
    const { target, measure, identity } = this.#where;
    const module = chainableModule(task, context.project.catalog);
    if (module === undefined) throw CHAIN_END;
    keywordsOf(subject, this.#templar).check(this.#templar);
    const placement = placementOf(subject, this.#templar);
    if (context.targets.known(placement.address) !== target || placement.on(target, measure).identity !== identity) throw CHAIN_END;
    return module;
  }

  #requireCertain(): void {
    if (this.#hostLists.wasRead || this.#hasWarned) throw CHAIN_END;
  }
}
