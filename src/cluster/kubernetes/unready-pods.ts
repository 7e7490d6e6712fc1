import * as z from 'zod';
import { ApiError } from './api-error.ts';
import { type Kubernetes, PODS } from './client.ts';
import type { Manifest } from './manifest.ts';

const why = z.object({ reason: z.string().default(''), message: z.string().default('') });
const conditions = z.array(why.extend({ type: z.string(), status: z.string() })).default([]);
const workload = z.object({
  metadata: z.object({ namespace: z.string() }),
  spec: z.object({ selector: z.object({ matchLabels: z.record(z.string(), z.string()) }) }),
  status: z.object({ conditions }).prefault({}),
});
const containers = z.array(z.object({ state: z.object({ waiting: why.optional() }).prefault({}) })).default([]);
const pod = z.object({
  metadata: z.object({ name: z.string() }),
  status: z.object({ conditions, initContainerStatuses: containers, containerStatuses: containers }).prefault({}),
});

const MOST_TOLD = 3;

/** Why a workload such as a Deployment is not ready: a line for each of its first unready pods. Empty for other objects. */
export const unreadyPodsOf = async (api: Kubernetes, object: Manifest): Promise<readonly string[]> => {
  const { data } = workload.safeParse(object);
  if (data === undefined) return [];
  const refused = data.status.conditions.filter(({ type }) => type === 'ReplicaFailure').map(({ message }) => message);
  const labelSelectors = Object.entries(data.spec.selector.matchLabels).map(pair => pair.join('='));
  try {
    const pods = await api.list(PODS, { namespace: data.metadata.namespace, labelSelectors });
    return [...refused, ...pods.flatMap(troubleOf)].slice(0, MOST_TOLD);
  } catch (error) {
    if (error instanceof ApiError) return [...refused, error.message];
    throw error;
  }
};

const troubleOf = (object: Manifest): readonly string[] => {
  const { metadata, status } = pod.parse(object);
  const waiting = [...status.initContainerStatuses, ...status.containerStatuses].flatMap(({ state }) => state.waiting ?? []);
  const [first] = [...waiting, ...status.conditions.filter(condition => condition.status === 'False')];
  return first === undefined ? [] : [[`pod ${metadata.name}`, first.reason, first.message].filter(Boolean).join(': ')];
};
