import { KplayError } from '../../../model/errors.ts';
import type { Action, Fields } from '../../../model/module.ts';
import type { ActionPlugin } from '../../../model/third-party.ts';
import type { HostModule, ModuleDefinition as Definition } from '../../../model/catalog.ts';
import type { Task } from '../../../ansible/playbook/types.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { type Value } from '../../../ansible/value/value.ts';
import { actionContext } from './action.ts';
import { asyncOptionsOf, mayBeAsync, withPolling } from '../../evaluate/async-options.ts';
import { moduleRuntime } from './runtime.ts';
import { prefetchRequests } from '../look-ahead/prefetch.ts';
import { type Arguments, factsOf } from '../../evaluate/arguments.ts';
import {
  startJob,
  type AsyncOptions,
  timeoutError,
  jobFields,
  registerJob,
  creatingJobDirectory,
  NO_OUTPUT,
} from '../../remote/async-job.ts';
import { controllerFor } from '../../evaluate/controller.ts';
import { invocationFields } from '../../result/invocation.ts';
import { chainedTasksAfter } from '../look-ahead/chained-tasks.ts';
import { converge, convergeApi, type Converged, type Invocation, type ModuleRuntime } from '../../remote/converge.ts';
import { runThirdParty, startThirdParty } from '../../remote/third-party.ts';
import { runActionPlugin } from './action-plugin.ts';
import type { HostState } from '../../state/host-state.ts';
import { withApiTunnel } from './api.ts';
import { failureText, type Result } from '../../result/result.ts';
import { returnedDiff } from '../../result/returned-diff.ts';
import type { TaskRun } from '../execution.ts';
import { syncDisks } from '../../remote/disk-sync.ts';
import type { TaskRunner } from '../run-task.ts';

/** Runs what a task names, once, with arguments that are known. E_ARGS where they are wrong. */
export const execute = async (
  runner: TaskRunner,
  taskRun: TaskRun,
  scope: LayeredScope,
  definition: Definition,
  args: Arguments | KplayError,
  isTainted: boolean,
): Promise<Result> => {
  const { task } = taskRun;
  if (args instanceof KplayError) throw args;
  const asyncOptions = asyncOptionsOf(task, runner.keywords(taskRun.host, task, scope), scope);
  if (asyncOptions && !mayBeAsync(definition)) throw new KplayError('E_ARGS', `This action (${task.action}) does not support async.`);
  if (definition.kind === 'action') return act(runner, taskRun, scope, definition, args);
  if (definition.kind === 'action-plugin')
    return runActionPlugin(runner, taskRun, scope, {
      action: definition,
      args,
      isTainted,
      variable: variableThere(runner, taskRun.host, task, scope),
      timeoutSeconds: timeoutOf(runner, taskRun, scope, asyncOptions),
      asyncOptions,
    });
  return convergeOnce(runner, taskRun, scope, definition, args, asyncOptions);
};

const act = async (runner: TaskRunner, taskRun: TaskRun, scope: LayeredScope, definition: Action, args: Arguments): Promise<Result> => {
  const fields = await definition.run(args, actionContext(runner, taskRun, scope));
  const facts = definition.facts === 'set_fact' ? factsOf(taskRun.task, runner.context.templating, scope) : undefined;
  return { fields: { changed: false, ...fields }, changes: [], ...(facts && { facts }), ...failureText(fields) };
};

const timeoutOf = (runner: TaskRunner, { host, task }: TaskRun, scope: LayeredScope, asyncOptions: AsyncOptions | undefined): number => {
  const own = runner.keywords(host, task, scope).number(task.timeout);
  return asyncOptions?.limitSeconds ?? own ?? runner.context.options.taskTimeoutSeconds ?? 0;
};

