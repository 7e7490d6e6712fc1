import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  containers,
  crowd,
  everywhere,
  HOSTS,
  installed,
  keepEtcdInMemory,
  kplay,
  kplayOf,
  kplayWith,
  kubectl as oldKubectl,
  lab,
  NETWORK,
  OLD,
  on,
  probe,
  type Run,
  status,
  told,
  writer,
} from './_cluster.ts';
import { CONTAINER_SETTINGS, expectPodsResolve, expectReady, expectUpstreamImages, kubectl, MINUTES, mirror } from './_servers.ts';

/** A run during which a client writes to etcd and another one probes the VIP. */
const underLoad = async (name: string, start: () => Promise<Run>): Promise<Run> => {
  const [seen, written] = [probe(), writer()];
  const run = await start();
  const [asked, load] = [await seen(), await written()];
  console.log(
    `${name}: ${run.seconds.toFixed(0)} s, ${load.lost.length} of ${load.acknowledged} writes lost, ${asked.failed.length} of ${asked.asked} ` +
      `requests failed, longest gap ${asked.longestGapMs.toFixed(0)} ms at load ${crowd().toFixed(1)} a core`,
  );
  if (asked.failed.length > 0) console.log(asked.failed.filter((_, index) => index % 5 === 0).join('\n'));
  expect([told(run), load.lost], told(run)).toEqual(['', []]);
  expect(asked.longestGapMs).toBeLessThan(5_000 * crowd());
  return run;
};

describe.runIf(process.env['KPLAY_LAB'])('a cluster that 87b601c5 has set up', () => {
  let sources: readonly string[] = [];
  const migrated = (text: string): string =>
    [text, 'kube_defaults=2', `coredns_forward=["${NETWORK}.1"]`, ...sources, ...CONTAINER_SETTINGS, ''].join('\n');

  beforeAll(async () => {
    await lab('up', '6', '--docker');
    await lab('images', 'kubernetes');
    await keepEtcdInMemory();
    const directory = installed('87b601c5');
    expect(told(await kplayOf(directory, join(directory, 'playbooks/site.yaml')))).toBe('');
    await oldKubectl('create configmap kept');
    sources = await mirror(OLD);
    await everywhere(HOSTS, `echo 'deb [trusted=yes] ${(await lab('packages')).trim()} ./' >/etc/apt/sources.list`);
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('is kept with its inventory unchanged, and gets log rotation', { timeout: 20 * MINUTES }, async () => {
    await underLoad('site.yaml', () => kplay('site.yaml'));
    const before = await containers();
    expect(changedBy(await kplay('site.yaml'))).toEqual([]);
    expect(await containers()).toEqual(before);
    expect(await on('h1', `docker inspect -f '{{index .HostConfig.LogConfig.Config "max-size"}}' $(docker ps -q) | sort -u`)).toBe('50m');
    expect((await status()).stdout).toContain('kplay run migrate.yaml');
  });

  test('is not moved to the new defaults by site.yaml', { timeout: 5 * MINUTES }, async () => {
    const run = await kplayWith(migrated, 'site.yaml');
    expect(told(run)).toContain('migrate.yaml');
    expect(changedBy(run)).toEqual([]);
  });

  test("is moved to upstream's images by migrate.yaml", { timeout: 60 * MINUTES }, async () => {
    await underLoad('migrate.yaml', () => kplayWith(migrated, 'migrate.yaml'));
    await expectReady(HOSTS);
    await expectPodsResolve();
    await expectUpstreamImages(HOSTS);
    expect(await kubectl('get configmap kept -o name')).toBe('configmap/kept');
    const again = await kplayWith(migrated, 'migrate.yaml');
    expect([told(again), changedBy(again)]).toEqual(['', []]);
  });
});
