import { once } from 'node:events';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { Kubernetes, NODES } from '../../../src/cluster/kubernetes/client.ts';
import { Watched } from '../../../src/cluster/kubernetes/watched.ts';
import { addNode, answering, BUILD_MS, type Cluster, startCluster } from './_cluster.ts';
import { lineHere } from './_task.ts';

let cluster: Cluster;
beforeAll(async () => (cluster = await startCluster()), BUILD_MS);
afterAll(() => cluster.stop());

const watchedNodes = async (): Promise<Watched<object>> => {
  const over = new AbortController();
  const api = await Kubernetes.connect(lineHere({ signal: over.signal }), { kubeconfig: cluster.kubeconfig });
  const nodes = new Watched<object>({ resource: NODES }, ({ spec }) => ({ spec }), vi.fn());
  const ended = Promise.allSettled([nodes.run(api)]);
  onTestFinished(async () => {
    over.abort();
    await ended;
    api[Symbol.dispose]();
    vi.restoreAllMocks();
  });
  await answering(async () => expect(nodes.objects).toBeDefined());
  return nodes;
};

test('to catch up with objects that came and went takes no new list', async () => {
  await addNode(cluster, 'old');
  const nodes = await watchedNodes();
  await Promise.all([addNode(cluster, 'new'), cluster.api('DELETE', '/api/v1/nodes/old')]);
  await nodes.catchUp(['old', 'new']);
  expect([...(nodes.objects?.keys() ?? [])]).toEqual(['new']);
});

test('where the watch has fallen silent, it does', async () => {
  vi.spyOn(Kubernetes.prototype, 'changes').mockImplementationOnce(async function* (this: Kubernetes) {
    await once(this.tunnel.signal, 'abort');
    yield Promise.reject(this.tunnel.signal.reason);
  });
  const nodes = await watchedNodes();
  await addNode(cluster, 'unheard');
  await nodes.catchUp(['unheard']);
  await answering(async () => expect(nodes.objects?.has('unheard')).toBe(true));
});
