import type { AnyModule, ModuleDefinition } from '../../model/catalog.ts';
import { type ActionContext, changesOf } from '../../model/module.ts';
import { isProbe, mapProbes, probesIn, type ProbeTree } from '../../model/probe.ts';
import type { Arguments } from '../evaluate/arguments.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import { failure, type Result } from '../result/result.ts';
import type { ModuleExecution } from '../task/execution.ts';
import { executeModule } from '../task/modules/execute.ts';
import type { DryRun, ProbeResult } from './dry-run-result.ts';
import { writesFiles } from './effects.ts';

/** Replaces the current state with what earlier tasks will have left. */
export type Amend = (probeResults: readonly ProbeResult[], where: ExecutionContext) => readonly ProbeResult[];

/** Runs an execution in check mode, regardless of its `check_mode`. A KplayError becomes its result. */
export const dryRun = async (execution: ModuleExecution, diff: boolean, amend?: Amend): Promise<DryRun> => {
  const { module } = execution;
  const trial: DryRun = { result: NO_RESULT, changes: [], probeResults: [], sources: [] };
  // `async` creates a directory on the host, even in check mode.
  const { async: asyncSeconds, ...synchronous } = execution.task;
  trial.result = await executeModule({
    ...execution,
    task: asyncSeconds ? synchronous : execution.task,
    module: watched(module, trial, amend),
    dryRun: { mode: { check: true, diff }, connected: where => void (trial.where = where) },
  }).catch(failure);
  if (module.kind === 'module' || module.kind === 'action') return trial;
  const { changes, fields } = trial.result;
  trial.changes = changes.length === 0 && fields['changed'] === true ? [{ key: 'changed', before: null, after: true }] : changes;
  return trial;
};
const NO_RESULT: Result = { fields: {}, changes: [] };

/** Fails a dry run if the real change would fail. */
export const failStrictly = ({ module }: ModuleExecution, trial: DryRun): void => {
  try {
    if (writesFiles(module)) trial.strictly?.();
  } catch (error) {
    Object.assign(trial, { result: failure(error), changes: [] });
  }
};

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

/** Pairs each probe with its result. `seen` has the shape of `probes`. */
export const probeResultsIn = (probes: ProbeTree, seen: unknown): readonly ProbeResult[] => {
  if (probes === undefined) return [];
  if (isProbe(probes)) return [{ kind: probes.kind, subject: probes.subject, seen }];
  return Object.entries(probes).flatMap(([name, branch]) => probeResultsIn(branch, (seen as Record<string, unknown>)[name]));
};
const shaped = (probes: ProbeTree, probeResults: Iterator<ProbeResult, undefined>): unknown =>
  mapProbes(probes, () => probeResults.next().value?.seen);
