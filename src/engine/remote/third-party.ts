import type { Mode, Step } from '../../model/module.ts';
import type { ThirdPartyContext, ThirdPartyJob, ThirdPartyModule } from '../../model/third-party.ts';
import type { HostModule } from '../../model/catalog.ts';
import { toJson } from '../../ansible/value/json.ts';
import type { Value } from '../../ansible/value/value.ts';
import { type AsyncJob, type AsyncOptions, finishedJob, type JobSteps, pacedJob, startSteps } from './async-job.ts';
import { acting, type Converged, type Invocation, type ModuleRuntime, paced } from './converge.ts';
import { recordWrites } from './disk-sync.ts';
import { send } from './send.ts';
import { withoutMachineLock, withMachineLock } from './targets.ts';

/** A third-party module may have written anywhere. */
const ANYWHERE: readonly Step[] = [{ script: '' }];

/** Runs a third-party module. */
export const runThirdParty = async (invocation: ThirdPartyInvocation, runtime: ModuleRuntime): Promise<Converged> => {
  const { module, where: place, mode } = invocation;
  const where = runtime.guarded(module) ? place : withoutMachineLock(place);
  const run = (as: Mode): Promise<Converged> => module.run(argumentsOf(invocation), contextOf({ ...invocation, where, mode: as }, runtime));
  return permitted(module, mode, runtime, as =>
    withMachineLock(where, async () => {
      if (as.check) return run(as);
      return { ...(await acting(where, 'world', runtime, () => run(as))), onChanged: () => recordWrites(where, ANYWHERE) };
    }),
  );
};

/** Starts it in the background, where it outlives the run. In check mode, and where a permit may be needed, it runs at once. */
export const startThirdParty = async (
  invocation: ThirdPartyInvocation,
  runtime: ModuleRuntime,
  asyncOptions: AsyncOptions,
): Promise<AsyncJob> => {
  const { module, mode } = invocation;
  const start = async (): Promise<AsyncJob | undefined> => {
    const where = withoutMachineLock(invocation.where);
    const job = await module.job(argumentsOf(invocation), contextOf({ ...invocation, where }, runtime));
    return withMachineLock(where, () => startSteps(stepsOf(job), where, runtime, asyncOptions));
  };
  const started = mode.check || runtime.guarded(module) ? undefined : await pacedJob(invocation, runtime, asyncOptions, start);
  return started ?? finishedJob(await runThirdParty(invocation, runtime), invocation, runtime, asyncOptions);
};
export const stepsOf = ({ step, conclude }: ThirdPartyJob): JobSteps => ({
  steps: [step],
  reach: 'world',
  printsResult: true,
  conclude: ([output]) => conclude(output!),
});

const argumentsOf = ({ args }: ThirdPartyInvocation): string => toJson(new Map(Object.entries(args)) as Value);
const contextOf = ({ where, mode, timeoutMs, isAsync, variable }: ThirdPartyInvocation, runtime: ModuleRuntime): ThirdPartyContext => ({
  ...mode,
  isAsync: isAsync === true,
  variable,
  environment: where.identity,
  send: step => send(step, where, runtime, timeoutMs, () => undefined),
});

/**
 * Runs third-party code under the guards. If changes need a permit, it first runs in check mode, so that a run without changes needs none.
 * Code that does not support check mode is assumed to change something. Its check mode is not proven harmless, so that is paced too.
 */
export const permitted = async (
  module: HostModule,
  mode: Mode,
  runtime: ModuleRuntime,
  run: (as: Mode) => Promise<Converged>,
): Promise<Converged> => {
  const isGuarded = runtime.guarded(module);
  if (mode.check || isGuarded) {
    const checked = await paced(module, runtime, () => run({ ...mode, check: true }));
    const isUnchanged = checked.result['changed'] !== true && checked.result['skipped'] !== true && checked.result['failed'] !== true;
    if (isGuarded && !isUnchanged) await runtime.permit(module, checked.changes);
    if (mode.check || isUnchanged) return checked;
  }
  return paced(module, runtime, () => run(mode));
};

interface ThirdPartyInvocation extends Pick<Invocation<ThirdPartyModule>, 'module' | 'args' | 'where' | 'mode' | 'timeoutMs'> {
  readonly isAsync?: boolean;
  /** A variable of the host it runs on. */
  readonly variable: (name: string) => Value | undefined;
}
