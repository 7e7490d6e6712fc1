import { bootHosts } from '../../lab/index.ts';
import { reserveLab, type TestLab } from '../../lab/test-labs.ts';
import type { ScenarioReport, StepResult } from './report.ts';
import { sh } from '../../hosts/shell/sh.ts';
import type { Settings } from '../settings/settings.ts';
import type { System } from '../system.ts';
import type { Scenario } from './scenario.ts';
import { prepareWorkspace, type Workspace } from './workspace.ts';
import { checkPlaybook, runStep } from './steps.ts';

/** What all scenarios of one command share. */
export interface TestContext {
  readonly settings: Settings;
  readonly keeps: 'always' | 'failed' | 'never';
  readonly report: ScenarioReport;
  readonly system: System;
  readonly signal: AbortSignal;
}

/** Runs one scenario in its own lab. Hosts are never kept after an interruption. */
export const runScenario = async (scenario: Scenario, context: TestContext): Promise<StepResult> => {
  const { settings, keeps, report, system, signal } = context;
  await using place = await reserveLab(system.env);
  using _env = withEnv(scenario.env);
  const workspace = await prepareWorkspace(scenario, place.lab, settings);
  for (const step of new Map(scenario.steps.map(one => [one.playbook, one])).values()) {
    const exitCode = await checkPlaybook(workspace.settingsOf(step), system);
    if (exitCode !== 0) return { exitCode, problem: 'a playbook is invalid', tasks: [] };
  }
  signal.throwIfAborted();
  report.step(scenario, 'hosts');
  await bootHosts({ hosts: workspace.hosts, registry: workspace.hosts.some(({ docker }) => docker), signal }, report.progress, place.lab);
  const result = await runSteps(scenario, workspace, context);
  return keeps === 'always' || (keeps === 'failed' && result.exitCode !== 0) ? { ...result, kept: await keep(place, workspace) } : result;
};

/** Stops at the first failure, except for cleanup steps. */
const runSteps = async (scenario: Scenario, workspace: Workspace, { keeps, report, system, signal }: TestContext): Promise<StepResult> => {
  let failure: StepResult | undefined;
  for (const step of scenario.steps) {
    const isKept = keeps === 'always' || (keeps === 'failed' && failure !== undefined);
    if (step.isCleanup ? isKept : failure) continue;
    report.step(scenario, step.name);
    const result = await runStep(step, workspace.settingsOf(step), system, signal);
    signal.throwIfAborted();
    if (result.exitCode !== 0) failure ??= result;
    else if (step.isRepeat) report.progress('nothing changed');
  }
  return failure ?? { exitCode: 0, tasks: [] };
};

/** Keeps the lab, and returns the commands for using and removing it. */
const keep = async (place: TestLab, { hosts, inventory }: Workspace): Promise<readonly string[]> => {
  await place.keep();
  const inLab = sh`KPLAY_LAB_DIR=${place.lab.dir} kplay lab`;
  return [`${inLab} ${sh`ssh ${hosts[0]!.name}`}`, sh`kplay exec all -m ping -i ${inventory}`, `${inLab} down`];
};

/** Lookups and programs on the controller read the environment of the process. */
const withEnv = (env: Scenario['env']): Disposable => {
  const before = Object.keys(env).map(name => [name, process.env[name]] as const);
  Object.assign(process.env, env);
  return {
    [Symbol.dispose]: () => {
      for (const [name, value] of before)
        if (value === undefined) delete process.env[name];
        else process.env[name] = value;
    },
  };
};
