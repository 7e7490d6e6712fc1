import * as z from 'zod';
import { appLines } from '../../cluster/health/apps.ts';
import { any, argsOf } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  records: z.array(any).describe('The ConfigMaps in which `deploy.yaml` records its deployments.'),
  pods: z.array(any).describe('The Pods in the namespaces of those records.'),
}));

export const clusterApps = defineAction({
  name: 'cluster_apps',
  summary: 'Summarize the deployed applications for `kplay status --apps`. Returns the table as `lines`.',
  args,
  run: ({ records, pods }, context) => ({ changed: false, lines: appLines(records, pods, context.now()) }),
});
