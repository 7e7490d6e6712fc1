import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { audited, CLEAN_AUDIT } from './_audit.ts';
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

  test('are hardened', async () => {
    expect(await audited()).toEqual(CLEAN_AUDIT);
    const statuses = await on(
      'h4',
      `for path in readyz version api; do curl -sk -o /dev/null -w '%{http_code} ' https://${VIP}:8443/$path; done`,
    );
    expect(statuses).toBe('200 401 401');
    await expect(kubectl('run rootkit --image=any --privileged')).rejects.toThrow('violates PodSecurity "baseline');
    expect(await kubectl('exec -n kplay-smoke deployment/web -- grep Seccomp: /proc/1/status')).toMatch(/\s2$/);

    await kubectl('create secret generic password --from-literal=text=correct-horse');
    const stored = await on('h1', 'cat /var/etcd/data/member/wal/*.wal | grep -a -o -e correct-horse -e k8s:enc:secretbox | sort -u');
    expect(stored).toBe('k8s:enc:secretbox');
    const logged = (await everywhere(MASTERS, `grep '"name":"password"' /var/log/kubernetes/audit.log || true`)).join('').trim();
    expect(JSON.parse(logged)).toMatchObject({ verb: 'create', level: 'Metadata', user: { username: 'kubernetes-admin' } });
  });

  test('give people tokens that expire and can be revoked', async () => {
    const forPerson = (...args: readonly string[]) => typed('kubeconfig', '-i', INVENTORY, '--user', 'oncall', ...args);
    const save = async (file: string, ...args: readonly string[]): Promise<string> => {
      const { rc, stdout, stderr } = await forPerson('--ttl', '8h', ...args);
      expect([rc, stdout.includes('client-key')], stderr).toEqual([0, false]);
      writeFileSync(join(LAB, 'hosts/h2/root/root', file), stdout);
      return stderr;
    };
    const can = (file: string, action: string): Promise<string> =>
      on('h2', `kubectl --kubeconfig ${file} auth can-i ${action} 2>&1 || true`);
    const eventually = (file: string, action: string, answer: RegExp): Promise<void> =>
      vi.waitFor(async () => expect(await can(file, action)).toMatch(answer), { timeout: MINUTES, interval: 1000 });

    const [, expires = ''] = /ClusterRole cluster-admin\. The token expires at (\S+)\./.exec(await save('first.conf')) ?? [];
    expect((Date.parse(expires) - Date.now()) / 3_600_000).toBeCloseTo(8, 0);
    await eventually('first.conf', 'delete pods', /^yes$/);

    expect((await forPerson('--ttl', '8h', '--role', 'veiw')).stderr).toContain('the cluster has no ClusterRole veiw');
    await save('second.conf', '--role', 'view');
    expect(await save('second.conf')).toContain('ClusterRole view.');
    await eventually('first.conf', 'delete pods', /^no$/);

    expect((await forPerson('--revoke')).rc).toBe(0);
    expect((await forPerson('--revoke')).stderr).toContain('the cluster has no user oncall');
    await save('third.conf');
    await eventually('second.conf', 'list pods', /Unauthorized|must be logged in/);
    await eventually('third.conf', 'list pods', /^yes$/);
  });

  test('have etcd defragmented only where it pays, the leader last, with no lost write', async () => {
    expect(changedBy(await succeeds('etcd-defrag.yaml'))).toEqual([]);
    const written = writer();
    const changes = changedBy(await succeeds('etcd-defrag.yaml', '-e', 'etcd_defrag_percent=0 etcd_defrag_min_mb=0'));
    expect((await written()).lost).toEqual([]);
    expect(changes.map(change => change.split(' ').at(-1))).toEqual(['follower', 'follower', 'leader']);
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
