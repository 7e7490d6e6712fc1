import * as z from 'zod';
import { tenantLines, tenantReport } from '../../cluster/network/tenant-report.ts';
import { any, argsOf, list, optional } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  declared: list.describe("The names of the inventory's tenants."),
  policies: z.array(any).describe('All NetworkPolicies of the cluster.'),
  controller: optional(z.array(any)).describe("The policy controller's DaemonSet, if it exists. Omit it for another CNI plugin."),
}));

export const clusterTenants = defineAction({
  name: 'cluster_tenants',
  summary: 'Work out which tenant reaches which, for `kplay status --tenants`. Returns `tenants`, `problems`, and the table as `lines`.',
  args,
  run({ declared, policies, controller }) {
    const report = tenantReport(declared, policies, controller);
    return {
      changed: false,
      tenants: report.tenants.map(tenant => ({ ...tenant })),
      problems: report.warnings,
      lines: tenantLines(report),
    };
  },
});
