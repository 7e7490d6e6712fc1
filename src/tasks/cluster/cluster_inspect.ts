import { clockOffset, hostClock, inspection } from '../../cluster/preflight/inspection.ts';
import { parseReport } from '../../cluster/preflight/report.ts';
import { argsOf, path } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({ etcd_data_dir: path.describe("The path of etcd's data directory on a member.") }));

const yesNo = (value: boolean): string => (value ? 'yes' : 'no');

export const clusterInspect = defineAction({
  name: 'cluster_inspect',
  summary:
    'Inspect a host for `cluster_preflight`. Returns `output`, `clock_offset`, and `seen` with `member`, `etcd_data` and `defaults`.',
  args,
  usesHost: true,
  async run({ etcd_data_dir }, context) {
    const output = await context.observe<string>({ kind: inspection, subject: etcd_data_dir });
    const { isMember, hasEtcdData, defaults } = parseReport(output);
    // A request of its own, so that neither the login nor the inspection widens the interval.
    const requested = context.now();
    const seconds = Number(await context.observe<string>({ kind: hostClock, subject: '' }));
    return {
      changed: false,
      output,
      clock_offset: clockOffset(seconds, requested, context.now()),
      seen: { member: yesNo(isMember), etcd_data: yesNo(hasEtcdData), defaults },
    };
  },
});
