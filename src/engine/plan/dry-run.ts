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
export interface Sight extends Probe {
  readonly seen?: unknown;
}

/** What an execution has found in check mode. */
export interface Look {
  result: Result;
  changes: Changes;
  sights: readonly Sight[];
  /** The same before they were amended. */
  there?: readonly Sight[];
  /** Files of the controller that it has read. */
  readonly sources: string[];
  where?: ExecutionContext | undefined;
  /** What an edit leaves in a file of which nothing else changes. */
  leaves?: Buffer | undefined;
  /** Throws where a real run would fail for what check mode passes over, such as a folder that is not there. */
  strictly?: () => void;
}
/** Puts what earlier tasks will have left in the place of what is there now. */
export type Amend = (sights: readonly Sight[], where: ExecutionContext) => readonly Sight[];

/** Runs an execution in check mode, whatever its `check_mode` says. Known errors become its result. */
export const lookAt = async (execution: Execution, diff: boolean, amend?: Amend): Promise<Look> => {
  const { taskRun, scope, module, args, isTainted } = execution;
  const look: Look = { result: NO_RESULT, changes: [], sights: [], sources: [] };
  const runner = new Looking(execution.runner, { check: true, diff }, look);
  // For `async` a folder is made on the host, even in check mode.
  const { async: _async, ...task } = taskRun.task;
  const atOnce = taskRun.task.async ? { ...taskRun, task } : taskRun;
  look.result = await execute(runner, atOnce, scope, watched(module, look, amend), args, isTainted).catch(failure);
  if (module.kind === 'module' || module.kind === 'action') return look;
  const { changes, fields } = look.result;
  look.changes = changes.length === 0 && fields['changed'] === true ? [{ key: 'changed', before: null, after: true }] : changes;
  return look;
};
const NO_RESULT: Result = { fields: {}, changes: [] };

/** Makes a look fail where the act would. */
export const failStrictly = ({ module }: Execution, look: Look): void => {
  try {
    if (writesFiles(module)) look.strictly?.();
  } catch (error) {
    Object.assign(look, { result: failure(error), changes: [] });
  }
};

class Looking extends TaskRunner {
  readonly #mode: Mode;
  readonly #look: Look;
  constructor({ context, variables, permits, pacing }: TaskRunner, mode: Mode, look: Look) {
    super(context, variables, permits, pacing);
    this.#mode = mode;
    this.#look = look;
  }
  override mode(): Mode {
    return this.#mode;
  }
  override async where(...of: Parameters<TaskRunner['where']>): Promise<ExecutionContext> {
    return (this.#look.where = await super.where(...of));
  }
}

const watched = (module: ModuleDefinition, look: Look, amend: Amend | undefined): ModuleDefinition => {
  if (module.kind === 'module') return watchedModule(module, look, amend);
  if (module.kind !== 'action') return module;
  return {
    ...module,
    run: (args: Arguments, context: ActionContext) =>
      module.run(args, {
        ...context,
        find: noting(context.find, look),
        observe: probes => {
          look.sights = [...look.sights, ...probesIn(probes as ProbeTree)];
          return context.observe(probes);
        },
      }),
  };
};

const watchedModule = (module: AnyModule, look: Look, amend: Amend | undefined): AnyModule => {
  let probes: ProbeTree;
  return {
    ...module,
    prepare: (args, controller) => module.prepare(args, { ...controller, find: noting(controller.find, look) }),
    observe(ready, mode) {
      const asked = module.observe(ready, mode);
      look.sights = probesIn((probes = asked));
      return asked;
    },
    analyze(ready, there, mode) {
      const sights = (look.there = sightsIn(probes, there));
      look.sights = amend?.(sights, look.where!) ?? sights;
      const seen = look.sights === sights ? there : shaped(probes, look.sights.values());
      const plan = module.analyze(ready, seen, mode);
      look.changes = changesOf(plan);
      if (look.changes.length === 0) return plan;
      const isEdit = 'after' in plan && Buffer.isBuffer(plan.after) && (module.predict?.(ready, seen, plan) ?? []).length > 0;
      look.leaves = isEdit ? (plan.after as Buffer) : undefined;
      look.strictly = () => void module.analyze(ready, seen, { ...mode, check: false });
      return plan;
    },
  };
};

const noting =
  <Of extends unknown[]>(find: (...of: Of) => string, { sources }: Look) =>
  (...of: Of): string => {
    const path = find(...of);
    sources.push(path);
    return path;
  };

/** Each probe with what it has seen; `seen` has the shape of `probes`. */
export const sightsIn = (probes: ProbeTree, seen: unknown): readonly Sight[] => {
  if (probes === undefined) return [];
  if (isProbe(probes)) return [{ kind: probes.kind, subject: probes.subject, seen }];
  return Object.entries(probes).flatMap(([name, branch]) => sightsIn(branch, (seen as Record<string, unknown>)[name]));
};
const shaped = (probes: ProbeTree, sights: Iterator<Sight, undefined>): unknown => mapProbes(probes, () => sights.next().value?.seen);
