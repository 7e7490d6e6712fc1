import { sh } from '../../hosts/shell/sh.ts';
import type { Emit } from '../../model/event.ts';
import { terminalWriter } from '../../app/report/paint.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { withReports } from '../../app/output/reports.ts';
import { runSettings } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';

/** Shorter than for runs: the user is waiting, and a host that is down is itself a result. */
const TIMEOUT_MS = 5000;

/**
 * `kplay status`: runs status.yaml and prints only its report. It is read-only, so it takes no lock. The commands that the report suggests
 * get the same inventory options.
 */
export const printStatus = async ({ apps, ...flags }: Options & { readonly apps?: boolean }, system: System): Promise<number> => {
  const config = await loadConfig(system.cwd, system.env);
  const timeoutMs = flags.timeoutMs ?? config.timeoutMs ?? TIMEOUT_MS;
  const typed = (source: string): string => (source.startsWith(`${system.cwd}/`) ? source.slice(system.cwd.length + 1) : source);
  const options = (flags.inventory ?? []).map(source => sh`-i ${typed(source)}`).join(' ');
  const extraVars = [JSON.stringify({ status_options: options }), ...(flags.extraVars ?? [])];
  const settings = await runSettings([apps ? 'status-apps.yaml' : 'status.yaml'], { ...flags, timeoutMs, extraVars }, config, system);
  return await withReports(settings, 'messages', system, async io => {
    const { runPlaybooks } = await import('../../app/run/playbooks.ts');
    return await runPlaybooks(settings, settings.json ? { ...io, emit: withStatusEvent(io.emit, system) } : io);
  });
};

/** Adds the event `status`, with the observed state and the findings, to the event stream of `--json`. */
const withStatusEvent =
  (emit: Emit, { stdout }: System): Emit =>
  event => {
    emit(event);
    if (event.type !== 'outcome' || event.outcome.task.action !== 'cluster_status' || event.outcome.status !== 'ok') return;
    const { state, findings } = event.outcome.result;
    terminalWriter(stdout, false)(`${JSON.stringify({ time: new Date().toISOString(), type: 'status', state, findings })}\n`);
  };
