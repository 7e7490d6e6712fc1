import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from 'vitest';
import type { ImageSet } from '../../src/lab/index.ts';
import { changedBy, crowd, type Host, kplayWith, LAB, lab, type Run, SCRATCH, told } from '../cluster/_cluster.ts';

export const MINUTES = 60_000;

/** What an inventory says beside the cluster. */
interface Declared {
  readonly groups?: Readonly<Record<string, readonly Host[]>>;
  readonly vars: Readonly<Record<string, unknown>>;
}

export const VARS = {
  platform_secret: 'known to all who read the tests',
  platform_timeout: 600,
  // One master has nobody to leave the address to when it is slow.
  loadbalancer_check_seconds: 20,
  // With one master there is nobody to elect, and on a busy machine a lease is soon lost.
  kube_flags: { 'kube-controller-manager': { 'leader-elect': 'false' }, 'kube-scheduler': { 'leader-elect': 'false' } },
};
/** Few placement groups and modules, and no benchmark at an OSD's start: all hosts share the processors. */
export const FRUGAL_CEPH = {
  osd_pool_default_pg_num: 8,
  osd_pool_default_pg_autoscale_mode: 'off',
  osd_op_queue: 'wpq',
  mgr_disabled_modules: 'prometheus,restful',
};
/** One master has no quorum to lose. */
export const ALONE = ['--override', 'etcd_quorum@h1', '--override', 'apiserver@h1'];

/**
 * The least that a part can be drilled on: the master h1 and the nodes h4 and h5, for the tests of the suite that calls this. Gives `kplay run` with their inventory.
 * A lab that was up before is taken as it is, and stays.
 */
export const smallCluster = (
  sets: readonly ImageSet[],
  { groups = {}, vars }: Declared,
): ((...args: readonly string[]) => Promise<Run>) => {
  const sections = Object.entries(groups).map(([name, hosts]) => `[${name}]\n${hosts.join('\n')}\n`);
  const kplay = (...args: readonly string[]): Promise<Run> =>
    kplayWith(text => text.replaceAll(/^h[236].*\n/gm, '') + sections.join(''), ...args);
  const wasUp = existsSync(LAB);
  beforeAll(async () => {
    mkdirSync(join(SCRATCH, 'group_vars'), { recursive: true });
    writeFileSync(join(SCRATCH, 'group_vars/all.json'), JSON.stringify({ ...VARS, ...vars }));
    await lab('up', '1', '--docker');
    await lab('up', '2', '--docker', '--from', '4');
    for (const set of ['kubernetes', ...sets]) await lab('images', set);
    expect(told(await kplay('site.yaml', ...ALONE))).toBe('');
  }, 90 * MINUTES);
  afterAll(() => (wasUp ? undefined : lab('down')), 5 * MINUTES);
  return kplay;
};

/** Words of a command line that set variables. */
export const withVars = (vars: Declared['vars']): readonly string[] => ['-e', JSON.stringify(vars)];

/** Once with something to do, and once more with nothing. */
export const twice = async (what: string, run: () => Promise<Run>): Promise<void> => {
  const first = await run();
  expect(told(first), what).toBe('');
  expect(changedBy(first), what).not.toEqual([]);
  const second = await run();
  expect([told(second), changedBy(second)], `${what}, again`).toEqual(['', []]);
  console.log(`${what}: ${first.seconds.toFixed(1)} s, again ${second.seconds.toFixed(1)} s, at load ${crowd().toFixed(1)} a core`);
};

export const expectRefusal = (run: Run, why: string | RegExp): void => {
  // A script says why on stderr.
  const stderr = run.outcomes.filter(({ status }) => status === 'failed').map(({ result }) => result['stderr']);
  expect([told(run), ...stderr].join('\n')).toMatch(why);
  expect([run.rc, changedBy(run)]).toEqual([2, []]);
};
