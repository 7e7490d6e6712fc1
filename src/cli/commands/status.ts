import { sh } from '../../hosts/shell/sh.ts';
import { runReport } from '../../app/run/report-runbook.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { System } from '../../app/system.ts';

/** `kplay status`. The commands that the report suggests get the same inventory options. */
export const printStatus = async ({ apps, ...flags }: Options & { readonly apps?: boolean }, system: System): Promise<number> => {
  const typed = (source: string): string => (source.startsWith(`${system.cwd}/`) ? source.slice(system.cwd.length + 1) : source);
  const options = (flags.inventory ?? []).map(source => sh`-i ${typed(source)}`).join(' ');
  const extraVars = [JSON.stringify({ status_options: options }), ...(flags.extraVars ?? [])];
  const report = {
    runbook: apps ? 'status-apps.yaml' : 'status.yaml',
    module: 'cluster_status',
    event: 'status',
    fields: ['state', 'findings'],
  };
  return (await runReport(report, { ...flags, extraVars }, system)).code;
};
