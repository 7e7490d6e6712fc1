import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  addressHolder,
  changedBy,
  crowd,
  everywhere,
  HOSTS,
  killedOnTheWay,
  kplay,
  kplayWith,
  kubectl,
  lab,
  LAB,
  lose,
  MASTERS,
  NETWORK,
  newerPackages,
  on,
  probe,
  type Run,
  SCRATCH,
  status,
  told,
  writer,
} from './_cluster.ts';

const MINUTES = 60_000;

const ready = async (): Promise<readonly string[]> =>
  (await kubectl('get nodes --no-headers', 'h3')).split('\n').map(line => line.split(/\s+/)[1] ?? '');
const isWhole = async (): Promise<void> => {
  expect(await ready()).toEqual(HOSTS.map(() => 'Ready'));
  expect(MASTERS).toContain(await addressHolder());
  // Who was started anew on purpose has settled after two minutes.
  await vi.waitFor(async () => expect((await status()).stdout).toContain('No problems found.'), {
    timeout: 180_000,
    interval: 10_000,
  });
  const again = await kplay('site.yaml');
  expect([told(again), changedBy(again)]).toEqual(['', []]);
};

/** Prints the duration and the client impact of one recovery, as a table row. */
const tell = (what: string, run: Run, cost: string): void => {
  console.log(`| ${what} | ${run.seconds.toFixed(0)} s | ${cost} | load ${crowd().toFixed(1)} a core`);
};
/** One command, while a client writes and another one asks; what it cost them. */
const watched = async (what: string, ...args: readonly string[]): Promise<Run> => {
  const [seen, written] = [probe(), writer()];
  const run = await kplay(...args);
  const [asked, load] = [await seen(), await written()];
  tell(
    what,
    run,
    `${load.lost.length} of ${load.acknowledged} | ${(load.longestGapMs / 1000).toFixed(1)} s | ${(asked.longestGapMs / 1000).toFixed(1)} s`,
  );
  expect(told(run)).toBe('');
  expect(load.lost).toEqual([]);
  return run;
};
/** Killed after each of its changes, and run again each time. */
const isGoneOnWith = async (...args: readonly string[]): Promise<void> => {
  const [killed, last] = await killedOnTheWay(...args);
  expect(told(last)).toBe('');
  expect(killed).toBeGreaterThan(0);
  console.log(`${args.join(' ')} was killed ${killed} times`);
  await isWhole();
};

