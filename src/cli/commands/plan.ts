import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { PLAN_HEADER, storedOptions, type PlanFile, readPlan, assertPlanWritable } from '../../engine/plan/file.ts';
import { Inputs } from '../../engine/plan/inputs.ts';
import { isRefused, planText } from '../../app/report/plan/text.ts';
import { EXIT } from '../../app/exit-codes.ts';
import { withJournal } from '../../app/run/journal-settings.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { planning } from '../../app/settings/definitions/plan.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { playbookPath, runSettings } from '../../app/settings/settings.ts';
import { withInventoryLock } from '../../app/run/inventory-lock.ts';
import { refuseApplied, runIdOf, writePlan } from '../../app/plan/plan-lock.ts';
import { applyPlan, makePlan } from '../../app/plan/plan.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';

/** `kplay plan`. */
export const planPlaybooks = async (
  names: readonly string[],
  flags: Options & ValuesOf<typeof planning.options>,
  system: System,
): Promise<number> => {
  const { output, asJson = false, runsReadOnly = false } = flags;
  const how = { runsReadOnly, salt: randomBytes(16).toString('base64url') };
  const inputs = new Inputs(how.salt, output);
  const config = await inputs.record(() => loadConfig(system.cwd, system.env));
  const settings = { ...(await runSettings(names, flags, config, system)), asksGuards: true };
  const { playbooks, inventory, extraVars, limit, diff, color, verbosity } = settings;
  if (output !== undefined) assertPlanWritable(output);
  return await withReports(settings, 'none', system, async io => {
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    const { exitCode, plan, shown } = await makePlan({ ...settings, verbosity: 0 }, { ...how, diff, inputs }, io);
    if (!plan || !shown) return exitCode;
    const fromHere = (given: string): string => (isFile(given) ? `@${resolve(system.cwd, given.slice(1))}` : given);
    const options = storedOptions({
      ...flags,
      inventory,
      extraVars: extraVars.filter(isFile).map(fromHere),
      limit: limit && fromHere(limit),
    });
    const givenVars = extraVars.filter(one => !isFile(one)).length;
    const made = { madeAt: new Date().toISOString(), playbooks: [...playbooks], options, givenVars, diff, ...how };
    const file: PlanFile = { ...PLAN_HEADER, ...made, inputs: inputs.digests, ...plan };
    const view = { color, columns: system.stdout.columns, cwd: system.cwd, showsAll: verbosity > 0 };
    io.write(asJson ? `${escapeControls(JSON.stringify(file))}\n` : planText(shown, view));
    if (output !== undefined) writePlan(output, file);
    return exitCode === 0 && plan.tasks.some(({ prospects }) => prospects.some(isRefused)) ? EXIT.refused : exitCode;
  });
};
const isFile = (given: string): boolean => given.startsWith('@');

/** `kplay run --plan`. What is given on the command line beats what the plan has kept, and must come to the same. */
export const runPlan = async (path: string, names: readonly string[], flags: Options, system: System): Promise<number> => {
  const plan = readPlan(path);
  const inputs = new Inputs(plan.salt, path);
  const config = await inputs.record(() => loadConfig(system.cwd, system.env));
  refuseApplied(path, plan);
  refuseUnfit(
    path,
    plan,
    names.map(name => playbookPath(name, flags, config, system)),
    flags,
  );
  const { extraVars = [] } = plan.options;
  const given = flags.extraVars ?? [];
  const all = { ...(plan.options as Options), ...flags, extraVars: given.some(isFile) ? given : [...extraVars, ...given] };
  const { journaling, ...rest } = withJournal(await runSettings(plan.playbooks, all, config, system), 'plan', all, system);
  const settings = { ...rest, ...(journaling && { journaling: { ...journaling, run: runIdOf(plan) } }) };
  return await withReports(settings, 'lines', system, io => {
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    return withInventoryLock(settings.inventory, 'run', () => applyPlan(path, plan, inputs, settings, io, system.cwd));
  });
};

const refuseUnfit = (path: string, plan: PlanFile, playbooks: readonly string[], { extraVars = [] }: Options): void => {
  if (playbooks.length > 0 && playbooks.join('\0') !== plan.playbooks.join('\0'))
    throw new KplayError('E_USAGE', `${path} is a plan for ${plan.playbooks.join(', ')}`, {
      hint: 'omit the playbook when you use --plan',
    });
  if (plan.givenVars > 0 && extraVars.every(isFile))
    throw new KplayError('E_USAGE', `${path} was created with -e values, which plans do not store because they may be secret`, {
      hint: 'pass the same -e options again; only files (-e @FILE) are remembered',
    });
};
