import { KplayError } from '../../model/errors.ts';
import type { ModuleDefinition as Definition } from '../../model/catalog.ts';
import type { Fields } from '../../model/module.ts';
import type { Pacing } from '../../cluster/guard/pacing.ts';
import type { Permits } from '../../cluster/guard/permits.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { LayeredScope } from '../../ansible/vars/layered.ts';
import { type Value } from '../../ansible/value/value.ts';
import { isTemplate } from '../../ansible/template/language/syntax.ts';
import { withTaint } from '../../ansible/value/scope.ts';
import { execute } from './modules/execute.ts';
import { givenArguments } from '../evaluate/arguments.ts';
import { type Condition, ResultVariables, firstFalseCondition, withResult } from '../evaluate/conditions.ts';
import type { RunContext } from '../state/run-context.ts';
import { delegated } from './stages/delegate.ts';
import type { HostState } from '../state/host-state.ts';
import { Keywords } from '../evaluate/keywords.ts';
import { HIDDEN_ITEM, itemsOf, itemVars, labelOf, withNames } from '../evaluate/loop.ts';
import {
  type ResultKeywords,
  combine,
  failure,
  isFailed,
  isHidden,
  isSkipped,
  isUnreachable,
  withItemVars,
  outcomeOf,
  type Result,
  skipped,
  statusOf,
} from '../result/result.ts';
import { withPackageManager } from '../evaluate/package-manager.ts';
import { type Placement, plannedContext } from '../evaluate/placement.ts';
import type { ExecutionContext, Machine } from '../remote/targets.ts';
import { registerItemSecrets, registerResultSecrets } from '../evaluate/register-secrets.ts';
import { isNoLog } from './resume/step-name.ts';
import { withJournaledEdits } from './journal-edits.ts';
import { journalled } from './resume/step.ts';
import { FIRST_ATTEMPT, type Start, withRetries } from './stages/retry.ts';
import type { TaskRun } from './execution.ts';
import type { Variables } from '../state/variables.ts';
import { moduleOf } from '../../ansible/playbook/module-choice.ts';

/** Runs tasks of one play on single hosts: loop, `when`, arguments, retries, and what counts as changed and failed. */
export class TaskRunner {
  readonly context: RunContext;
  readonly variables: Variables;
  readonly permits: Permits;
  readonly pacing: Pacing;
  constructor(context: RunContext, variables: Variables, permits: Permits, pacing: Pacing) {
    this.context = context;
    this.variables = variables;
    this.permits = permits;
    this.pacing = pacing;
  }

  keywords(host: HostState, task: Task, scope?: LayeredScope): Keywords {
    return new Keywords(this.context.templating, task, () => scope ?? this.variables.scope(host, task));
  }

  bypassesHostLoop(task: Task): boolean {
    const definition = moduleOf(task, this.context.options.catalog);
    return (definition?.kind === 'action' || definition?.kind === 'action-plugin') && definition.bypassHostLoop === true;
  }

  /** Known errors become failed or unreachable results. */
  async run(taskRun: TaskRun): Promise<Result> {
    taskRun.host.prefetched.delete(taskRun.task);
    try {
      const scope = this.variables.scope(taskRun.host, taskRun.task);
      if (!taskRun.task.loop) return await this.#execution(taskRun, scope);
      const loop = new AbortController();
      try {
        const result = await this.#loop({ ...taskRun, loopEnds: loop.signal }, scope);
        // Without items nobody has looked at the keywords.
        return result.about ? result : this.#told(taskRun, scope, result);
      } catch (error) {
        return this.#told(taskRun, scope, failure(error));
      } finally {
        loop.abort();
      }
    } catch (error) {
      return failure(error);
    }
  }

