import { removeStaleLabs } from '../../lab/test-labs.ts';
import { type ScenarioResult, scenarioReport } from './report.ts';
import { asKplayError, exitCodeOf } from '../errors.ts';
import { errorText } from '../output/error-text.ts';
import { type Config, loadConfig } from '../settings/config.ts';
import { connection } from '../settings/definitions/connection.ts';
import type { Options } from '../settings/definitions/index.ts';
import { hostSettings, semanticsOf } from '../settings/settings.ts';
import { readSource } from '../output/read-source.ts';
import { runScenario, type TestContext } from './run.ts';
import type { Scenario } from './scenario.ts';
import { listenForInterruption } from '../signals.ts';
import type { System } from '../system.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { terminalWriter } from '../report/paint.ts';

/** Runs the scenarios one after the other and returns the highest of their exit codes. */
export const runSuite = async (
  found: readonly Scenario[],
  flags: Options,
  keeps: TestContext['keeps'],
  system: System,
): Promise<number> => {
  const config = forLabs(await loadConfig(system.cwd, system.env));
  const settings = await hostSettings(flags, config, system);
  const report = scenarioReport(terminalWriter(system.stdout, settings.color), { color: settings.color, cwd: system.cwd });
  // Each run prints its own interruption warning.
  const { signal, dispose } = listenForInterruption(system.signals, () => undefined, system.stdout);
  try {
    const stuck = await removeStaleLabs(system.env, { kept: false }, report.progress);
    for (const warning of [...config.warnings, ...found.flatMap(({ warnings }) => warnings), ...stuck])
      system.stderr.write(`[WARNING]: ${warning}\n`);
    const results: ScenarioResult[] = [];
    try {
      for (const scenario of found) {
        const own = { ...settings, ...semanticsOf({ ...config, ...flags }, scenario.project, system) };
        results.push(await resultOf(scenario, { settings: own, keeps, report, system, signal }));
      }
    } finally {
      report.summary(results);
    }
    return Math.max(...results.map(({ exitCode }) => exitCode));
  } finally {
    dispose();
  }
};

/** An error in one scenario does not stop the others. */
const resultOf = async (scenario: Scenario, context: TestContext): Promise<ScenarioResult> => {
  const startedAt = performance.now();
  const result = await runScenario(scenario, context).catch((thrown: unknown) => {
    const error = asKplayError(thrown);
    // After an interruption, any error is a consequence of it.
    context.signal.throwIfAborted();
    context.system.stderr.write(escapeControls(errorText(error, readSource)));
    return { exitCode: exitCodeOf(error), problem: error.message, tasks: [] };
  });
  return { ...result, name: scenario.name, durationMs: performance.now() - startedAt };
};

/** Settings for the project's real hosts (inventory, connection, tags), which must not apply to lab hosts. */
const REAL_HOST_SETTINGS: ReadonlySet<string> = new Set([
  ...Object.keys(connection.options).filter(name => !['forks', 'timeoutMs'].includes(name)),
  ...'inventory inventoryPlugins tags skipTags askBecomePass becomePasswordFile factCaching'.split(' '),
]);
const forLabs = (config: Config): Config => ({
  ...Object.fromEntries(Object.entries(config).filter(([name]) => !REAL_HOST_SETTINGS.has(name))),
  user: 'root',
  warnings: config.warnings,
});
