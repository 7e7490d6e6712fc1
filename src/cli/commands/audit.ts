import { EXIT } from '../../app/exit-codes.ts';
import { runReport } from '../../app/run/report-runbook.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { System } from '../../app/system.ts';
import { KplayError } from '../../model/errors.ts';

const AUDIT = { runbook: 'audit.yaml', module: 'cluster_audit', event: 'audit', fields: ['passed', 'controls', 'errors'] };

/** `kplay audit`. Only a cluster that was checked and has passed gives the exit code 0. */
export const printAudit = async (flags: Options, system: System): Promise<number> => {
  const { code, result } = await runReport(AUDIT, flags, system);
  if (code !== 0) return code;
  if (result === undefined)
    throw new KplayError('E_INVENTORY', 'no host was audited: the groups etcds, masters and nodes are empty or excluded by --limit', {
      hint: "pass the cluster's inventory with -i, and check --limit",
    });
  return result['passed'] === true ? 0 : EXIT.hostFailed;
};