const convergeOnce = async (
  runner: TaskRunner,
  taskRun: TaskRun,
  scope: LayeredScope,
  module: Exclude<HostModule, ActionPlugin>,
  args: Arguments,
  asyncOptions: AsyncOptions | undefined,
): Promise<Result> => {
  const { task, host } = taskRun;
  const mode = runner.mode(host, task, scope);
  const polls = asyncOptions !== undefined && asyncOptions.pollSeconds > 0;
  const plain = await runner.where(host, task, scope);
  const where = polls ? creatingJobDirectory(plain, asyncOptions) : plain;
  // The host may be powered off in any way.
  if (module.kind === 'module' && module.reconnection) await syncDisks(runner.context, where.target.address.name);
  const timeoutSeconds = timeoutOf(runner, taskRun, scope, asyncOptions);
  const controller = controllerFor(task, scope, runner.variables.controllerServices(), mode);
  const limit = timeoutSeconds > 0 && { timeoutMs: timeoutSeconds * 1000 };
  const invocation = { args, where, mode, controller, ...limit };
  const runtime = moduleRuntime(runner, taskRun, scope, args);
  const toForeign = () => ({ ...invocation, isAsync: asyncOptions !== undefined, variable: variableThere(runner, host, task, scope) });
  if (asyncOptions && !polls && module.kind !== 'api') {
    const job =
      module.kind === 'third-party'
        ? startThirdParty({ ...toForeign(), module }, runtime, asyncOptions)
        : startJob({ ...invocation, module }, runtime, asyncOptions);
    return registerJob(runner.context.jobs, asyncOptions, await job);
  }
  const converged =
    module.kind === 'third-party'
      ? runThirdParty({ ...toForeign(), module }, runtime)
      : module.kind === 'api'
        ? withApiTunnel(runner.context, taskRun, invocation, tunnel => convergeApi({ ...invocation, module }, runtime, tunnel))
        : convergeOnHost(runner, taskRun, { ...invocation, module }, runtime);
  const tellJob = (state: 'running' | 'ok' | 'failed'): void => {
    if (polls) runner.context.options.emit({ type: 'job', task: taskRun.info, host: host.name, id: asyncOptions.id, state });
  };
  const polled = polls
    ? withPolling(converged, asyncOptions.pollSeconds, runner.context.options.clock, () => tellJob('running'))
    : converged;
  const { changes, result, note } = await polled.catch(async error => {
    tellJob('failed');
    // A connection that broke is of no use to the next task.
    if (error instanceof KplayError && error.code === 'E_LINK_LOST') await runner.context.targets.reset(where.target);
    throw timeoutError(error, task, timeoutSeconds, asyncOptions);
  });
  tellJob(result['failed'] === true ? 'failed' : 'ok');
  if (where.target.machine.prefetchWindow.endless) host.prefetched = new WeakMap();
  const untried = mode.check && module.kind === 'module' && module.checkMode === 'skip' && changes.length > 0;
  const fields: Fields = untried
    ? { ...(result['changed'] !== true && { changed: false, skipped: true }), ...result }
    : { changed: changes.length > 0, ...(asyncOptions && NO_OUTPUT), ...result, ...(asyncOptions && jobFields(asyncOptions, 1)) };
  const isTold = runner.context.options.verbosity > 2;
  const invoked =
    module.kind !== 'third-party' && (isTold || (task.register !== undefined && task.loop)) ? invocationFields(module, args) : {};
  const onlyRan = runner.context.options.adHoc === true && module.kind === 'module' && module.checkMode === 'skip';
  const diff = module.kind === 'module' && returnedDiff(module.name, args, result, changes);
  return {
    fields: { ...(isTold && invoked), ...fields },
    ...invoked,
    changes: untried ? [] : changes,
    ...diff,
    ...failureText(fields),
    ...(note && !onlyRan && { note }),
  };
};

/** With what later tasks need to see, and what they have to do; unless an earlier task has taken this one along. */
const convergeOnHost = async (runner: TaskRunner, taskRun: TaskRun, invocation: Invocation, runtime: ModuleRuntime): Promise<Converged> => {
  const { chain, task, begun } = taskRun;
  const { where } = invocation;
  const prefetch: Invocation['prefetch'] = from => prefetchRequests(runner, taskRun, from);
  const lead: Invocation['lead'] = async (steps, simulated) => {
    const chainCandidates = taskRun.chainCandidates();
    if (chainCandidates === 'not yet') chain?.widenPrefetch(where);
    if (typeof chainCandidates === 'string') return undefined;
    return chain?.lead(steps, simulated, chainedTasksAfter(runner, taskRun, chainCandidates, where), where, runtime);
  };
  const ahead = { ...(runner.context.options.window > 1 && { prefetch }), ...(chain && { lead }) };
  return chain?.answer(task, begun) ?? converge({ ...invocation, ...ahead }, runtime);
};

/** Variables of the host that a task runs on. Where only kplay knows it, localhost, its Python is the one that Ansible's own modules for the controller need. */
const variableThere = (runner: TaskRunner, host: HostState, task: Task, scope: LayeredScope): ((name: string) => Value | undefined) => {
  const place = runner.plannedContext(host, task, scope);
  const { inventory, playbookPython } = runner.context.options;
  return name => {
    const isOurs = name === 'ansible_python_interpreter' && inventory.host(place.address.name)?.implicit === true;
    return place.variable(name) ?? (isOurs ? playbookPython?.() : undefined);
  };
};
