import { sh } from '../../hosts/shell/sh.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { withReports } from '../../app/output/reports.ts';
import { runSettings } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';

/** Shorter than for runs: people wait for the status, and waiting longer for a host that is off does not help. */
const TIMEOUT_MS = 5000;

/**
 * `kplay status`: runs the playbook of that name and prints only its messages. It changes nothing, so it takes no lock. The commands that it tells the user to
 * type next get the same inventory.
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
    return await runPlaybooks(settings, io);
  });
};
