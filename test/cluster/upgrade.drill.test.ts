import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  containers,
  crowd,
  HOSTS,
  keepEtcdInMemory,
  kplay,
  kubectl,
  lab,
  NEW,
  phases,
  probe,
  status,
  told,
  unschedulable,
  writer,
} from './_cluster.ts';

const MINUTES = 60_000;

describe.runIf(process.env['KPLAY_LAB'])('a whole cluster', () => {
  beforeAll(async () => {
    await lab('up', '6', '--docker');
    await lab('images', 'kubernetes');
    await keepEtcdInMemory();
    expect(told(await kplay('site.yaml'))).toBe('');
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('masters and nodes go to the next minor version, and nobody notices', { timeout: 30 * MINUTES, retry: 0 }, async () => {
    await kubectl('cordon h6');
    const [seen, written] = [probe(), writer()];
    // Six hosts share the processors of one machine: three images unpacked at once would leave etcd none.
    const run = await kplay('upgrade.yaml', '-e', `kube_version=${NEW}`, '-f', '50', '-e', 'component_pulls_at_once=1');
    const [asked, load] = [await seen(), await written()];
    const cordoned = await unschedulable();
    await kubectl('uncordon h6');
    console.log(`upgrade.yaml: ${run.seconds.toFixed(1)} s at load ${crowd().toFixed(1)} a core: ${phases(run)}`);
    console.log(`meanwhile ${asked.failed.length} of ${asked.asked} requests failed, longest gap ${asked.longestGapMs.toFixed(0)} ms;`);
    console.log(
      `${load.acknowledged} writes, ${load.lost.length} lost, longest gap ${load.longestGapMs.toFixed(0)} ms, ${load.mostDown} members down`,
    );
    expect(told(run)).toBe('');
    expect(load).toMatchObject({ lost: [], mostDown: 0 });
    expect(asked.failed).toEqual([]);
    const versions = await kubectl(`get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'`);
    expect(versions.split(' ')).toEqual(HOSTS.map(() => `v${NEW}`));
    expect(cordoned, 'whom an operator had cordoned').toBe('h6');
  });

  test('the same upgrade again changes nothing', { timeout: 10 * MINUTES }, async () => {
    const before = await containers();
    const run = await kplay('upgrade.yaml', '-e', `kube_version=${NEW}`);
    expect(told(run)).toBe('');
    expect(changedBy(run)).toEqual([]);
    expect(await containers()).toEqual(before);
    expect((await status('-e', `kube_version=${NEW}`)).stdout).toContain('No problems found.');
  });
});
