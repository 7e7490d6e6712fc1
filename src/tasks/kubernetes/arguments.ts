import type * as z from 'zod';
import type { Condition } from '../../cluster/kubernetes/ready.ts';
import type { PollLimits } from '../../cluster/kubernetes/poll.ts';
import { argsOf, bool, choice, int, optional, path, str } from '../arguments/args.ts';

/** The collection that the modules are named after. */
export const collections = ['kubernetes.core', 'community.kubernetes'];

/** How the API is reached. */
export const accessArgs = {
  kubeconfig: path.default('/etc/kubernetes/admin.conf').describe('Path of the kubeconfig on the host.'),
  context: optional(str).describe('The kubeconfig context. Default: the current context.'),
};

export const environment = { KUBECONFIG: 'kubeconfig', K8S_AUTH_KUBECONFIG: 'kubeconfig', K8S_AUTH_CONTEXT: 'context' };

const conditionArgs = argsOf(() => ({
  type: optional(str),
  status: choice('True', 'False', 'Unknown').default('True'),
  reason: optional(str),
}));
export const waitArgs = {
  wait: bool
    .default(false)
    .describe('Wait until the object is ready (Deployment, DaemonSet, StatefulSet, Pod), meets `wait_condition`, or is deleted.'),
  wait_sleep: int.default(5).describe('Seconds between checks. A named object is also checked whenever it changes.'),
  wait_timeout: int.default(120).describe('The timeout in seconds.'),
  wait_condition: optional(conditionArgs).describe('The status condition to wait for: `type`, `status` (True, False, Unknown), `reason`.'),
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
/** A condition without a type is ignored. */
export const conditionOf = ({ wait_condition: params }: WaitArgs): Condition | undefined =>
  params?.type === undefined ? undefined : { type: params.type, status: params.status, reason: params.reason };

export const ownerArg = str.default('kplay').describe('The name to record on the Node as the owner of the cordon.');
