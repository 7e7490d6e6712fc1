import type { ActionContext, Fields, JobState, Plain } from '../../../model/module.ts';
import { addHost, groupBy } from '../../../inventory/dynamic-hosts.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { requireDefined } from '../../../ansible/value/errors.ts';
import { toPlain } from '../../../ansible/value/plain.ts';
import { markAllUnsafe } from '../../../ansible/value/unsafe.ts';
import { fromPlain, Undefined } from '../../../ansible/value/value.ts';
import { withCiphertext } from '../../../ansible/value/vaulted.ts';
import { readVarsFile } from '../../../ansible/vars/files.ts';
import { forgetJob, stateOf } from '../../remote/async-job.ts';
import { jobFolder } from '../../evaluate/async-options.ts';
import { connectionError } from '../../remote/reconnect.ts';
import { controllerFor } from '../../evaluate/controller.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import type { TaskRunner } from '../run-task.ts';
import type { TaskRun } from '../execution.ts';

/** What one controller-side task sees of its host and of the run. */
export const actionContext = (runner: TaskRunner, { host, task, info }: TaskRun, scope: LayeredScope): ActionContext => {
  const { options, observer, vault, templating: templar, jobs, observations, targets } = runner.context;
  const { clock, signal } = options;
  return {
    ...controllerFor(task, scope, runner.variables.controllerServices(), runner.mode(host, task, scope)),
    host: host.name,
    keepsTypes: options.templar.keepsTypes,
    signal,
    viaSftp: () => runner.plannedContext(host, task, scope).viaSftp,
    observe: async probes => observer.observe(await runner.where(host, task, scope), probes),
    condition: expression => templar.condition(expression, scope, task.at),
    variable(name) {
      const value = scope.lookup(name);
      return value === undefined || value instanceof Undefined ? undefined : toPlain(value);
    },
    value(name) {
      const value = scope.lookup(name);
      return value === undefined ? undefined : requireDefined(value);
    },
    template: (value: unknown): Plain => toPlain(templar.resolve(fromPlain(value as Plain), scope, task.at)),
    readVars: (path): Fields => toPlain(withCiphertext(new Map(readVarsFile(path, { vault })))) as Fields,
    async job(jid, mode): Promise<JobState> {
      const where = await runner.where(host, task, scope);
      const runtime = { observations, signal, now: () => clock.now() };
      const folder = jobFolder(scope);
      const state = await stateOf(jobs.get(jid), { jid, folder }, where, runtime);
      if (mode === 'cleanup' && state.is !== 'unknown' && jobs.delete(jid)) await forgetJob({ jid, folder }, where, runtime);
      return state;
    },
    inventory: {
      addHost: ({ name, groups, vars }) =>
        addHost(options.inventory, {
          name,
          groups,
          vars: new Map(Object.entries(vars).map(([key, value]) => [key, markAllUnsafe(fromPlain(value))])),
        }),
      groupBy: (group, parents) => groupBy(options.inventory, host.name, group, parents),
    },
    reach(connectTimeoutMs) {
      const { address } = runner.plannedContext(host, task, scope);
      const known = address.connection === 'local' ? undefined : targets.known(address);
      const connect = async (): Promise<ExecutionContext> => {
        if (known) await targets.reset(known);
        return runner.where(host, task, scope, connectTimeoutMs);
      };
      return connectionError(connect, { signal, now: () => clock.now() });
    },
    now: () => clock.now(),
    wait: durationMs => runner.context.wait(host.name, durationMs),
    title: info.role === undefined ? info.name : `${info.role} : ${info.name}`,
    async ask(question, isShown, end) {
      if (options.ask) return runner.context.measure(host.name)({ on: 'wait' }, () => options.ask!(question, isShown, end));
      if (end?.limitMs !== undefined) return undefined;
      options.emit({ type: 'warning', message: 'Not waiting for response to prompt as stdin is not interactive', at: task.at });
      return undefined;
    },
  };
};
