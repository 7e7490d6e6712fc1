import type { GuardClient } from '../../../cluster/guard/guard.ts';
import type { ModuleRuntime } from '../../remote/converge.ts';
import { connect, modeOf } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';
import { guardClientFor, intendedActOf } from '../guards.ts';

/** The services that `converge` needs from the run: cached observations, waiting, reconnecting, permits and pacing. */
export const moduleRuntime = (execution: ModuleExecution): ModuleRuntime => {
  const { context, permits, pacing, task, host, info, args } = execution;
  const { check } = modeOf(execution);
  const waiting = context.waiting(() => info, host.name);
  const intended = intendedActOf(execution, args);
  const ask = (): GuardClient => guardClientFor(execution);
  return {
    observations: context.observations,
    observer: context.observer,
    contents: context.contents,
    signal: context.io.signal,
    now: () => context.io.clock.now(),
    acting: context.acting(host.name, task, () => info),
    wait: durationMs => context.wait(host.name, durationMs),
    reconnect: async ({ target }, timeoutMs) => {
      await context.targets.leave(target.machine);
      return connect(execution, timeoutMs);
    },
    guarded: module => (!check || context.mode.asksGuards === true) && permits.needed(intended(module), ask),
    isPaced: async module => !check && pacing.concerns(intended(module), ask),
    pace: (module, work) => pacing.run({ ...intended(module), ask: ask(), waiting, task: info }, work),
    permit: (module, changes) => {
      const image = changes.find(change => change.key === 'image')?.after;
      const act = { ...intended(module), ask: ask(), waiting, ...(image && { image: String(image).split(' ')[0] }) };
      return context.measure(host.name)({ on: 'wait' }, async () => {
        if (!check) return permits.acquire(act);
        const answer = permits.wouldAcquire(act);
        await (context.planning?.guards(host, answer) ?? answer);
      });
    },
  };
};
