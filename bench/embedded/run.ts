import { type OutputStyle, withReports } from '../../src/app/output/reports.ts';
import { packageInfo } from '../../src/app/package-info.ts';
import { processUsageSince } from '../../src/app/process-usage.ts';
import { runPlaybooks } from '../../src/app/run/playbooks.ts';
import { loadConfig } from '../../src/app/settings/config.ts';
import type { Options } from '../../src/app/settings/definitions/index.ts';
import { type RunSettings, runSettings } from '../../src/app/settings/settings.ts';
import type { System } from '../../src/app/system.ts';

export interface Run {
  readonly playbook: string;
  readonly flags: Options;
  readonly style: OutputStyle;
}

/** Runs a playbook as the command line does, with settings that the command line cannot express. Sets the process's exit code. */
export const runEmbedded = async (
  { playbook, flags, style }: Run,
  change: (settings: RunSettings, system: System) => RunSettings,
): Promise<void> => {
  const { env, stdout, stderr } = process;
  const terminal = { stdin: false, stderr: false, ask: () => Promise.reject(new Error('a benchmark cannot prompt')) };
  const system = { ...packageInfo(), env, cwd: process.cwd(), stdout, stderr, signals: process, terminal, processUsage: processUsageSince() };
  const settings = change(await runSettings([playbook], flags, await loadConfig(system.cwd, env), system), system);
  process.exitCode = await withReports(settings, style, system, io => runPlaybooks(settings, io));
};
