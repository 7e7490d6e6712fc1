import type { Emit } from '../../model/event.ts';
import type { Fields } from '../../model/json.ts';
import { withReports } from '../output/reports.ts';
import { terminalWriter } from '../report/paint.ts';
import { loadConfig } from '../settings/config.ts';
import type { Options } from '../settings/definitions/index.ts';
import { runSettings } from '../settings/settings.ts';
import type { System } from '../system.ts';

/** Shorter than for runs: the user is waiting, and a host that is down is itself a result. */
const TIMEOUT_MS = 5000;

/** A read-only runbook in which one module evaluates what the hosts have reported. */
export interface ReportRunbook {
  readonly runbook: string;
  readonly module: string;
  /** With `--json`, the event that is added to the stream, and the fields of the module's result that it holds. */
  readonly event: string;
  readonly fields: readonly string[];
}

/** Runs the runbook without a lock, and prints only its report. `result` is the module's, if the run got that far. */
export const runReport = async (
  { runbook, module, event: type, fields }: ReportRunbook,
  flags: Options,
  system: System,
): Promise<{ readonly code: number; readonly result: Fields | undefined }> => {
  const config = await loadConfig(system.cwd, system.env);
  const settings = await runSettings([runbook], { ...flags, timeoutMs: flags.timeoutMs ?? config.timeoutMs ?? TIMEOUT_MS }, config, system);
  let result: Fields | undefined;
  const code = await withReports(settings, 'messages', system, async io => {
    const emit: Emit = event => {
      io.emit(event);
      if (event.type !== 'outcome' || event.outcome.task.action !== module || event.outcome.status !== 'ok') return;
      result = event.outcome.result;
      const added = { time: new Date().toISOString(), type, ...Object.fromEntries(fields.map(name => [name, event.outcome.result[name]])) };
      if (settings.json) terminalWriter(system.stdout, false)(`${JSON.stringify(added)}\n`);
    };
    return await (await import('./playbooks.ts')).runPlaybooks(settings, { ...io, emit });
  });
  return { code, result };
};
