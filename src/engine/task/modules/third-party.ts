import type { ThirdPartyModule } from '../../../model/third-party.ts';
import { type AsyncOptions, registerJob } from '../../remote/async-job.ts';
import { runThirdParty, startThirdParty } from '../../remote/third-party.ts';
import type { Result } from '../../result/result.ts';
import type { ModuleExecution } from '../execution.ts';
import { awaitHostCall, isBackground, openHostCall, resultOfCall, targetVariables } from './host-call.ts';

/** Runs a module that was written for Ansible, as a program on the host. */
export const runThirdPartyModule = async (
  execution: ModuleExecution,
  module: ThirdPartyModule,
  asyncOptions?: AsyncOptions,
): Promise<Result> => {
  const call = await openHostCall(execution, asyncOptions);
  const invocation = { ...call.invocation, module, isAsync: asyncOptions !== undefined, variable: targetVariables(execution) };
  if (asyncOptions && isBackground(asyncOptions))
    return registerJob(execution.context.jobs, asyncOptions, await startThirdParty(invocation, call.runtime, asyncOptions));
  return resultOfCall(await awaitHostCall(execution, call, runThirdParty(invocation, call.runtime)), asyncOptions);
};
