import type { ExecutionContext } from '../remote/targets.ts';
import type { Arguments } from '../evaluate/arguments.ts';
import { execute } from '../task/modules/execute.ts';
import { failure, type Result } from '../result/result.ts';
import type { TaskRun } from '../task/execution.ts';
import { TaskRunner } from '../task/run-task.ts';
import type { AnyModule, ModuleDefinition } from '../../model/catalog.ts';
import { type ActionContext, type Changes, changesOf, type Mode } from '../../model/module.ts';
import { isProbe, mapProbes, type Probe, probesIn, type ProbeTree } from '../../model/probe.ts';
import type { LayeredScope } from '../../ansible/vars/layered.ts';
import { writesFiles } from './effects.ts';

/** One execution of a task on a host: the task's only one, or that for an item. */
export interface Execution {
  readonly runner: TaskRunner;
  readonly taskRun: TaskRun;
  readonly scope: LayeredScope;
  readonly module: ModuleDefinition;
  readonly args: Arguments;
  readonly isTainted: boolean;
}
/** `seen` is undefined, too, where the probe has failed. */
export interface ProbeResult extends Probe {
  readonly seen?: unknown;
}

/** What an execution has found in check mode. */
export interface DryRun {
  result: Result;
  changes: Changes;
  probeResults: readonly ProbeResult[];
  /** The same before they were amended. */
  there?: readonly ProbeResult[];
  /** Files of the controller that it has read. */
  readonly sources: string[];
  where?: ExecutionContext | undefined;
  /** What an edit leaves in a file of which nothing else changes. */
  leaves?: Buffer | undefined;
  /** Throws where a real run would fail for what check mode passes over, such as a folder that is not there. */
  strictly?: () => void;
}
/** Puts what earlier tasks will have left in the place of what is there now. */
export type Amend = (probeResults: readonly ProbeResult[], where: ExecutionContext) => readonly ProbeResult[];

/** Runs an execution in check mode, whatever its `check_mode` says. Known errors become its result. */
export const dryRun = async (execution: Execution, diff: boolean, amend?: Amend): Promise<DryRun> => {
  const { taskRun, scope, module, args, isTainted } = execution;
  const trial: DryRun = { result: NO_RESULT, changes: [], probeResults: [], sources: [] };
  const runner = new Looking(execution.runner, { check: true, diff }, trial);
  // For `async` a folder is made on the host, even in check mode.
  const { async: _async, ...task } = taskRun.task;
  const atOnce = taskRun.task.async ? { ...taskRun, task } : taskRun;
  trial.result = await execute(runner, atOnce, scope, watched(module, trial, amend), args, isTainted).catch(failure);
  if (module.kind === 'module' || module.kind === 'action') return trial;
  const { changes, fields } = trial.result;
  trial.changes = changes.length === 0 && fields['changed'] === true ? [{ key: 'changed', before: null, after: true }] : changes;
  return trial;
};
const NO_RESULT: Result = { fields: {}, changes: [] };

/** Makes a look fail where the act would. */
export const failStrictly = ({ module }: Execution, trial: DryRun): void => {
  try {
    if (writesFiles(module)) trial.strictly?.();
  } catch (error) {
    Object.assign(trial, { result: failure(error), changes: [] });
  }
};

class Looking extends TaskRunner {
  readonly #mode: Mode;
  readonly #trial: DryRun;
  constructor({ context, variables, permits, pacing }: TaskRunner, mode: Mode, trial: DryRun) {
    super(context, variables, permits, pacing);
    this.#mode = mode;
    this.#trial = trial;
  }
  override mode(): Mode {
    return this.#mode;
  }
  override async where(...of: Parameters<TaskRunner['where']>): Promise<ExecutionContext> {
    return (this.#trial.where = await super.where(...of));
  }
}

const watched = (module: ModuleDefinition, trial: DryRun, amend: Amend | undefined): ModuleDefinition => {
  if (module.kind === 'module') return watchedModule(module, trial, amend);
  if (module.kind !== 'action') return module;
  return {
    ...module,
    run: (args: Arguments, context: ActionContext) =>
      module.run(args, {
        ...context,
        find: noting(context.find, trial),
        observe: probes => {
          trial.probeResults = [...trial.probeResults, ...probesIn(probes as ProbeTree)];
          return context.observe(probes);
        },
      }),
  };
};

const watchedModule = (module: AnyModule, trial: DryRun, amend: Amend | undefined): AnyModule => {
  let probes: ProbeTree;
  return {
    ...module,
    prepare: (args, controller) => module.prepare(args, { ...controller, find: noting(controller.find, trial) }),
    observe(ready, mode) {
      const asked = module.observe(ready, mode);
      trial.probeResults = probesIn((probes = asked));
      return asked;
    },
    analyze(ready, there, mode) {
      const probeResults = (trial.there = probeResultsIn(probes, there));
      trial.probeResults = amend?.(probeResults, trial.where!) ?? probeResults;
      const seen = trial.probeResults === probeResults ? there : shaped(probes, trial.probeResults.values());
      const plan = module.analyze(ready, seen, mode);
      trial.changes = changesOf(plan);
      if (trial.changes.length === 0) return plan;
      const isEdit = 'after' in plan && Buffer.isBuffer(plan.after) && (module.predict?.(ready, seen, plan) ?? []).length > 0;
      trial.leaves = isEdit ? (plan.after as Buffer) : undefined;
      trial.strictly = () => void module.analyze(ready, seen, { ...mode, check: false });
      return plan;
    },
  };
};

const noting =
  <Of extends unknown[]>(find: (...of: Of) => string, { sources }: DryRun) =>
  (...of: Of): string => {
    const path = find(...of);
    sources.push(path);
    return path;
  };

/** Each probe with what it has seen; `seen` has the shape of `probes`. */
export const probeResultsIn = (probes: ProbeTree, seen: unknown): readonly ProbeResult[] => {
  if (probes === undefined) return [];
  if (isProbe(probes)) return [{ kind: probes.kind, subject: probes.subject, seen }];
  return Object.entries(probes).flatMap(([name, branch]) => probeResultsIn(branch, (seen as Record<string, unknown>)[name]));
};
const shaped = (probes: ProbeTree, probeResults: Iterator<ProbeResult, undefined>): unknown =>
  mapProbes(probes, () => probeResults.next().value?.seen);
