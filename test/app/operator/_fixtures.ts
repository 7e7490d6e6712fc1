import type { Manifest } from '../../../src/cluster/kubernetes/manifest.ts';
import { asCluster, asMachine, type Cluster, type Machine } from '../../../src/app/operator/resources.ts';
import type { Node } from '../../../src/cluster/kubernetes/node.ts';

const metadata = (name: string, more: Manifest = {}): Manifest => ({
  name,
  namespace: 'default',
  uid: `uid-${name}`,
  resourceVersion: '1',
  creationTimestamp: '2026-01-01T00:00:00Z',
  ...more,
});
export const cluster = ({ spec = {}, status = {}, ...more }: { spec?: Manifest; status?: Manifest } & Manifest = {}): Cluster =>
  asCluster({ metadata: metadata('prod', more), spec: { version: '1.34.4', ...spec }, status: { founded: true, ...status } });
export const machine = (
  name: string,
  groups: readonly string[] = ['nodes'],
  more: Manifest = {},
  spec: Manifest = {},
  status: Manifest = {},
): Machine =>
  asMachine({
    metadata: metadata(name, { finalizers: ['kplay.dev/machine'], ...more }),
    spec: { cluster: 'prod', groups, ...spec },
    status,
  });
export const LEAVING: Manifest = { deletionTimestamp: '2026-01-02T00:00:00Z' };

export const NOW = Date.parse('2026-01-03T00:00:00Z');
export const nodes = (all: Readonly<Record<string, Partial<Node>>>): ReadonlyMap<string, Node> =>
  new Map(Object.entries(all).map(([name, node]) => [name, { isReady: true, since: 0, version: '1.34.4', isCordoned: false, ...node }]));
