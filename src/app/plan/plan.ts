import { isUnknownValue } from '../../engine/evaluate/unknown-value.ts';
import type { InterceptedOptions } from '../../engine/task/interceptor.ts';
import { withReadListener } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { Deviation, Plan } from '../../model/plan.ts';
import { deviationsOf } from '../../engine/plan/deviations.ts';
import type { PlanFile } from '../../engine/plan/file.ts';
import { PlanEnforcer } from '../../engine/plan/enforcer.ts';
import type { Inputs } from '../../engine/plan/inputs.ts';
import { Planner, type PlannerOptions } from '../../engine/plan/planner.ts';
import { showInvisible } from '../../model/text/invisible.ts';
import { deviationLines } from '../report/plan/text.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import type { RunSettings } from '../settings/settings.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { markPlanApplied } from './plan-lock.ts';

const MAX_DEVIATIONS_SHOWN = 5;

/**
 * Runs playbooks in check mode to build a plan, reporting only warnings. There is no plan if they do not parse or the run is interrupted.
 */
export const makePlan = async (
  { journaling: _journalling, ...settings }: RunSettings,
  options: PlannerOptions,
  io: Io,
): Promise<{ readonly exitCode: number; readonly plan?: Plan; readonly shown?: Plan }> => {
  const planner = new Planner(options);
  const { redactShort: hide } = settings.secrets;
  let hosts: readonly string[] | undefined;
  const emit: Io['emit'] = event => {
    if (event.type === 'recap') hosts = Object.keys(event.hosts);
    if (event.type === 'warning') io.emit({ ...event, message: hide(event.message) });
  };
  const oversee = ({ ask: _ask, config: { factCache, ...config }, ...given }: InterceptedOptions): InterceptedOptions => ({
    ...given,
    interceptor: planner,
    // Planning must not write the fact cache: the run would then skip gathering facts, and differ from the plan.
    config: {
      ...config,
      ...(factCache && { factCache: { read: host => factCache.read(host), write: () => undefined, remove: () => undefined } }),
    },
  });
  const checking = { ...settings, check: true, diff: options.diff, profile: false, oversee };
  const planning = options.inputs.record(() => runPlaybooks(checking, { ...io, emit, resultsUnread: true }));
  const exitCode = await planning.catch((error: unknown) => {
    if (!isUnknownValue(error)) throw error;
    throw new KplayError(
      'E_TEMPLATE',
      `cannot plan a play whose keywords depend on a value that is only known at run time: ${error.message}`,
      {
        hint: 'pass the value with -e, or plan and apply the playbooks one at a time',
      },
    );
  });
  if (hosts === undefined || exitCode === EXIT.interrupted) return { exitCode };
  // The screen may show a version given with `-e`; the file contains no `-e` value.
  return { exitCode, plan: planner.plan(hosts, settings.secrets.redactAll), shown: planner.plan(hosts, hide) };
};

/** `kplay run --plan`: plans again, and runs only if the result equals the saved plan. Each task is then checked against the plan. */
export const applyPlan = async (
  path: string,
  plan: PlanFile,
  inputs: Inputs,
  settings: RunSettings,
  io: Io,
  cwd: string,
): Promise<number> => {
  // vars_prompt is answered once, for both the planning pass and the run.
  const answers: string[] = [];
  const recording: Io['terminal']['ask'] = async (...question) => answers[answers.push(await io.terminal.ask(...question)) - 1]!;
  const replaying: Io['terminal']['ask'] = async (...question) => answers.shift() ?? io.terminal.ask(...question);
  const diagnose: Io['diagnose'] = found => found.some(({ severity }) => severity === 'error') && io.diagnose(found);
  const now = await makePlan(
    settings,
    { ...plan, inputs },
    { ...io, diagnose, emit: () => undefined, terminal: { ...io.terminal, ask: recording } },
  );
  if (!now.plan) return now.exitCode;
  const deviations = deviationsOf(plan, now.plan);
  const { redactShort: hide } = settings.secrets;
  const changed = inputs.changedSince(plan.inputs ?? {}).map(hide);
  if (deviations.length > 0 || changed.length > 0) throw refusal(path, deviations, changed, cwd);
  markPlanApplied(path, plan, settings.journaling?.directory);
  if (!plan.inputs)
    io.emit({ type: 'warning', message: `${path} was created by an older version of kplay, which did not record all input files` });
  const explain = (deviation: Deviation): KplayError =>
    new KplayError('E_PLAN', hide(`not as planned: ${deviationLines(deviation, cwd).join('\n')}`), {
      hint: 'the change was not made: create a new plan with kplay plan',
    });
  const interceptor = new PlanEnforcer(plan, { ...plan, inputs, explain });
  const emit: Io['emit'] = event => {
    interceptor.notice(event);
    io.emit(event);
  };
  const run = (): Promise<number> =>
    runPlaybooks(
      { ...settings, oversee: options => ({ ...options, interceptor }) },
      { ...io, emit, terminal: { ...io.terminal, ask: replaying } },
    );
  return await (plan.inputs ? withReadListener(inputs.rejectUnplannedChanges(plan.inputs, plan.madeAt), run) : run());
};

const refusal = (path: string, deviations: readonly Deviation[], changed: readonly string[], cwd: string): KplayError => {
  const inputs = changed.slice(0, MAX_DEVIATIONS_SHOWN).map(name => `changed on the controller: ${showInvisible(name)}`);
  if (changed.length > inputs.length) inputs.push(`and ${changed.length - inputs.length} more inputs`);
  const left = deviations.slice(MAX_DEVIATIONS_SHOWN).flatMap(({ hosts }) => hosts).length;
  const lines = deviations.slice(0, MAX_DEVIATIONS_SHOWN).flatMap(deviation => deviationLines(deviation, cwd));
  return new KplayError('E_PLAN', `the plan ${path} is out of date; nothing was changed`, {
    detail: [...lines, ...(left > 0 ? [`and ${left} more hosts`] : []), ...inputs].join('\n'),
    hint: 'create a new plan with kplay plan; use --limit to exclude hosts',
  });
};
