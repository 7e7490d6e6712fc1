import type { Manifest } from '../../../src/cluster/kubernetes/manifest.ts';
import type { Cluster } from '../../cluster/kubernetes/_cluster.ts';

/** Where the API has Clusters and Machines. */
export const OURS = '/apis/kplay.dev/v1alpha1/namespaces/default';
export const MERGE = 'application/merge-patch+json';

export const declare = (api: Cluster, kind: 'Cluster' | 'Machine', name: string, spec: Manifest): Promise<Manifest> =>
  api.api('POST', `${OURS}/${kind.toLowerCase()}s`, { apiVersion: 'kplay.dev/v1alpha1', kind, metadata: { name }, spec });

interface Condition {
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}
/** What a Cluster or Machine says of itself; undefined as long as it says nothing. */
export const conditionOf = async (api: Cluster, what: string): Promise<Condition | undefined> => {
  const { status } = (await api.api('GET', `${OURS}/${what}`)) as { status?: { conditions?: readonly Condition[] } };
  return status?.conditions?.[0];
};

/** The status of a Node that is well. */
export const ready = (version: string): Manifest => ({
  status: {
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z' }],
    nodeInfo: { kubeletVersion: `v${version}` },
  },
});
