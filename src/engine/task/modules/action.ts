import { requireDefined } from '../../../ansible/value/errors.ts';
import { merged } from '../../../ansible/value/merge.ts';
import { toPlain } from '../../../ansible/value/plain.ts';
import { withTaint } from '../../../ansible/value/scope.ts';
import { markAllUnsafe } from '../../../ansible/value/unsafe.ts';
import { type Dict, fromPlain, Undefined } from '../../../ansible/value/value.ts';
import { withCiphertext } from '../../../ansible/value/vaulted.ts';
import { readVarsFile } from '../../../ansible/vars/files.ts';
import { addHost, groupBy } from '../../../inventory/dynamic-hosts.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Action, ActionContext, Fields, JobState, Plain } from '../../../model/module.ts';
import { factsOf } from '../../evaluate/arguments.ts';
import { jobDirectory } from '../../evaluate/async-options.ts';
import { forgetJob, stateOf, timeoutError } from '../../remote/async-job.ts';
import { connectionError } from '../../remote/reconnect.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import { failureText, type Result } from '../../result/result.ts';
import { connect, controllerOf, modeOf, placementOf } from '../../state/task-on-host.ts';
import type { ModuleExecution, TaskExecution } from '../execution.ts';
import { timeoutSecondsOf } from './host-call.ts';

/** Runs a module that works on the controller: debug, set_fact, assert, fetch and their like. */
export const runAction = async (execution: ModuleExecution, action: Action): Promise<Result> => {
  const { context, task, scope, args } = execution;
  const read: Dict = new Map();
  const fields = await withTimeout(execution, signal => action.run(args, actionContext(execution, signal, read)));
  const included = action.facts === 'include_vars' ? includedValues(execution, read) : undefined;
  const facts = action.facts === 'set_fact' ? factsOf(task, context.templating, scope) : undefined;
  return {
    fields: { changed: false, ...fields },
    changes: [],
    ...(facts && { facts }),
    ...(included && { included }),
    ...failureText(fields),
  };
};

/** Applies the `timeout` keyword. */
const withTimeout = async (execution: TaskExecution, run: (signal: AbortSignal) => Fields | Promise<Fields>): Promise<Fields> => {
  const { clock, signal } = execution.context.io;
  const seconds = timeoutSecondsOf(execution, undefined);
  if (seconds <= 0) return run(signal);
  const end = new AbortController();
  const limited = AbortSignal.any([signal, end.signal]);
  const expire = async (): Promise<never> => {
    await clock.wait(seconds * 1000, limited);
    throw timeoutError(new KplayError('E_TIMEOUT', 'timed out'), execution.task, seconds, undefined);
  };
  try {
    return await Promise.race([run(limited), expire()]);
  } finally {
    end.abort();
  }
};

/** The variables of include_vars with the types that JSON lacks, such as dates. */
const includedValues = ({ args, scope }: ModuleExecution, read: Dict): Dict => {
  const values: Dict = typeof args['name'] === 'string' ? new Map([[args['name'], read]]) : read;
  return args['hash_behaviour'] === 'merge'
    ? new Map([...values].map(([name, value]) => [name, merged(scope.lookup(String(name)), value)]))
    : values;
};

/** `read` collects the variables of the files that the action reads. */
const actionContext = (execution: TaskExecution, signal: AbortSignal, read: Dict): ActionContext => {
  const { context, host, task, info, scope } = execution;
  const { project, io, observer, vault, templating: templar, jobs, observations, targets } = context;
  const { clock } = io;
  return {
    ...controllerOf(execution, modeOf(execution)),
    host: host.name,
    keepsTypes: project.templar.keepsTypes,
    signal,
    viaSftp: () => placementOf(execution).viaSftp,
    observe: async probes => observer.observe(await connect(execution), probes),
    condition: expression => templar.condition(expression, scope, task.at),
    conditionList(template) {
      const { value, tainted } = withTaint(scope, () => toPlain(templar.resolve(template, scope, task.at)));
      if (!Array.isArray(value)) return undefined;
      if (tainted && value.some(one => typeof one === 'string'))
        throw new KplayError('E_TEMPLATE', 'Conditional is marked as unsafe, and cannot be evaluated.', { at: task.at });
      return value as readonly Plain[];
    },
    variable(name) {
      const value = scope.lookup(name);
      return value === undefined || value instanceof Undefined ? undefined : toPlain(value);
    },
    value(name) {
      const value = scope.lookup(name);
      return value === undefined ? undefined : requireDefined(value);
    },
    template: (value: unknown): Plain => toPlain(templar.resolve(fromPlain(value as Plain), scope, task.at)),
    readVars(path): Fields {
      const vars: Dict = new Map(readVarsFile(path, { vault }));
      for (const [name, value] of vars) read.set(name, value);
      return toPlain(withCiphertext(vars)) as Fields;
    },
    async job(jid, mode): Promise<JobState> {
      const where = await connect(execution);
      const runtime = { observations, signal, now: () => clock.now() };
      const folder = jobDirectory(scope);
      const state = await stateOf(jobs.get(jid), { jid, folder }, where, runtime);
      const file = jobs.get(jid)?.file;
      if (mode === 'cleanup' && state.is !== 'unknown') {
        await forgetJob({ jid, folder }, where, runtime);
        jobs.delete(jid);
      }
      return { ...state, ...(file !== undefined && { file }) };
    },
    inventory: {
      addHost: ({ name, groups, vars }) =>
        addHost(project.inventory, {
          name,
          groups,
          vars: new Map(Object.entries(vars).map(([key, value]) => [key, markAllUnsafe(fromPlain(value))])),
        }),
      groupBy: (group, parents) => groupBy(project.inventory, host.name, group, parents),
    },
    reach(connectTimeoutMs) {
      const { address } = placementOf(execution);
      const known = address.connection === 'local' ? undefined : targets.known(address);
      const reconnect = async (): Promise<ExecutionContext> => {
        if (known) await targets.reset(known);
        return connect(execution, connectTimeoutMs);
      };
      return connectionError(reconnect, { signal, now: () => clock.now() });
    },
    now: () => clock.now(),
    wait: durationMs => context.wait(host.name, durationMs, signal),
    title: info.role === undefined ? info.name : `${info.role} : ${info.name}`,
    async ask(question, isShown, limits) {
      if (io.ask)
        return context.measure(host.name)({ on: 'wait' }, () =>
          io.ask!(question, isShown, limits && { ...limits, ...(signal !== io.signal && { signal }) }),
        );
      if (limits?.limitMs !== undefined) return undefined;
      io.emit({ type: 'warning', message: 'Not waiting for response to prompt as stdin is not interactive', at: task.at });
      return undefined;
    },
  };
};
