import type { AnyModule } from '../../../model/catalog.ts';
import { type AsyncOptions, registerJob, startJob } from '../../remote/async-job.ts';
import { converge, type Converged, type Invocation, type ModuleRuntime } from '../../remote/converge.ts';
import { syncDisks } from '../../remote/disk-sync.ts';
import type { ExecutionContext } from '../../remote/targets.ts';
import { placementOf } from '../../state/task-on-host.ts';
import { failureText, type Result } from '../../result/result.ts';
import { returnedDiff } from '../../result/returned-diff.ts';
import type { ModuleExecution, TaskExecution } from '../execution.ts';
import { chainedTasksAfter } from '../look-ahead/chained-tasks.ts';
import { prefetchRequests } from '../look-ahead/prefetch.ts';
import { awaitHostCall, isBackground, openHostCall, resultOfCall, withInvocation } from './host-call.ts';

/** Runs one of kplay's own modules on the host: observe, analyze, act. */
export const runNativeModule = async (execution: ModuleExecution, module: AnyModule, asyncOptions?: AsyncOptions): Promise<Result> => {
  const { context, args } = execution;
  const call = await openHostCall(execution, asyncOptions);
  const { where } = call.invocation;
  const invocation = { ...call.invocation, module, ...(module.isRaw === true && { where: rawContext(execution, where) }) };
  // A reboot may power the host off without syncing.
  if (module.reconnection) await syncDisks(context, invocation.where.target.address.name);
  if (asyncOptions && isBackground(asyncOptions))
    return registerJob(context.jobs, asyncOptions, await startJob(invocation, call.runtime, asyncOptions));
  const converged = await awaitHostCall(execution, call, convergeWithLookAhead(execution, invocation, call.runtime));
  const { changes, result: fields } = converged;
  const isCommand = module.checkMode === 'skip';
  const result =
    isCommand && invocation.mode.check && changes.length > 0
      ? skippedInCheckMode(converged)
      : resultOfCall(isCommand && context.mode.adHoc === true ? { changes, result: fields } : converged, asyncOptions);
  return withInvocation(execution, { ...result, ...returnedDiff(module.name, args, fields, changes) });
};

const rawContext = (execution: ModuleExecution, where: ExecutionContext): ExecutionContext => {
  const { environment, rawPrelude } = placementOf(execution);
  if (environment.size > 0) execution.context.templating.warn?.('raw module does not support the environment keyword');
  return { ...where, prelude: rawPrelude };
};

const skippedInCheckMode = ({ result }: Converged): Result => {
  const fields = { ...(result['changed'] !== true && { changed: false, skipped: true }), ...result };
  return { fields, changes: [], ...failureText(fields) };
};

/** Sends the probes and changes of later tasks along, unless an earlier task has already run this one in its chain. */
const convergeWithLookAhead = async (execution: TaskExecution, invocation: Invocation, runtime: ModuleRuntime): Promise<Converged> => {
  const { context, task, item, lookAhead } = execution;
  const { chain } = lookAhead;
  const { where } = invocation;
  const prefetch: Invocation['prefetch'] = from => prefetchRequests(execution, from);
  const lead: Invocation['lead'] = async (steps, simulated) => {
    const candidates = lookAhead.chainCandidates();
    if (candidates === 'not yet') chain?.widenPrefetch(where);
    if (typeof candidates === 'string') return undefined;
    return chain?.lead(steps, simulated, chainedTasksAfter(execution, candidates, where), where, runtime);
  };
  const ahead = { ...(context.mode.window > 1 && { prefetch }), ...(chain && { lead }) };
  return chain?.takeResult(task, item?.number) ?? (await converge({ ...invocation, ...ahead }, runtime));
};
