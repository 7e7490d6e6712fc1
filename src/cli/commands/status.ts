import { sh } from '../../hosts/shell/sh.ts';
import { type ReportRunbook, runReport } from '../../app/run/report-runbook.ts';
import type { statusView } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import type { System } from '../../app/system.ts';
import { KplayError } from '../../model/errors.ts';

const CLUSTER: ReportRunbook = { runbook: 'status.yaml', module: 'cluster_status', event: 'status', fields: ['state', 'findings'] };
const APPS: ReportRunbook = { ...CLUSTER, runbook: 'status-apps.yaml' };
const TENANTS: ReportRunbook = {
  runbook: 'status-tenants.yaml',
  module: 'cluster_tenants',
  event: 'tenants',
  fields: ['tenants', 'problems'],
};

/** `kplay status`. The commands that the report suggests get the same inventory options. */
export const printStatus = async (
  { apps, tenants, ...flags }: Options & ValuesOf<typeof statusView.options>,
  system: System,
): Promise<number> => {
  if (apps && tenants) throw new KplayError('E_USAGE', '--apps cannot be combined with --tenants');
  const typed = (source: string): string => (source.startsWith(`${system.cwd}/`) ? source.slice(system.cwd.length + 1) : source);
  const options = (flags.inventory ?? []).map(source => sh`-i ${typed(source)}`).join(' ');
  const extraVars = [JSON.stringify({ status_options: options }), ...(flags.extraVars ?? [])];
  return (await runReport(apps ? APPS : tenants ? TENANTS : CLUSTER, { ...flags, extraVars }, system)).code;
};
