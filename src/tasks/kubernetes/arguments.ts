import type * as z from 'zod';
import type { Condition } from '../../cluster/kubernetes/ready.ts';
import type { PollLimits } from '../../cluster/kubernetes/poll.ts';
import { argsOf, bool, choice, int, optional, path, str } from '../arguments/args.ts';

/** The collection that the modules are named after. */
export const collections = ['kubernetes.core', 'community.kubernetes'];

/** How the API is reached. */
export const accessArgs = {
  kubeconfig: path.default('/etc/kubernetes/admin.conf').describe('File on the host that names the server, its CA and the login.'),
  context: optional(str).describe('Context of the kubeconfig, if not its current one.'),
};

const conditionArgs = argsOf(() => ({
  type: optional(str),
  status: choice('True', 'False', 'Unknown').default('True'),
  reason: optional(str),
}));
export const waitArgs = {
  wait: bool
    .default(false)
    .describe('Wait until it is ready (Deployment, DaemonSet, StatefulSet, Pod), has the condition, or with state absent is gone.'),
  wait_sleep: int.default(5).describe('Seconds between looks.'),
  wait_timeout: int.default(120).describe('Seconds to wait at most.'),
  wait_condition: optional(conditionArgs).describe(
    'Condition of the status to wait for: `type`, `status` (True, False, Unknown), `reason`.',
  ),
};
interface WaitArgs {
  readonly wait: boolean;
  readonly wait_sleep: number;
  readonly wait_timeout: number;
  readonly wait_condition?: z.output<typeof conditionArgs> | undefined;
}

export const patienceOf = ({ wait_sleep, wait_timeout }: WaitArgs): PollLimits => ({
  timeoutMs: wait_timeout * 1000,
  pauseMs: wait_sleep * 1000,
});
/** A condition without a type is none. */
export const conditionOf = ({ wait_condition: params }: WaitArgs): Condition | undefined =>
  params?.type === undefined ? undefined : { type: params.type, status: params.status, reason: params.reason };

export const ownerArg = str.default('kplay').describe('Written on the node as the one who cordons it.');
