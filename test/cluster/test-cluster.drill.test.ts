import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changedBy, crowd, kplayWith, kubectl, LAB, lab, NEW, OLD, type Run, told } from './_cluster.ts';

const MINUTES = 60_000;

/** One host with all of a cluster on it, which has no quorum to lose. */
const alone = (text: string): string => text.replaceAll(/^h[2-6].*\n/gm, '');
const kplay = (...args: readonly string[]): Promise<Run> => kplayWith(alone, ...args);

/** Where h1's kubectl sees it, too. */
const CONFIG = join(LAB, 'hosts/h1/root/etc/kubernetes/try1.conf');
const testCluster = (...args: readonly string[]): Promise<Run> =>
  kplay('test-cluster.yaml', '-e', 'cluster=try1', '-e', `kubeconfig_to=${CONFIG}`, ...args);
const inside = (args: string): Promise<string> => kubectl(`--kubeconfig /etc/kubernetes/try1.conf ${args}`);

describe.runIf(process.env['KPLAY_LAB'])('a test cluster in the pods of another', () => {
  beforeAll(async () => {
    await lab('up', '1', '--docker');
    await lab('images', 'kubernetes');
    await lab('images', 'kwok');
    expect(told(await kplay('site.yaml', '--override', 'etcd_quorum@h1', '--override', 'apiserver@h1'))).toBe('');
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test.for([
    [['-e', 'cluster=kube-system'], 'does not belong to a test cluster'],
    [['-e', 'cluster=kube-system', '-e', 'state=absent'], 'does not belong to a test cluster'],
    [['-e', `kubeconfig_to=${LAB}/inventory.ini`], "is not this test cluster's"],
  ] as const)('%j is refused before anything is there', async ([args, why]) => {
    const run = await testCluster(...args);
    expect([run.rc, changedBy(run)]).toEqual([2, []]);
    expect(told(run)).toContain(why);
  });

  test('comes up, and a pod runs on a node that is played', { timeout: 10 * MINUTES }, async () => {
    const up = await testCluster('-e', 'nodes=3');
    expect(told(up)).toBe('');
    console.log(`up: ${up.seconds.toFixed(1)} s at load ${crowd().toFixed(1)} a core`);
    expect(statSync(CONFIG).mode & 0o777).toBe(0o600);
    await inside('create deployment web --image=web --replicas=6');
    await inside('rollout status deployment web --timeout=60s');
    const nodes = await inside(`get pods -o jsonpath='{.items[*].spec.nodeName}'`);
    expect([...new Set(nodes.split(' '))].toSorted()).toEqual(['node-1', 'node-2', 'node-3']);
  });

  test('a second run changes nothing, whether it says how many nodes or not', { timeout: 5 * MINUTES }, async () => {
    for (const args of [['-e', 'nodes=3'], []]) {
      const again = await testCluster(...args);
      expect([told(again), changedBy(again)]).toEqual(['', []]);
      console.log(`again: ${again.seconds.toFixed(1)} s`);
    }
  });

  test('goes to another version with all that is in it, and not back', { timeout: 10 * MINUTES }, async () => {
    const upgrade = await testCluster('-e', `kube_version=${NEW}`);
    expect([told(upgrade), changedBy(upgrade)]).toEqual(['', ["localhost Apply the test cluster's control plane"]]);
    console.log(`${OLD} to ${NEW}: ${upgrade.seconds.toFixed(1)} s`);
    expect(await inside('version')).toContain(`Server Version: v${NEW}`);
    expect(await inside(`get deployment web -o jsonpath='{.status.readyReplicas}'`)).toBe('6');
    const back = await testCluster('-e', `kube_version=${OLD}`);
    expect([back.rc, changedBy(back)]).toEqual([2, []]);
    expect(told(back)).toContain('one minor version at a time');
  });

  test('goes, and leaves nothing', { timeout: 5 * MINUTES }, async () => {
    const down = await testCluster('-e', 'state=absent');
    expect(told(down)).toBe('');
    console.log(`down: ${down.seconds.toFixed(1)} s`);
    expect(await kubectl('get namespaces -l kplay.dev/test-cluster -o name')).toBe('');
    expect(existsSync(CONFIG)).toBe(false);
    expect(changedBy(await testCluster('-e', 'state=absent'))).toEqual([]);
  });
});
