import { jobFolder } from '../../evaluate/async-options.ts';
import { controllerFor } from '../../evaluate/controller.ts';
import type { Result } from '../../result/result.ts';
import type { Execution } from './step-name.ts';

/** The job that `async` with `poll: 0` has left to go on by itself. */
export const backgroundJobOf = ({ taskRun: { task } }: Execution, { fields }: Result): string | undefined =>
  task.async && fields['finished'] === 0 ? String(fields['ansible_job_id']) : undefined;

/** Only the result of a command that runs on the host follows from what the host has of the job. */
export const canAdopt = ({ runner, definition }: Execution, id: string): boolean => {
  const job = runner.context.jobs.get(id);
  return job !== undefined && 'steps' in job && ['command', 'shell'].includes(definition.name);
};

/** Makes a job that an earlier sitting has left known to `async_status`. */
export const adoptJob = async ({ runner, taskRun: { host, task }, scope, definition, args }: Execution, id: string): Promise<void> => {
  if (definition.kind !== 'module') return;
  const mode = runner.mode(host, task, scope);
  const ready = await definition.prepare(args, controllerFor(task, scope, runner.variables.controllerServices(), mode));
  const seen = {};
  const plan = [{ key: 'command', before: null, after: null }];
  const { target } = await runner.where(host, task, scope);
  const limitMs = (runner.keywords(host, task, scope).number(task.async) ?? 0) * 1000;
  runner.context.jobs.set(id, {
    folder: jobFolder(scope),
    steps: definition.act(ready, seen, plan),
    act: runner.context.observations.begin(target.machine.id, definition.reach, limitMs),
    conclude: outputs => ({ changes: plan, result: definition.result(ready, seen, plan, outputs) }),
  });
};