/** Hosts are lost for good, and one command each brings the cluster back. */
describe.runIf(process.env['KPLAY_LAB'])('what is lost', () => {
  beforeAll(async () => {
    await lab('up', '6', '--docker');
    await lab('images', 'kubernetes');
    expect(told(await kplay('site.yaml'))).toBe('');
  }, 90 * MINUTES);
  afterAll(async () => {
    await lab('down');
  }, 5 * MINUTES);

  describe('the first master, the first member of etcd and the address in one', () => {
    test('are replaced', { timeout: 20 * MINUTES }, async () => {
      await lose('h1');
      await watched('first master and member', 'replace.yaml', '-e', 'lost=h1');
      const again = await kplay('replace.yaml', '-e', 'lost=h1');
      expect([told(again), changedBy(again)]).toEqual(['', []]);
      await isWhole();
    });
    test('are replaced by another host, and that one by them', { timeout: 30 * MINUTES }, async () => {
      const moved = (text: string): string =>
        text.replace(`h1 ansible_host=${NETWORK}.11\n`, `h7 ansible_host=${NETWORK}.17\n`).replace(/^h1\n/m, 'h7\n');
      await lab('up', '1', '--docker', '--from', '7');
      expect(told(await kplayWith(moved, 'replace.yaml', '-e', 'lost=h1', '-e', 'by=h7'))).toContain('h1 is still running');
      await lab('down', 'h1');
      expect(told(await kplayWith(moved, 'replace.yaml', '-e', 'lost=h1', '-e', 'by=h7'))).toBe('');
      // Names of members that are only read at the founding follow with the next site.yaml (docs/guides/add-and-remove-nodes.md).
      expect(told(await kplayWith(moved, 'site.yaml'))).toBe('');
      expect(changedBy(await kplayWith(moved, 'site.yaml'))).toEqual([]);
      await lab('up', '1', '--docker');
      await lab('down', 'h7');
      expect(told(await kplay('replace.yaml', '-e', 'lost=h7', '-e', 'by=h1'))).toBe('');
      expect(told(await kplay('site.yaml'))).toBe('');
      await isWhole();
    });
    test('by a run that is killed', { timeout: 90 * MINUTES }, async () => {
      await lose('h1');
      await isGoneOnWith('replace.yaml', '-e', 'lost=h1');
    });
  });

  describe('two masters of three, and the quorum with them', () => {
    test('are restored', { timeout: 20 * MINUTES }, async () => {
      await kubectl('create configmap kept -n default', 'h3');
      await lose('h1', 'h2');
      const asked = await kplay('etcd-restore.yaml');
      expect(told(asked)).toMatch(/Specify what to restore.* h3: the current data of this member, at revision \d+/);
      expect(changedBy(asked)).toEqual([]);
      const run = await kplay('etcd-restore.yaml', '-e', 'snapshot=h3');
      expect(told(run)).toBe('');
      tell('two masters of three', run, '0, from the data of the third | all the while | all the while');
      expect(await kubectl('get configmap kept -n default -o name', 'h1')).toBe('configmap/kept');
      await isWhole();
    });
    test('by a run that is killed', { timeout: 90 * MINUTES }, async () => {
      await lose('h1', 'h2');
      await isGoneOnWith('etcd-restore.yaml', '-e', 'snapshot=h3');
    });
  });

  test('data is turned back, and a damaged snapshot changes nothing', { timeout: 20 * MINUTES }, async () => {
    await kubectl('create configmap before -n default', 'h3');
    expect(told(await kplay('etcd-backup.yaml'))).toBe('');
    const name = await on('h1', 'ls -t /var/etcd/backup | head -n 1');
    await kubectl('create configmap later -n default', 'h3');
    await on('h1', `cd /var/etcd/backup; head -c 100000 ${name} >damaged.db; head -c 100000 /dev/zero >>damaged.db`);
    const before = await everywhere(MASTERS, 'pidof etcd kube-apiserver');
    expect(told(await kplay('etcd-restore.yaml', '-e', 'snapshot=damaged.db'))).toContain('damaged.db cannot be restored');
    expect(await everywhere(MASTERS, 'pidof etcd kube-apiserver')).toEqual(before);
    const run = await kplay('etcd-restore.yaml', '-e', `snapshot=${name}`);
    expect(told(run)).toBe('');
    tell('data, to be turned back', run, 'what came after the snapshot | all the while | all the while');
    expect(await kubectl('get configmaps -n default -o name', 'h3')).toMatch(/before(?![^]*later)/);
    await isWhole();
  });

  describe('all masters and the controller', () => {
    const sealed = ['-e', 'backup_passphrase=four words of a drill', '-e', `backup_to=${SCRATCH}`];
    const backup = (): string =>
      join(
        SCRATCH,
        readdirSync(SCRATCH)
          .filter(name => name.endsWith('.age'))
          .toSorted()
          .at(-1)!,
      );
    const loseAll = async (): Promise<void> => {
      expect(told(await kplay('backup.yaml', ...sealed))).toBe('');
      renameSync(join(LAB, 'pki'), join(LAB, `pki.${Date.now()}`));
      await lose(...MASTERS);
    };
    test('are recovered', { timeout: 30 * MINUTES }, async () => {
      await loseAll();
      const run = await kplay('recover.yaml', '-e', `backup=${backup()}`, ...sealed);
      expect(told(run)).toBe('');
      tell('all masters and the controller', run, 'what came after the backup | all the while | all the while');
      await isWhole();
    });
    test('by a run that is killed', { timeout: 90 * MINUTES }, async () => {
      await loseAll();
      await isGoneOnWith('recover.yaml', '-e', `backup=${backup()}`, ...sealed);
    });
  });

  describe('trust in the authorities', () => {
    test('goes over to new ones', { timeout: 30 * MINUTES }, async () => {
      await watched('authorities, to be renewed', 'renew.yaml', '-e', 'renew=authorities');
      await isWhole();
    });
    test('by a run that is killed', { timeout: 90 * MINUTES }, async () => {
      await isGoneOnWith('renew.yaml', '-e', 'renew=authorities');
    });
  });

  describe('time, for patches and a boot of each host', () => {
    beforeAll(newerPackages, 10 * MINUTES);
    test('passes unnoticed', { timeout: 40 * MINUTES }, async () => {
      await watched('nothing: patches, and a boot of each host', 'patch.yaml', '-e', 'reboot=always');
      expect(new Set(await everywhere(HOSTS, "dpkg-query --show --showformat '${Version}' containerd | sed 's/.*+//'"))).toEqual(
        new Set(['newer']),
      );
      await isWhole();
    });
    test('by a run that is killed', { timeout: 90 * MINUTES }, async () => {
      await isGoneOnWith('patch.yaml', '-e', 'reboot=always', '--limit', 'h1');
    });
  });
});
