import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Catalog } from '../../model/catalog.ts';
import type { TaskInfo } from '../../model/event.ts';
import { isChanged, isFailed, outcomeOf, type Result, returned, statusOf } from '../result/result.ts';
import { failedTask } from '../state/failed-task.ts';
import type { HostState } from '../state/host-state.ts';
import { resultStorer, type Storer, withGatheredFact } from '../state/store-result.ts';
import type { TaskRun } from '../task/execution.ts';
import { runTask } from '../task/run-task.ts';
import { chainCandidatesOf } from './chaining.ts';
import { HostEnded } from './control-flow.ts';
import { type Cursor, type HostRun, tasksOf, upcoming } from './cursor.ts';
import { runWithDebugger } from './debugger.ts';
import { notify } from './handlers.ts';
import { prefetchInclude } from './include.ts';
import type { Round } from './lockstep.ts';

/** A task that a host has reached, other than an include or `meta`. */
interface TaskTurn {
  readonly task: Task;
  readonly info: TaskInfo;
  readonly round: Round;
  readonly cursor: Cursor;
}

interface TaskEnd {
  readonly result: Result;
  /** The task ran once for all hosts. */
  readonly once: boolean;
  /** A task that runs once is reported and counted for the first host only. */
  readonly isReported: boolean;
  /** All hosts get the result of a `run_once` task. Only the first gets that of a module that always runs once (add_host, pause). */
  readonly isStored: boolean;
  /** Hosts that get the result of a `run_once` task without having reached it, because they are outside its include. */
  readonly absent: readonly HostState[];
  readonly durationMs: number;
}

/** Runs a task under `run_once`, forks, `throttle` and `debugger`, and records its result. Throws HostFailed or HostEnded. */
export const executeTask = async (hostRun: HostRun, turn: TaskTurn): Promise<void> => {
  const { batch, host, chain } = hostRun;
  const { task, info, round } = turn;
  const { io, project } = batch.context;
  const started = io.clock.tick();
  if (task !== batch.gather) batch.begun.add(host.name);
  const isLinear = batch.play.strategy === 'linear';
  const keywords = batch.variables.keywords(host, task);
  const runOnce = isLinear && keywords.flag('runOnce');
  const once = isLinear && (keywords.runsOnce() || bypassesHostLoop(task, project.catalog));
  const work = (): Promise<Result> => {
    io.emit({ type: 'host-start', task: info, host: host.name });
    return runWithDebugger(batch, taskRunOf(hostRun, turn, once), taskRun => batch.interceptor?.run(taskRun) ?? runTask(taskRun));
  };
  const result = await (once ? round.once(() => batch.limited(host, task, work)) : batch.limited(host, task, work));
  const isReported = !once || round.hosts[0] === host.name;
  const absent = isReported && runOnce ? batch.absentFrom(round) : [];
  const durationMs = Math.max(0, io.clock.tick() - started + (chain?.takeShiftMs() ?? 0));
  recordResult(hostRun, turn, { result, once, isReported, isStored: isReported || runOnce, absent, durationMs });
};

const bypassesHostLoop = (task: Task, catalog: Catalog): boolean => {
  const module = moduleOf(task, catalog);
  return (module?.kind === 'action' || module?.kind === 'action-plugin') && module.bypassHostLoop === true;
};

const taskRunOf = ({ batch, host, chain }: HostRun, { task, info, round, cursor }: TaskTurn, once: boolean): TaskRun => ({
  context: batch.context,
  variables: batch.variables,
  permits: batch.permits,
  pacing: batch.pacing,
  interceptor: batch.interceptor,
  host,
  task,
  info,
  once,
  lookAhead: {
    chain,
    upcoming: () => upcoming(cursor.remaining),
    includedTasks: (...include) => tasksOf(prefetchInclude(batch, ...include)),
    chainCandidates: () => chainCandidatesOf(batch, task, round, cursor),
  },
});

/** Stores variables, counts and reports the result, notifies handlers, and fails the host if the task failed. */
const recordResult = (hostRun: HostRun, { task, info, round, cursor }: TaskTurn, end: TaskEnd): void => {
  const { batch, host } = hostRun;
  const { result, once, isReported, isStored } = end;
  const status = statusOf(result, cursor.rescued);
  // Before the result is registered, which may change what the task's templates evaluate to.
  if (status === 'rescued') host.failedAt(failedTask(batch, host, task), returned(result));
  if (isStored) {
    const storer = (): Storer => resultStorer(batch.context, task, task === batch.gather ? withGatheredFact(result) : result);
    [host, ...end.absent].forEach(once ? round.shared('storer', storer) : storer());
  }
  const isIgnored = status === 'unreachable' && result.keywordValues?.ignoreUnreachable === true;
  if (isReported) {
    // A role in which no task ran may be applied again.
    if (task.role && status !== 'skipped' && status !== 'unreachable') host.beginRole(task.role.key);
    host.count(isIgnored ? 'ignored' : status, isChanged(result));
    batch.context.io.emit({ type: 'outcome', outcome: outcomeOf(info, host.name, result, status, end.durationMs) });
  }
  // A task that runs once notifies handlers only on the host that ran it.
  const notifies = isReported && isChanged(result) && !isFailed(result);
  const names = notifies ? batch.variables.notifications(host, task, result) : [];
  notify(batch, host, task, info, names);
  hostRun.pending?.conclude(task, result, status, names);
  const isLost = status === 'unreachable' && !isIgnored;
  if (status === 'failed' || isLost) batch.fail(host, info, result);
  if (isLost) {
    host.unreachable = true;
    hostRun.failOthers(task, round, once);
    throw new HostEnded('unreachable');
  }
  if (status === 'failed' || status === 'rescued') hostRun.failAt({ task, result, round, once });
};
