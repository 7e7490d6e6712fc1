import { jobDirectory } from '../../evaluate/async-options.ts';
import type { Result } from '../../result/result.ts';
import { connect, controllerOf, keywordsOf, modeOf } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';

/** The id of the job that `async` with `poll: 0` left running. */
export const backgroundJobOf = ({ task }: ModuleExecution, { fields }: Result): string | undefined =>
  task.async && fields['finished'] === 0 ? String(fields['ansible_job_id']) : undefined;

/** Only for a command can the result be rebuilt from the job's files on the host. */
export const canAdopt = ({ context, module }: ModuleExecution, id: string): boolean => {
  const job = context.jobs.get(id);
  return job !== undefined && 'steps' in job && ['command', 'shell'].includes(module.name);
};

/** Makes a job that the interrupted run started known to `async_status`. */
export const adoptJob = async (execution: ModuleExecution, id: string): Promise<void> => {
  const { context, task, scope, module, args } = execution;
  if (module.kind !== 'module') return;
  const ready = await module.prepare(args, controllerOf(execution, modeOf(execution)));
  const seen = {};
  const plan = [{ key: 'command', before: null, after: null }];
  const { target } = await connect(execution);
  const limitMs = (keywordsOf(execution).number(task.async) ?? 0) * 1000;
  context.jobs.set(id, {
    folder: jobDirectory(scope),
    steps: module.act(ready, seen, plan),
    act: context.observations.begin(target.machine.id, module.reach, limitMs),
    conclude: outputs => ({ changes: plan, result: module.result(ready, seen, plan, outputs) }),
  });
};
