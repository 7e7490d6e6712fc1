import { relative } from 'node:path';
import { removeStaleLabs } from '../../lab/test-labs.ts';
import { KplayError } from '../../model/errors.ts';
import { type ScenarioResult, scenarioReport } from '../../app/scenario/report.ts';
import { asKplayError, exitCodeOf } from '../../app/errors.ts';
import { errorText } from '../../app/output/error-text.ts';
import { type Config, loadConfig } from '../../app/settings/config.ts';
import { connection } from '../../app/settings/definitions/hosts.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { scenarios } from '../../app/settings/definitions/scenarios.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings, semanticsOf } from '../../app/settings/settings.ts';
import { readSource } from '../../app/output/read-source.ts';
import { findScenarios } from '../../app/scenario/find.ts';
import { runScenario, type TestContext } from '../../app/scenario/run.ts';
import type { Scenario } from '../../app/scenario/scenario.ts';
import { listenForInterruption } from '../../app/signals.ts';
import type { System } from '../../app/system.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { terminalWriter } from '../../app/report/paint.ts';

type TestFlags = Options & ValuesOf<typeof scenarios.options>;

/** `kplay test`: reads all scenarios, then runs one after the other. Gives the highest of their exit codes. */
export const testScenarios = async (names: readonly string[], typed: TestFlags, system: System): Promise<number> => {
  const { keep, keepFailed, down, list, ...flags } = typed;
  if (down) return await removeKept(names, system);
  const found = named(findScenarios(names, system.cwd, system.env), system.cwd);
  if (list) {
    for (const { name } of found) system.stdout.write(`${name}\n`);
    return 0;
  }
  const config = forLabs(await loadConfig(system.cwd, system.env));
  const settings = await hostSettings(flags, config, system);
  const report = scenarioReport(terminalWriter(system.stdout, settings.color), { color: settings.color, cwd: system.cwd });
  // A run says itself that it stops.
  const { signal, dispose } = listenForInterruption(system.signals, () => undefined, system.stdout);
  try {
    const stuck = await removeStaleLabs(system.env, { kept: false }, report.progress);
    for (const warning of [...config.warnings, ...found.flatMap(({ warnings }) => warnings), ...stuck])
      system.stderr.write(`[WARNING]: ${warning}\n`);
    const keeps = keep ? 'always' : keepFailed ? 'failed' : 'never';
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

/** An error of one scenario does not keep the others from running. */
const resultOf = async (scenario: Scenario, context: TestContext): Promise<ScenarioResult> => {
  const startedAt = performance.now();
  const result = await runScenario(scenario, context).catch((thrown: unknown) => {
    const error = asKplayError(thrown);
    // Whatever failed then, failed for that.
    context.signal.throwIfAborted();
    context.system.stderr.write(escapeControls(errorText(error, readSource)));
    return { exitCode: exitCodeOf(error), problem: error.message, tasks: [] };
  });
  return { ...result, name: scenario.name, durationMs: performance.now() - startedAt };
};

/** Scenarios of one name, such as `default` of several roles, go by their paths. */
const named = (found: readonly Scenario[], cwd: string): readonly Scenario[] =>
  found.map(one => (found.some(other => other !== one && other.name === one.name) ? { ...one, name: relative(cwd, one.folder) } : one));

/** What a project says of its real hosts: which there are, how they are reached, and which tasks they get. */
const OF_REAL_HOSTS: ReadonlySet<string> = new Set([
  ...Object.keys(connection.options).filter(name => !['forks', 'timeoutMs'].includes(name)),
  ...'inventory inventoryPlugins tags skipTags askBecomePass becomePasswordFile factCaching'.split(' '),
]);
const forLabs = (config: Config): Config => ({
  ...Object.fromEntries(Object.entries(config).filter(([name]) => !OF_REAL_HOSTS.has(name))),
  user: 'root',
  warnings: config.warnings,
});

const removeKept = async (names: readonly string[], { env, stderr }: System): Promise<number> => {
  if (names.length > 0)
    throw new KplayError('E_USAGE', '--down takes no scenario: it removes the hosts of all scenarios', {
      hint: 'to remove the hosts of one scenario: KPLAY_LAB_DIR=… kplay lab down',
    });
  const stuck = await removeStaleLabs(env, { kept: true }, line => void stderr.write(`${line}\n`));
  if (stuck.length > 0) throw new KplayError('E_LAB', stuck.join('\n'));
  return 0;
};
