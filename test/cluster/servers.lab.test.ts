import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changedBy, everywhere, LAB, lab, MASTERS, NEW, on, told, typed, writer } from './_cluster.ts';
import {
  addressOf,
  expectConverged,
  expectReady,
  expectWorkingCluster,
  init,
  INVENTORY,
  kubectl,
  MINUTES,
  mirror,
  run,
  succeeds,
  VIP,
} from './_servers.ts';

const HOSTS = [...MASTERS, 'h4'] as const;
const ETCD_DISK = 'mkdir -p /var/etcd/data && mount -t tmpfs etcd /var/etcd/data && mkdir /var/etcd/data/lost+found';

/** Each test takes the cluster as the one before left it. The version is one that the lab need not compile. */
describe.runIf(process.env['KPLAY_LAB'])('fresh Debian 13 servers, with etcd on a disk of its own', { retry: 0 }, () => {
  beforeAll(async () => {
    await lab('up', '4', '--kind', 'debian13');
    await everywhere(MASTERS, ETCD_DISK);
    const sources = await mirror(NEW);
    await init([...HOSTS.map(host => `root@${addressOf(host)}`), '--vip', VIP, '--kube-version', NEW], [...sources, 'etcd_version=3.6.16']);
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test("become a cluster of upstream's images, in which pods resolve external names", { timeout: 20 * MINUTES }, async () => {
    await succeeds('site.yaml');
    await expectWorkingCluster(HOSTS);
  });

  test('have safe defaults', async () => {
    const roles = await kubectl(`get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[*].spec.taints[*].key}'`);
    expect(roles.split(' ')).toEqual(MASTERS.map(() => 'node-role.kubernetes.io/control-plane'));
    expect(await kubectl(`get node h4 -o jsonpath='{.spec.taints}'`)).toBe('');
    const listening = await on('h1', `ss -Hltn '( sport = 2379 or sport = 2380 )' | awk '{ print $4 }' | sort`);
    expect(listening.split('\n')).toEqual([addressOf('h1'), '127.0.0.1'].flatMap(address => [`${address}:2379`, `${address}:2380`]));
    expect(await on('h1', 'command -v docker; grep -c unicast_peer /etc/kubernetes/loadbalancer/keepalived.conf')).toBe('1');
    expect(await on('h4', 'cat /proc/$(pidof -s kube-proxy)/cgroup')).toContain('kubepods.slice');
  });

  test('give a kubeconfig that reaches the API through the VIP', async () => {
    const { stdout } = await typed('kubeconfig', '-i', INVENTORY);
    expect(stdout).toContain(`server: https://${VIP}:8443`);
    writeFileSync(join(LAB, 'hosts/h2/root/root/prod.conf'), stdout);
    expect(await on('h2', 'kubectl --kubeconfig prod.conf get node h4 -o name')).toBe('node/h4');
  });

  test('are restored from a snapshot, which is kept beside the inventory', { timeout: 20 * MINUTES }, async () => {
    await kubectl('create configmap before');
    await succeeds('backup.yaml', '-e', 'backup_passphrase=correct-horse-battery-staple');
    await kubectl('create configmap after');
    const backups = readdirSync(join(LAB, 'inventories/backups'));
    expect(backups.map(name => name.split('.').at(-1)).toSorted()).toEqual(['age', 'db']);

    const missing = await run('etcd-restore.yaml', '-e', 'snapshot=etcd-none.db');
    expect([missing.rc, changedBy(missing)]).toEqual([2, []]);
    await succeeds('etcd-restore.yaml', '-e', `snapshot=${backups.find(name => name.endsWith('.db'))}`);
    expect(await kubectl('get configmap before after --ignore-not-found -o name')).toBe('configmap/before');
    expect(await on('h1', 'mountpoint /var/etcd/data && ls -d /var/etcd/data/replaced.*/member | wc -l')).toMatch(/is a mountpoint\n1$/);
    await expectReady(HOSTS);
  });

  test('get a lost control plane node back, with the locked artifacts and no lost write', { timeout: 20 * MINUTES }, async () => {
    const locked = (): readonly string[] =>
      readdirSync(join(LAB, 'inventories'))
        .filter(name => name.includes('lock'))
        .map(name => readFileSync(join(LAB, 'inventories', name), 'utf8'));
    const before = locked();
    await lab('down', 'h1');
    await lab('up', '1', '--kind', 'debian13');

    const behind = await run('replace.yaml', '-e', 'lost=h1', '-e', 'kube_version=1.33.4');
    expect(told(behind)).toContain(`the inventory is behind the cluster. Set kube_version=${NEW}`);
    expect(changedBy(behind)).toEqual([]);

    const written = writer();
    await succeeds('replace.yaml', '-e', 'lost=h1');
    expect((await written()).lost).toEqual([]);
    await expectReady(HOSTS);
    await expectConverged();
    expect(before).toHaveLength(1);
    expect(locked()).toEqual(before);
  });
});