  /** One execution, or one loop item's, with what the keywords say of it. */
  async #execution(given: TaskRun, outer: LayeredScope): Promise<Result> {
    const [written, scope] = delegated(this, given, outer);
    let taskRun = written;
    const attempts = async (): Promise<Result> => this.#attempts((taskRun = this.#withAction(written, scope)), scope);
    const result = await attempts().catch((error): Result => ({ ...failure(error), unevaluated: true }));
    return this.#told(taskRun, scope, result);
  }
  /** The module's name may be a template: `action: "{{ ansible_pkg_mgr }} name=vim"`. */
  #withAction(taskRun: TaskRun, scope: LayeredScope): TaskRun {
    const { task } = taskRun;
    if (!isTemplate(task.action)) return taskRun;
    return { ...taskRun, task: { ...task, action: String(this.context.templating.resolve(task.action, scope, task.at)) } };
  }

  #told(taskRun: TaskRun, scope: LayeredScope, result: Result): Result {
    try {
      return { ...result, about: this.#about(taskRun, scope, result) };
    } catch (error) {
      return failure(error);
    }
  }
  #about({ host, task }: TaskRun, scope: LayeredScope, result: Result): ResultKeywords {
    const keywords = this.keywords(host, task, scope);
    return {
      ignoreErrors: isFailed(result) && keywords.flag('ignoreErrors'),
      ignoreUnreachable: isUnreachable(result) && keywords.flag('ignoreUnreachable'),
      noLog: keywords.flag('noLog', this.context.options.noLog),
      delegate: isSkipped(result) ? undefined : keywords.delegateShown(),
      ...(task.diff && { diff: keywords.flag('diff') }),
    };
  }

  async #loop(taskRun: TaskRun, scope: LayeredScope): Promise<Result> {
    const { templating: templar } = this.context;
    const { emit, secrets } = this.context.options;
    const { value: items, tainted } = withTaint(scope, () => this.items(taskRun.task, scope));
    if (typeof items !== 'object') return skipped(items);
    const loop = withNames(taskRun.task.loop!, scope, templar);
    const results: Result[] = [];
    // Facts and registers of the items before.
    const known = new ResultVariables();
    let hasFailedItem = false;
    for (const [index, item] of items.entries()) {
      await this.context.yieldToEvents();
      const vars = itemVars(loop, items, index);
      const inner = known.over(scope).withTopLayer(vars, () => tainted);
      registerItemSecrets(secrets, taskRun.host.name, taskRun.task, item, false);
      const execution = await this.#execution({ ...taskRun, begun: index + 1, hasFailedItem }, inner);
      if (execution.unevaluated && execution.fields['exception'] === undefined) return execution;
      const done = withItemVars(execution, vars);
      known.add(taskRun.task, done);
      const after = withResult(taskRun.task, inner, done);
      const { result, label } = this.#labelled(taskRun, after, done, () => labelOf(loop, item, after, templar));
      results.push(result);
      if (isHidden(result)) registerItemSecrets(secrets, taskRun.host.name, taskRun.task, item, true);
      hasFailedItem ||= isFailed(result) || isUnreachable(result);
      const outcome = outcomeOf(taskRun.info, taskRun.host.name, result, statusOf(result, false));
      emit({ type: 'item', outcome, item: isHidden(result) ? HIDDEN_ITEM : label });
      if (loop.breakWhen && firstFalseCondition(loop.breakWhen, after, templar) === undefined) break;
      if (loop.pause && index + 1 < items.length && !result.isReplayed)
        await this.context.wait(taskRun.host.name, (this.keywords(taskRun.host, taskRun.task, inner).number(loop.pause) ?? 0) * 1000);
    }
    return combine(results);
  }

  /** A label that needs what is undefined fails its item. */
  #labelled(
    taskRun: TaskRun,
    scope: LayeredScope,
    result: Result,
    label: () => string,
  ): { readonly result: Result; readonly label: string } {
    try {
      return { result, label: label() };
    } catch (error) {
      if (!(error instanceof KplayError) || error.code !== 'E_UNDEFINED') throw error;
      const message = `Failed to template loop_control.label: ${error.message}`;
      const fields = { ...result.fields, failed: true, msg: message };
      return { result: this.#told(taskRun, scope, { ...result, fields, message }), label: 'None' };
    }
  }

  /** A loop's items; or, where the loop is undefined but `when` is false without it, the condition that was unmet. */
  items(task: Task, scope: LayeredScope): readonly Value[] | Condition {
    const { templating: templar } = this.context;
    try {
      return itemsOf(task.loop!, task.action, scope, templar);
    } catch (error) {
      const condition = firstFalseCondition(task.when, scope, templar);
      if (condition !== undefined) return condition;
      throw error;
    }
  }

  /** `when`, then one execution, or as many as `until` and `retries` ask for. */
  async #attempts(given: TaskRun, scope: LayeredScope): Promise<Result> {
    const { host } = given;
    const { templating: templar } = this.context;
    const { journal, catalog, interceptor, secrets } = this.context.options;
    const condition = firstFalseCondition(given.task.when, scope, templar);
    if (condition !== undefined) return skipped(condition);
    const task = withPackageManager(given.task, scope, value => templar.resolve(value, scope, given.task.at), catalog);
    const taskRun = { ...given, task };
    this.keywords(host, task, scope).check();
    const definition = this.#definition(taskRun, scope);
    if (!definition) throw new KplayError('E_SYNTAX', `couldn't resolve module/action '${task.action}'`, { at: task.at });
    const { value: args, tainted } = withTaint(scope, () => givenArguments(task, definition, templar, scope, this.context.checks));
    const module = args instanceof KplayError ? definition : withJournaledEdits(definition, args, host.name, journal);
    const once = (): Promise<Result> =>
      (interceptor?.execute ?? execute)(this, taskRun, scope, module, args, tainted).catch((error: unknown) => {
        // The expressions of assert are the task's own, too.
        if (definition.kind === 'action' && isUnevaluated(error)) throw error;
        return failure(error);
      });
    if (args instanceof KplayError) return withRetries(this, taskRun, scope, once, FIRST_ATTEMPT);
    const execution = { runner: this, taskRun, scope, definition, args };
    if (definition.kind === 'module') secrets.addLikely(host.name, args as Fields);
    const attempts = async (start: Start): Promise<Result> => {
      const result = await withRetries(this, taskRun, scope, once, start);
      registerResultSecrets(secrets, host.name, task, result.fields, isNoLog(execution) || isHidden(result));
      return result;
    };
    return journal ? journalled(execution, journal, attempts) : attempts(FIRST_ATTEMPT);
  }

  /** Where kplay has no such connection, a plugin of Ansible's leads to the host, and so all that runs there is run by Ansible. */
  #definition({ host, task }: TaskRun, scope: LayeredScope): Definition | undefined {
    const { catalog } = this.context.options;
    const known = moduleOf(task, catalog);
    if (known === undefined || known.kind === 'action-plugin' || (known.kind === 'action' && known.usesHost !== true)) return known;
    const keywords = this.keywords(host, task, scope);
    const delegate = keywords.delegate();
    const there = delegate === undefined ? scope : this.variables.hostScope(delegate);
    if (!this.context.addresses.needsPlugin(there, keywords.value, delegate === undefined ? undefined : { from: host.name, to: delegate }))
      return known;
    return catalog.thirdParty?.asAction(task.actionAsWritten) ?? known;
  }

  mode(host: HostState, task: Task, scope: LayeredScope): { readonly check: boolean; readonly diff: boolean } {
    const { check, diff } = this.context.options;
    const keywords = this.keywords(host, task, scope);
    return { check: keywords.flag('checkMode', check), diff: keywords.flag('diff', diff) };
  }

  /** Where a task runs for a host. Throws E_CONNECT, E_AUTH, E_HOST_KEY. */
  async where(host: HostState, task: Task, scope: LayeredScope, timeoutMs?: number): Promise<ExecutionContext> {
    const place = this.plannedContext(host, task, scope);
    const address = { ...place.address, ...(timeoutMs !== undefined && { timeoutMs }) };
    const measure = this.context.measure(host.name);
    const where = place.on(await this.context.targets.reach(address, measure, host.name), measure);
    const passwords = [address.password ?? null, where.become?.password ?? null];
    if (passwords.some(Boolean)) this.context.options.secrets.add(`password of ${address.name}`, passwords, 'met');
    return where;
  }
  /** The machine that a task would run on, if it is connected already. What keeps that from being known is reported in the host's turn. */
  knownMachine(host: HostState, task: Task): Machine | undefined {
    const { pureTemplating, addresses, targets } = this.context;
    try {
      const scope = this.variables.scope(host, task, pureTemplating);
      const keywords = new Keywords(pureTemplating, task, () => scope);
      return targets.known(plannedContext(host.name, scope, keywords, name => this.variables.hostScope(name), addresses).address)?.machine;
    } catch {
      return undefined;
    }
  }
  plannedContext(host: HostState, task: Task, scope: LayeredScope): Placement {
    const { addresses } = this.context;
    return plannedContext(host.name, scope, this.keywords(host, task, scope), name => this.variables.hostScope(name), addresses);
  }

  /** Names a changed task notifies, templated. */
  notifications(host: HostState, task: Task): readonly string[] {
    const scope = this.variables.scope(host, task);
    return task.notify.flatMap(({ value }) => {
      const names = this.context.templating.resolve(value, scope);
      return (Array.isArray(names) ? names : [names]).map(String);
    });
  }
}

const isUnevaluated = (error: unknown): boolean =>
  error instanceof KplayError && ['E_UNDEFINED', 'E_TEMPLATE', 'E_SYNTAX'].includes(error.code);
