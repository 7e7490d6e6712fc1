import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  containers,
  crowd,
  installed,
  kplay,
  kplayOf,
  kubectl,
  lab,
  newerPackages,
  probe,
  status,
  told,
  writer,
} from './_cluster.ts';

const MINUTES = 60_000;
/** Where others got theirs: main whenever an issue had ended. */
const RELEASED = ['8698dac', '7b8a82f'] as const;

describe.runIf(process.env['KPLAY_LAB']).each(RELEASED)('a cluster that %s founded', version => {
  beforeAll(async () => {
    await lab('up', '6', '--docker');
    await lab('images', 'kubernetes');
    const folder = installed(version);
    // By its path: a bare name is looked up from here, and would be today's.
    expect(told(await kplayOf(folder, join(folder, 'playbooks/site.yaml')))).toBe('');
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  /** One command, during which no write is lost and nobody waits longer than it takes the address to move, or this machine to find time. */
  const unnoticed = async (...args: readonly string[]): Promise<readonly string[]> => {
    const [seen, written] = [probe(), writer()];
    const run = await kplay(...args);
    const [asked, load] = [await seen(), await written()];
    expect([told(run), load.lost]).toEqual(['', []]);
    console.log(
      `${args.join(' ')}: ${asked.failed.length} requests failed, longest gap ${asked.longestGapMs.toFixed(0)} ms, load ${crowd().toFixed(1)} a core`,
    );
    expect(asked.longestGapMs).toBeLessThan(3_000 * crowd());
    return changedBy(run);
  };

  test('is kept: what changes is named, and then nothing does', { timeout: 20 * MINUTES }, async () => {
    await kubectl('create configmap kept -n default');
    console.log([`site.yaml changes of what ${version} has founded:`, ...(await unnoticed('site.yaml'))].join('\n'));
    const before = await containers();
    expect(await unnoticed('site.yaml')).toEqual([]);
    expect(await containers()).toEqual(before);
    expect((await status()).stdout).toContain('No problems found.');
  });

  test('is patched', { timeout: 40 * MINUTES }, async () => {
    await newerPackages();
    await unnoticed('patch.yaml', '-e', 'reboot=always');
    expect(await unnoticed('site.yaml')).toEqual([]);
  });

  test('gets new certificates, and new authorities', { timeout: 40 * MINUTES }, async () => {
    await unnoticed('renew.yaml', '-e', 'renew=all');
    await unnoticed('renew.yaml', '-e', 'renew=authorities');
    expect(await unnoticed('site.yaml')).toEqual([]);
    expect(await kubectl('get configmap kept -n default -o name')).toBe('configmap/kept');
  });
});
