import { randomBytes } from 'node:crypto';
import { escapeControls } from '../../model/text/controls.ts';
import { readPlan, assertPlanWritable } from '../../engine/plan/file.ts';
import { Inputs } from '../../engine/plan/inputs.ts';
import { isRefused, planText } from '../../app/report/plan/text.ts';
import { EXIT } from '../../app/exit-codes.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { planning } from '../../app/settings/definitions/plan.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { runSettings } from '../../app/settings/settings.ts';
import { withInventoryLock } from '../../app/run/inventory-lock.ts';
import { writePlan } from '../../app/plan/plan-lock.ts';
import { applyPlan, makePlan } from '../../app/plan/plan.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { planFileOf, settingsForPlan } from '../../app/plan/plan-file.ts';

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
  const { diff, color, verbosity } = settings;
  if (output !== undefined) assertPlanWritable(output);
  return await withReports(settings, 'none', system, async io => {
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    const { exitCode, plan, shown } = await makePlan({ ...settings, verbosity: 0 }, { ...how, diff, inputs }, io);
    if (!plan || !shown) return exitCode;
    const file = planFileOf(plan, { ...how, inputs: inputs.digests }, flags, settings, system.cwd);
    const view = { color, columns: system.stdout.columns, cwd: system.cwd, showsAll: verbosity > 0 };
    io.write(asJson ? `${escapeControls(JSON.stringify(file))}\n` : planText(shown, view));
    if (output !== undefined) writePlan(output, file);
    return exitCode === 0 && plan.tasks.some(({ prospects }) => prospects.some(isRefused)) ? EXIT.refused : exitCode;
  });
};
/** `kplay run --plan`. */
export const runPlan = async (path: string, names: readonly string[], flags: Options, system: System): Promise<number> => {
  const plan = readPlan(path);
  const inputs = new Inputs(plan.salt, path);
  const config = await inputs.record(() => loadConfig(system.cwd, system.env));
  const settings = await settingsForPlan({ path, plan, names, flags }, config, system);
  return await withReports(settings, 'lines', system, io => {
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    return withInventoryLock(settings.inventory, 'run', () => applyPlan(path, plan, inputs, settings, io, system.cwd));
  });
};
