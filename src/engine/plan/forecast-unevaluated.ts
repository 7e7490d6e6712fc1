import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import { str } from '../../ansible/value/repr.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { KplayError } from '../../model/errors.ts';
import { isUnknownValue } from '../evaluate/unknown-value.ts';
import { connect } from '../state/task-on-host.ts';
import type { TaskRun } from '../task/execution.ts';
import { destinationOf, EVERYTHING, isReadOnly, literal, writesFiles, writesOf } from './effects.ts';
import type { ForecastContext } from './forecast-execution.ts';
import type { Forecast } from './forecast.ts';

/** Records what a task may write if its condition, loop or arguments are not known yet. Returns whether it may count as changed. */
export const forecastUnevaluated = async (forecast: Forecast, taskRun: TaskRun, { tracker, proofs }: ForecastContext): Promise<boolean> => {
  const { context, variables, host, task } = taskRun;
  const { project, templating, observer } = context;
  const module = moduleOf(task, project.catalog);
  const writes = !module || !isReadOnly(module, task);
  let there: Stat | undefined;
  if (writes) {
    const scope = variables.scope(host, task);
    const where = module?.kind === 'action' ? undefined : await ifKnown(() => connect({ ...taskRun, scope }));
    const named = await ifKnown(() => {
      const paths = [...task.args]
        .map(([name, given]) => [module?.aliases?.[name] ?? name, given] as const)
        .filter(([name]) => /^(path|dest)$/.test(name));
      return Object.fromEntries(paths.map(([name, { value }]) => [name, str(templating.resolve(value, scope))]));
    });
    const subject = module && named && writesFiles(module) ? destinationOf(named, module) : undefined;
    if (where && subject !== undefined) there = await ifKnown(() => observer.observe<Stat>(where, { kind: stat, subject }));
    tracker.write(forecast, module?.kind, where, module ? writesOf(module, named ?? {}) : [{ path: EVERYTHING }]);
  }
  forecast.proofs = [...forecast.proofs, proofs.ofUnknown(taskRun, there?.target?.type === 'directory' ? undefined : there)];
  return literal(task.changedWhen) ?? (writes || task.changedWhen !== undefined);
};

/** An error here recurs in the real run, if the task runs at all, and is reported there. */
const ifKnown = async <T>(find: () => T | Promise<T>): Promise<T | undefined> => {
  try {
    return await find();
  } catch (error) {
    if (isUnknownValue(error) || (error instanceof KplayError && error.code !== 'E_INTERRUPTED')) return undefined;
    throw error;
  }
};
