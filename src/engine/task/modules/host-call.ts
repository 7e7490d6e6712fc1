import type { Value } from '../../../ansible/value/value.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Fields } from '../../../model/module.ts';
import { withPolling } from '../../evaluate/async-options.ts';
import { type AsyncOptions, creatingJobDirectory, jobFields, NO_OUTPUT, timeoutError } from '../../remote/async-job.ts';
import type { Converged, Invocation, ModuleRuntime } from '../../remote/converge.ts';
import { invocationFields } from '../../result/invocation.ts';
import { failureText, type Result } from '../../result/result.ts';
import { connect, controllerOf, keywordsOf, modeOf, placementOf, type TaskOnHost } from '../../state/task-on-host.ts';
import type { ModuleExecution, TaskExecution } from '../execution.ts';
import { moduleRuntime } from './runtime.ts';

/* What the kinds of modules that work through a host's connection have in common. */

export interface HostCall {
  readonly invocation: Omit<Invocation, 'module'>;
  readonly runtime: ModuleRuntime;
  readonly asyncOptions: AsyncOptions | undefined;
  /** 0: no limit. */
  readonly timeoutSeconds: number;
}

/** Connects, and gathers what the module needs to run. */
export const openHostCall = async (execution: ModuleExecution, asyncOptions?: AsyncOptions): Promise<HostCall> => {
  const mode = modeOf(execution);
  const connected = await connect(execution);
  const where = asyncOptions && !isBackground(asyncOptions) ? creatingJobDirectory(connected, asyncOptions) : connected;
  const timeoutSeconds = timeoutSecondsOf(execution, asyncOptions);
  const limit = timeoutSeconds > 0 && { timeoutMs: timeoutSeconds * 1000 };
  const invocation = { args: execution.args, where, mode, controller: controllerOf(execution, mode), ...limit };
  return { invocation, runtime: moduleRuntime(execution), asyncOptions, timeoutSeconds };
};

/** Waits for the module's work, and reports its progress if the task has `async`. */
export const awaitHostCall = async (execution: TaskExecution, call: HostCall, work: Promise<Converged>): Promise<Converged> => {
  const { context, host, task } = execution;
  const { asyncOptions, timeoutSeconds } = call;
  const { target } = call.invocation.where;
  const report = asyncOptions && jobReporter(execution, asyncOptions);
  let converged: Converged;
  try {
    converged = await (report ? withPolling(work, asyncOptions.pollSeconds, context.io.clock, () => report('running')) : work);
  } catch (error) {
    report?.('failed');
    // The next task must not get the broken connection.
    if (error instanceof KplayError && error.code === 'E_LINK_LOST') await context.targets.reset(target);
    throw timeoutError(error, task, timeoutSeconds, asyncOptions);
  }
  report?.(converged.result['failed'] === true ? 'failed' : 'ok');
  // Everything that follows has been prefetched, so the lists of probes only take up memory.
  if (target.machine.prefetchWindow.endless) host.prefetched = new WeakMap();
  return converged;
};

const jobReporter =
  ({ context, host, info }: TaskExecution, { id }: AsyncOptions) =>
  (state: 'running' | 'ok' | 'failed'): void =>
    context.io.emit({ type: 'job', task: info, host: host.name, id, state });

export const resultOfCall = ({ changes, result, onChanged }: Converged, asyncOptions?: AsyncOptions): Result => {
  const fields: Fields = asyncOptions
    ? { changed: changes.length > 0, ...NO_OUTPUT, ...result, ...jobFields(asyncOptions, 1) }
    : { changed: changes.length > 0, ...result };
  return { fields, changes, ...failureText(fields), ...(onChanged && { onChanged }) };
};

/** Adds Ansible's `invocation`: `-vvv` shows it, and `register` keeps it for the items of a loop. */
export const withInvocation = ({ context, task, module, args }: ModuleExecution, result: Result): Result => {
  const isShown = context.mode.verbosity > 2;
  if (!isShown && (task.register === undefined || !task.loop)) return result;
  const invocation = invocationFields(module, args);
  return { ...result, ...invocation, ...(isShown && { fields: { ...invocation, ...result.fields } }) };
};

/** `async` with `poll: 0`: the task does not wait for the job. */
export const isBackground = ({ pollSeconds }: AsyncOptions): boolean => pollSeconds <= 0;

export const timeoutSecondsOf = (subject: TaskOnHost, asyncOptions: AsyncOptions | undefined): number => {
  const own = keywordsOf(subject).number(subject.task.timeout);
  return asyncOptions?.limitSeconds ?? own ?? subject.context.config.taskTimeoutSeconds ?? 0;
};

/** Looks up variables of the host that the task runs on. The implicit localhost uses the Python of the controller's Ansible. */
export const targetVariables = (subject: TaskOnHost): ((name: string) => Value | undefined) => {
  const placement = placementOf(subject);
  const { inventory, playbookPython } = subject.context.project;
  return name => {
    const isControllerPython = name === 'ansible_python_interpreter' && inventory.host(placement.address.name)?.implicit === true;
    return placement.variable(name) ?? (isControllerPython ? playbookPython?.() : undefined);
  };
};
