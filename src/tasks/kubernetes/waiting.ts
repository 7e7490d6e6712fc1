import type { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { type PollLimits, pollUntil } from '../../cluster/kubernetes/poll.ts';
import { type Condition, isReady } from '../../cluster/kubernetes/ready.ts';
import { unreadyPodsOf } from '../../cluster/kubernetes/unready-pods.ts';
import { Wakeups } from '../../cluster/kubernetes/wakeups.ts';
import { KplayError } from '../../model/errors.ts';
import type { Definition } from './definitions.ts';
import { resolveRef } from './objects.ts';

const timedOut = ({ kind, name }: Definition): string => `"${kind}" "${name}": Timed out waiting on resource`;

/** Resolves to the object once it is ready. E_TIMEOUT includes why its pods are not. */
export const untilReady = async (
  api: Kubernetes,
  definition: Definition,
  patience: PollLimits,
  condition?: Condition,
): Promise<Manifest> => {
  const ref = await resolveRef(api, definition);
  api.tunnel.waiting(`waiting for ${definition.kind} ${definition.name}`);
  let last: Manifest | undefined;
  using wakeups = Wakeups.of(api, ref);
  const ready = await pollUntil(api, { ...patience, pause: wakeups.pauseFor(ref.name) }, async limited => {
    last = await limited.get(ref);
    return last !== undefined && isReady(last, condition) ? last : undefined;
  });
  if (ready !== undefined) return ready;
  const troubles = last === undefined ? [] : await unreadyPodsOf(api, last);
  throw new KplayError('E_TIMEOUT', [timedOut(definition), ...troubles].join('; '));
};

/** E_TIMEOUT if the object is not deleted in time. */
export const untilGone = async (api: Kubernetes, definition: Definition, patience: PollLimits): Promise<undefined> => {
  if ((await api.resource(definition.apiVersion, definition.kind)) === undefined) return;
  const ref = await resolveRef(api, definition);
  api.tunnel.waiting(`waiting for ${definition.kind} ${definition.name}`);
  using wakeups = Wakeups.of(api, ref);
  const isGone = await pollUntil(api, { ...patience, pause: wakeups.pauseFor(ref.name) }, async limited =>
    (await limited.get(ref)) === undefined ? true : undefined,
  );
  if (!isGone) throw new KplayError('E_TIMEOUT', timedOut(definition));
};
