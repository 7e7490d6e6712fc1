import { execute } from '../task/modules/execute.ts';
import { isFailed, isSkipped, isUnreachable, type Result } from '../result/result.ts';
import { isThirdParty, type ModuleDefinition } from '../../model/catalog.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { isCommand, literal, isReadOnly, writesOf } from './effects.ts';
import type { Forecast } from './forecast.ts';
import { type Execution, failStrictly, type DryRun, dryRun } from './dry-run.ts';
import type { WriteTracker } from './write-tracker.ts';
import type { Fingerprints } from './fingerprints.ts';
import { shownChanges } from './shown-changes.ts';

export interface ForecastContext {
  readonly tracker: WriteTracker;
  readonly proofs: Fingerprints;
  readonly diff: boolean;
  /** Commands with `check_mode: false` and `changed_when: false` are run. */
  readonly runsReadOnly: boolean;
}

/** Actions that wait, or write on the controller: check mode tells nothing of them. */
const NOT_SIMULATED: ReadonlySet<string> = new Set(['pause', 'wait_for_connection', 'async_status', 'fetch', 'age']);
/** Only on the host do they find whether anything differs. */
const DECIDED_ON_HOST: ReadonlySet<string> = new Set(['unarchive', 'assemble']);
/** They surely act, and only then see whether that has changed anything. */
const MAY_FIND_NOTHING: ReadonlySet<string> = new Set(['uri', 'get_url', 'git', 'docker_image', 'archive']);

/** Adds one execution to its task's forecast, and gives the result with which the plan goes on. */
export const forecastExecution = async (forecast: Forecast, execution: Execution, forecasting: ForecastContext): Promise<Result> => {
  const { runner, taskRun, scope, module, args, isTainted } = execution;
  const { tracker, proofs, diff } = forecasting;
  const { task, host } = taskRun;
  if (module.kind === 'action' && NOT_SIMULATED.has(module.name)) return notSimulated(forecast, execution, tracker);
  const checks = task.checkMode && runner.keywords(host, task, scope).flag('checkMode');
  const trial = await dryRun(execution, diff, tracker.amend(forecast, execution));
  if (isUnreachable(trial.result)) return trial.result;
  tracker.judge(forecast, execution, trial);
  const mayWrite = checks !== true && !isReadOnly(module, task, args) && !isIdle(module, trial);
  if (isOpenEnded(execution, trial)) forecast.until ??= forecast.hasRun;
  if (forecast.until === undefined && mayWrite) failStrictly(execution, trial);
  const acts = trial.changes.length > 0;
  if (acts || forecast.until) forecast.proofs = [...forecast.proofs, proofs.ofDryRun(execution, trial)];
  forecast.changes = acts ? [...forecast.changes, ...shownChanges(execution, trial, diff)] : forecast.changes;
  if (forecasting.runsReadOnly && acts && checks === false && !mayWrite && !task.async && forecast.until === undefined)
    return execute(runner, taskRun, scope, module, args, isTainted);
  if (mayWrite && (acts || forecast.until)) tracker.write(forecast, module.kind, trial.where, writesOf(module, args, trial));
  forecast.acts ||= acts && mayWrite;
  if (forecast.until) return assumed(trial.result, literal(task.changedWhen) ?? mayWrite);
  if (task.async) forecast.hides = 'all';
  return acts && checks !== true ? acted(forecast, execution, trial, mayWrite) : trial.result;
};

/** Whether only running it shows what it does. */
const isOpenEnded = ({ module, args, taskRun: { task } }: Execution, { changes, result }: DryRun): boolean =>
  task.until !== undefined ||
  task.retries !== undefined ||
  (DECIDED_ON_HOST.has(module.name) && changes.length > 0) ||
  (isThirdParty(module) && isSkipped(result)) ||
  // Which packages there are is known once the lists are fetched.
  (args['update_cache'] === true && (isFailed(result) || changes.some(({ key }) => key === 'update_cache')));

/** It acts each time, and that counts as no change: `daemon_reload`, the fetch of a checkout. */
const isIdle = (module: ModuleDefinition, { changes }: DryRun): boolean =>
  module.kind === 'module' && changes.length > 0 && changes.every(({ key }) => module.nonDisruptive?.includes(key));

const notSimulated = (forecast: Forecast, execution: Execution, tracker: WriteTracker): Result => {
  const { module, args, taskRun } = execution;
  const writes = !isReadOnly(module, taskRun.task);
  forecast.hides = 'all';
  if (writes || module.name === 'async_status') forecast.until ??= forecast.hasRun;
  if (writes) tracker.write(forecast, module.kind, undefined, writesOf(module, args));
  return assumed({ fields: {}, changes: [] }, forecast.until !== undefined);
};

/** Of a task that is known to act, the result is known no further than whether it counts as changed; often not even that. */
const acted = (forecast: Forecast, { module, taskRun: { task } }: Execution, { result }: DryRun, mayWrite: boolean): Result => {
  if (isFailed(result)) return result;
  const said = literal(task.changedWhen);
  const isJudged = said === undefined && (task.changedWhen !== undefined || (mayWrite && MAY_FIND_NOTHING.has(module.name)));
  forecast.mayFail = task.failedWhen ? literal(task.failedWhen) !== false : isCommand(module) || !mayWrite;
  forecast.hides = isJudged || (forecast.mayFail && ignoresErrors(task)) ? 'all' : (forecast.hides ?? 'details');
  return assumed(result, said ?? (mayWrite || isJudged));
};
const ignoresErrors = ({ ignoreErrors }: Task): boolean => ignoreErrors !== undefined && ignoreErrors.value !== false;

/** A result that is neither judged nor tried again. Facts that it brings are kept: they are the best guess. */
export const assumed = ({ fields: { ansible_facts: found }, facts }: Result, changed: boolean): Result => ({
  fields: { changed, failed: false, ...(found !== undefined && { ansible_facts: found }) },
  changes: [],
  isFinal: true,
  ...(facts && { facts }),
});
