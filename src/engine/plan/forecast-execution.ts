import type { Task } from '../../ansible/playbook/types.ts';
import { isThirdParty, type ModuleDefinition } from '../../model/catalog.ts';
import { isFailed, isSkipped, isUnreachable, type Result } from '../result/result.ts';
import { keywordsOf } from '../state/task-on-host.ts';
import type { ModuleExecution } from '../task/execution.ts';
import { executeModule } from '../task/modules/execute.ts';
import type { DryRun } from './dry-run-result.ts';
import { dryRun, failStrictly } from './dry-run.ts';
import { isCommand, isReadOnly, literal, writesOf } from './effects.ts';
import type { Fingerprints } from './fingerprints.ts';
import type { Forecast } from './forecast.ts';
import { shownChanges } from './shown-changes.ts';
import type { WriteTracker } from './write-tracker.ts';

export interface ForecastContext {
  readonly tracker: WriteTracker;
  readonly proofs: Fingerprints;
  readonly diff: boolean;
  /** Commands with `check_mode: false` and `changed_when: false` are run. */
  readonly runsReadOnly: boolean;
}

/** Actions that wait or write on the controller. Check mode shows nothing about them. */
const NOT_SIMULATED: ReadonlySet<string> = new Set(['pause', 'wait_for_connection', 'async_status', 'fetch', 'age']);
/** Modules that find out only while running whether anything differs. */
const DECIDED_ON_HOST: ReadonlySet<string> = new Set(['unarchive', 'assemble']);
/** Modules that always act, and only then see whether anything changed. */
const MAY_FIND_NOTHING: ReadonlySet<string> = new Set(['uri', 'get_url', 'git', 'docker_image', 'archive']);

/** Adds one execution to its task's forecast, and returns the result that planning continues with. */
export const forecastExecution = async (forecast: Forecast, execution: ModuleExecution, forecasting: ForecastContext): Promise<Result> => {
  const { task, module, args } = execution;
  const { tracker, proofs, diff } = forecasting;
  if (module.kind === 'action' && NOT_SIMULATED.has(module.name)) return notSimulated(forecast, execution, tracker);
  const checks = task.checkMode && keywordsOf(execution).flag('checkMode');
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
    return executeModule(execution);
  if (mayWrite && (acts || forecast.until)) tracker.write(forecast, module.kind, trial.where, writesOf(module, args, trial));
  forecast.acts ||= acts && mayWrite;
  if (forecast.until) return assumed(trial.result, literal(task.changedWhen) ?? mayWrite);
  if (task.async) forecast.hides = 'all';
  return acts && checks !== true ? acted(forecast, execution, trial, mayWrite) : trial.result;
};

/** Whether only running it shows what it does. */
const isOpenEnded = ({ module, args, task }: ModuleExecution, { changes, result }: DryRun): boolean =>
  task.until !== undefined ||
  task.retries !== undefined ||
  (DECIDED_ON_HOST.has(module.name) && changes.length > 0) ||
  (isThirdParty(module) && isSkipped(result)) ||
  // The available packages are unknown until the package lists are updated.
  (args['update_cache'] === true && (isFailed(result) || changes.some(({ key }) => key === 'update_cache')));

/** The module acts on every run without that counting as a change: `daemon_reload`, a git fetch. */
const isIdle = (module: ModuleDefinition, { changes }: DryRun): boolean =>
  module.kind === 'module' && changes.length > 0 && changes.every(({ key }) => module.nonDisruptive?.includes(key));

const notSimulated = (forecast: Forecast, execution: ModuleExecution, tracker: WriteTracker): Result => {
  const { module, args, task } = execution;
  const writes = !isReadOnly(module, task);
  forecast.hides = 'all';
  if (writes || module.name === 'async_status') forecast.until ??= forecast.hasRun;
  if (writes) tracker.write(forecast, module.kind, undefined, writesOf(module, args));
  return assumed({ fields: {}, changes: [] }, forecast.until !== undefined);
};

/** For a task that will act, at most `changed` is known of its result. */
const acted = (forecast: Forecast, { module, task }: ModuleExecution, { result }: DryRun, mayWrite: boolean): Result => {
  if (isFailed(result)) return result;
  const declared = literal(task.changedWhen);
  const isConditional = declared === undefined && (task.changedWhen !== undefined || (mayWrite && MAY_FIND_NOTHING.has(module.name)));
  forecast.mayFail = task.failedWhen ? literal(task.failedWhen) !== false : isCommand(module) || !mayWrite;
  forecast.hides = isConditional || (forecast.mayFail && ignoresErrors(task)) ? 'all' : (forecast.hides ?? 'details');
  return assumed(result, declared ?? (mayWrite || isConditional));
};
const ignoresErrors = ({ ignoreErrors }: Task): boolean => ignoreErrors !== undefined && ignoreErrors.value !== false;

/** A result that skips `failed_when` and retries. Its facts are kept as the best guess. */
export const assumed = ({ fields: { ansible_facts: found }, facts }: Result, changed: boolean): Result => ({
  fields: { changed, failed: false, ...(found !== undefined && { ansible_facts: found }) },
  changes: [],
  isFinal: true,
  ...(facts && { facts }),
});
