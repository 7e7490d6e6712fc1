import type { GuardClient } from '../../cluster/guard/guard.ts';
import type { IntendedAct } from '../../cluster/guard/required-permits.ts';
import type { HostModule } from '../../model/catalog.ts';
import type { Arguments } from '../evaluate/arguments.ts';
import { unmeasured } from '../profiling.ts';
import { guardClient } from '../remote/guard-client.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import { connect, keywordsOf, placementOf, type TaskOnHost } from '../state/task-on-host.ts';

/** Describes a change to the guards before it is made. */
export const intendedActOf = (subject: TaskOnHost, args: Arguments): ((module: HostModule) => IntendedAct) => {
  const { dest, path = dest, state, cmd, free_form, argv } = args;
  const delegate = keywordsOf(subject).delegate();
  return ({ kind, disruptive = false, writes }) => ({
    host: subject.host.name,
    // The delegate of an API module only carries the tunnel.
    delegate: kind === 'api' ? undefined : delegate,
    written: subject.task.guard,
    disruptive,
    path: typeof path === 'string' ? path : undefined,
    writes: writes?.(args),
    removes: state === 'absent',
    command: [cmd, free_form, argv].flat().join(' '),
  });
};

/** Guards inspect every host as the user that the task runs as. */
export const guardClientFor = (subject: TaskOnHost): GuardClient => {
  const { context, variables, host } = subject;
  const { targets, io } = context;
  const { delegateTo, ...task } = subject.task;
  const contextOf = async (name: string): Promise<ExecutionContext> => {
    if (name === host.name && delegateTo === undefined) return connect(subject);
    const placement = placementOf({ context, variables, host: context.hosts(name), task, scope: variables.hostScope(name) });
    return placement.on(await targets.reach(placement.address, unmeasured), unmeasured);
  };
  return guardClient({
    inventory: context.project.inventory,
    run: context.runId,
    clock: io.clock,
    signal: io.signal,
    scopeOf: name => variables.hostScope(name),
    contextOf,
    reset: target => targets.reset(target),
  });
};
