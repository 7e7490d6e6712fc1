import type { GuardClient } from '../../../cluster/guard/guard.ts';
import type { IntendedAct } from '../../../cluster/guard/required-permits.ts';
import type { HostModule } from '../../../model/catalog.ts';
import type { LayeredScope } from '../../../ansible/vars/layered.ts';
import { unmeasured } from '../../profiling.ts';
import type { ModuleRuntime } from '../../remote/converge.ts';
import { guardClient } from '../../remote/guard-client.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import type { Arguments } from '../../evaluate/arguments.ts';
import { plannedContext } from '../../evaluate/placement.ts';
import { Keywords } from '../../evaluate/keywords.ts';
import type { TaskRun } from '../execution.ts';
import type { TaskRunner } from '../run-task.ts';

/** What a module's execution needs of the run: the cache of observations, waiting, reconnecting, and permits. */
export const moduleRuntime = (runner: TaskRunner, taskRun: TaskRun, scope: LayeredScope, args: Arguments): ModuleRuntime => {
  const { context, permits, pacing } = runner;
  const { observations, observer, options, targets } = context;
  const { task, host, info } = taskRun;
  const { check } = runner.mode(host, task, scope);
  const waiting = context.waiting(() => info, host.name);
  const intended = intentionOf(runner, taskRun, scope, args);
  const ask = (): GuardClient => guardClientFor(runner, taskRun, scope);
  return {
    observations,
    observer,
    contents: context.contents,
    signal: options.signal,
    now: () => options.clock.now(),
    acting: context.acting(host.name, task, () => info),
    wait: durationMs => context.wait(host.name, durationMs),
    reconnect: async ({ target }, timeoutMs) => {
      await targets.leave(target.machine);
      return runner.where(host, task, scope, timeoutMs);
    },
    guarded: module => (!check || options.asksGuards === true) && permits.needed(intended(module), ask),
    isPaced: async module => !check && pacing.concerns(intended(module), ask),
    pace: (module, work) => pacing.run({ ...intended(module), ask: ask(), waiting, task: info }, work),
    permit: (module, changes) => {
      const image = changes.find(change => change.key === 'image')?.after;
      const act = { ...intended(module), ask: ask(), waiting, ...(image && { image: String(image).split(' ')[0] }) };
      return context.measure(host.name)({ on: 'wait' }, async () => {
        if (!check) return permits.acquire(act);
        const answer = permits.wouldAcquire(act);
        await (options.interceptor?.guards?.(host, answer) ?? answer);
      });
    },
  };
};

/** What guards are told of an act before it is made. */
export const intentionOf = (
  runner: TaskRunner,
  { task, host }: Pick<TaskRun, 'task' | 'host'>,
  scope: LayeredScope,
  args: Arguments,
): ((module: HostModule) => IntendedAct) => {
  const { dest, path = dest, state, cmd, free_form, argv } = args;
  const delegate = runner.keywords(host, task, scope).delegate();
  return ({ kind, disruptive = false, writes }) => ({
    host: host.name,
    // An API is only spoken to through a delegate.
    delegate: kind === 'api' ? undefined : delegate,
    written: task.guard,
    disruptive,
    path: typeof path === 'string' ? path : undefined,
    writes: writes?.(args),
    removes: state === 'absent',
    command: [cmd, free_form, argv].flat().join(' '),
  });
};

/** Guards look at every host as the user who is to act. */
export const guardClientFor = (runner: TaskRunner, { task, host }: Pick<TaskRun, 'task' | 'host'>, scope: LayeredScope): GuardClient => {
  const { targets, templating, addresses, options } = runner.context;
  const { delegateTo, ...own } = task;
  const scopeOf = (name: string): LayeredScope => runner.variables.hostScope(name);
  const contextOf = async (name: string): Promise<ExecutionContext> => {
    if (name === host.name && delegateTo === undefined) return runner.where(host, task, scope);
    const theirs = scopeOf(name);
    const place = plannedContext(name, theirs, new Keywords(templating, own, () => theirs), scopeOf, addresses);
    return place.on(await targets.reach(place.address, unmeasured), unmeasured);
  };
  return guardClient({ ...options, scopeOf, contextOf, reset: target => targets.reset(target) });
};
