import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Fields, Plain } from '../../../src/model/module.ts';
import { k8sSet } from '../../../src/tasks/kubernetes/k8s_set.ts';
import { answering, BUILD_MS, type Cluster, startCluster } from './_cluster.ts';
import { type Done, runTask, type TaskOptions } from './_task.ts';

const MERGE = 'application/merge-patch+json';
const MAPS = '/api/v1/namespaces/default/configmaps';
const config = (name: string): Plain => ({ kind: 'ConfigMap', metadata: { name }, data: { a: '1' } });
const scaler = (version: string): Plain => ({
  apiVersion: `autoscaling/${version}`,
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'scaler' },
  spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
});
const kindAndObject = (field: string): readonly Plain[] => {
  const schema = { openAPIV3Schema: { type: 'object', properties: { [field]: { type: 'string' } } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  const spec = { group: 'kplay.test', scope: 'Namespaced', names: { kind: 'Thing', plural: 'things' }, versions };
  return [
    { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: { name: 'things.kplay.test' }, spec },
    { apiVersion: 'kplay.test/v1', kind: 'Thing', metadata: { name: 'one' }, [field]: 'yes' },
  ];
};

describe('sets of objects of a real API server', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster();
    for (const name of ['default', 'kube-system']) await answering(() => cluster.api('GET', `/api/v1/namespaces/${name}`));
  }, BUILD_MS);
  afterAll(() => cluster?.stop());

  const keep = (name: string, definition: readonly Plain[], args: object = {}, options: TaskOptions = {}): Promise<Done> =>
    runTask(k8sSet, { kubeconfig: cluster.kubeconfig, name, namespace: 'default', definition, ...args }, options);
  const remove = (name: string, args: object = {}): Promise<Done> => keep(name, [], { state: 'absent', ...args });
  const namesIn = async (set: string): Promise<readonly unknown[]> => {
    const { items } = await cluster.api('GET', `${MAPS}?labelSelector=kplay.dev/set=${set}`);
    return (items as Fields[]).map(({ metadata }) => (metadata as Fields)['name']);
  };

  test('what is no longer wanted goes, and in the end nothing is left', async () => {
    await keep('a', [config('a1'), config('a2')]);
    expect((await keep('a', [config('a1'), config('a2')])).changes).toEqual([]);
    const next = [config('a2'), config('a3')];
    expect((await keep('a', next, {}, { check: true })).result).toMatchObject({
      applied: ['ConfigMap default/a3'],
      deleted: ['ConfigMap default/a1'],
    });
    expect(await namesIn('a')).toEqual(['a1', 'a2']);
    await keep('a', next);
    expect(await namesIn('a')).toEqual(['a2', 'a3']);
    await remove('a');
    expect(await namesIn('a')).toEqual([]);
    await expect(cluster.api('GET', '/api/v1/namespaces/kube-system/configmaps/kplay-set-a')).rejects.toThrow('404');
    expect((await remove('a')).changes).toEqual([]);
  });

  test("a human's fields stay, the set's are put right, and an object that was taken out is left", async () => {
    await keep('b', [config('b1'), config('b2')]);
    await cluster.api('PATCH', `${MAPS}/b1`, { data: { a: 'other', mine: 'yes' } }, MERGE);
    await cluster.api('PATCH', `${MAPS}/b2`, { metadata: { labels: null } }, MERGE);
    expect((await keep('b', [config('b1')])).result).toMatchObject({ deleted: [] });
    expect((await cluster.api('GET', `${MAPS}/b1`))['data']).toEqual({ a: '1', mine: 'yes' });
    await cluster.api('GET', `${MAPS}/b2`);
  });

  test('an object of another set, and a set of nothing, are refused', async () => {
    await keep('c', [config('c1')]);
    await expect(keep('d', [config('d1'), config('c1')])).rejects.toThrow('belongs to the set c');
    await expect(keep('c', [])).rejects.toThrow('would have no objects');
    expect([await namesIn('c'), await namesIn('d')]).toEqual([['c1'], []]);
  });

  test('an object under another version of its API is the same one', async () => {
    await keep('e', [scaler('v1')]);
    expect((await keep('e', [scaler('v2')])).result).toMatchObject({ deleted: [] });
    expect((await keep('e', [scaler('v2')])).changes).toEqual([]);
  });

  test('an object may have a field that the same run adds to its kind', async () => {
    await keep('h', kindAndObject('old'));
    expect((await keep('h', kindAndObject('new'), {}, { check: true })).result).toMatchObject({
      applied: ['CustomResourceDefinition things.kplay.test', 'Thing default/one'],
    });
  });

  test('a namespace goes only with the whole set', async () => {
    await keep('f', [{ kind: 'Namespace', metadata: { name: 'f' } }, config('f1')]);
    expect((await keep('f', [config('f1')])).result).toMatchObject({ deleted: [], kept: ['Namespace f'] });
    expect((await remove('f', { wait: false })).result).toMatchObject({ deleted: ['Namespace f', 'ConfigMap default/f1'] });
  });

  test('a run that ends halfway says why, deletes nothing, and has on record what it made', async () => {
    const template = { metadata: { labels: { app: 'g' } }, spec: { containers: [{ name: 'c', image: 'i' }] } };
    const never = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'g' },
      spec: { selector: { matchLabels: { app: 'g' } }, template },
    };
    const pods = '/api/v1/namespaces/default/pods';
    const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'Insufficient memory' }];
    await cluster.api('POST', pods, { ...template, metadata: { ...template.metadata, name: 'g-1' } });
    await cluster.api('PATCH', `${pods}/g-1/status`, { status: { conditions } }, MERGE);
    await keep('g', [config('g1')]);
    await expect(keep('g', [config('g2'), never], { wait_timeout: 1 })).rejects.toThrow('pod g-1: Unschedulable: Insufficient memory');
    expect(await namesIn('g')).toEqual(['g1', 'g2']);
    await remove('g', { wait: false });
    expect(await namesIn('g')).toEqual([]);
  });
});
