import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { Manifest } from '../../../src/cluster/kubernetes/manifest.ts';
import { everywhere, HOSTS, lab, LAB, NETWORK, NEW, OLD, on } from '../../cluster/_cluster.ts';
import { type Cluster, startCluster } from '../../cluster/kubernetes/_cluster.ts';
import { conditionOf, declare, MERGE, OURS } from './_objects.ts';

const MINUTES = 60_000;
const BROKEN = '1.34.9';
const folder = mkdtempSync(join(tmpdir(), 'kplay-operate-'));
const inventories = join(folder, 'inventories');
/** For the operator and for humans beside it. */
const env = { ...process.env, ANSIBLE_ROLES_PATH: join(folder, 'roles') };

let management: Cluster;
let operator: ChildProcess;
const said: string[] = [];
const survived = new Set<string>();
const startOperator = (): void => {
  const options = ['--kubeconfig', management.kubeconfig, '--inventories', inventories];
  operator = spawn('bin/kplay', ['operate', ...options], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  createInterface({ input: operator.stdout! }).on('line', line => {
    said.push(line);
    const act = began().at(-1);
    if (!line.endsWith(': done') || act === undefined || survived.has(act)) return;
    // Killed after each act, before it has written down that it did it. Who comes next sees it, or does it again.
    survived.add(act);
    void killOperator().then(startOperator);
  });
};
/** Without a chance to say goodbye. */
const killOperator = async (): Promise<void> => {
  const gone = once(operator, 'exit');
  operator.kill('SIGKILL');
  await gone;
};

const apply = (kind: 'cluster' | 'machine', name: string, patch: Manifest): Promise<Manifest> =>
  management.api('PATCH', `${OURS}/${kind}s/${name}`, patch, MERGE);
const machine = (name: string, ...groups: readonly string[]): Promise<Manifest> =>
  declare(management, 'Machine', name, { cluster: 'prod', address: `${NETWORK}.1${name.slice(1)}`, groups });
const reasonOf = async (what: string): Promise<string | undefined> => (await conditionOf(management, what))?.reason;
const becomes = (what: string, reason: string): Promise<void> =>
  vi.waitFor(async () => expect(await reasonOf(what)).toBe(reason), { timeout: 10 * MINUTES, interval: 1_000 });
/** What it began, in turn. */
const began = (): readonly string[] =>
  [...said.join('\n').matchAll(/ prod: (\S+): (?!done|failed)(.*)/g)].map(([, runbook, why]) => `${runbook} ${why}`);

/** A cluster of six hosts, by what is declared alone. */
describe.runIf(process.env['KPLAY_LAB'])('a declared cluster', () => {
  beforeAll(async () => {
    await lab('up', '6', '--docker');
    await lab('images', 'kubernetes');
    management = await startCluster();
    mkdirSync(join(folder, 'roles/greeting/tasks'), { recursive: true });
    writeFileSync(join(folder, 'roles/greeting/tasks/main.yml'), '- copy: { content: "{{ greeting }}", dest: /etc/greeting }\n');
    startOperator();
  }, 40 * MINUTES);
  afterAll(async () => {
    await killOperator();
    await management.stop();
    await lab('down');
  }, 5 * MINUTES);

  test('is founded, also when the operator is killed meanwhile', { timeout: 15 * MINUTES }, async () => {
    const vars = {
      etcd_version: '3.5.35',
      etcd_tls: true,
      etcd_interface: 'host0',
      node_interface: 'host0',
      kube_vip: `${NETWORK}.100`,
      registry: `${NETWORK}.1:10500`,
      node_kubelet_config: {
        failSwapOn: false,
        localStorageCapacityIsolation: false,
        imageGCHighThresholdPercent: 100,
        evictionHard: { 'memory.available': '50Mi', 'nodefs.available': '1%', 'imagefs.available': '1%' },
      },
      node_proxy_config: { conntrack: { maxPerCore: 0, min: 0, tcpEstablishedTimeout: '0s', tcpCloseWaitTimeout: '0s' }, oomScoreAdj: 0 },
      ansible_user: 'root',
      ansible_ssh_private_key_file: join(LAB, 'id_ed25519'),
      ansible_ssh_common_args: `-o UserKnownHostsFile=${join(LAB, 'known_hosts')}`,
    };
    await vi.waitFor(() => declare(management, 'Cluster', 'prod', { version: OLD, lostAfterSeconds: 30, vars }), {
      timeout: MINUTES,
      interval: 500,
    });
    for (const master of ['h1', 'h2', 'h3']) await machine(master, 'etcds', 'masters');
    await vi.waitFor(() => expect(began()).toHaveLength(1), { timeout: MINUTES });
    await vi.waitFor(async () => expect(await on('h1', 'docker ps --format {{.Names}}')).toContain('etcd'), { timeout: 5 * MINUTES });
    await killOperator();
    startOperator();
    await becomes('clusters/prod', 'AsDeclared');
  });

  test('takes hosts in, and a spare one for a host that is lost', { timeout: 15 * MINUTES }, async () => {
    await Promise.all([machine('h4', 'nodes'), machine('h5', 'nodes'), machine('h6')]);
    await becomes('machines/h5', 'AsDeclared');
    await becomes('machines/h4', 'AsDeclared');
    await lab('down', 'h5');
    await becomes('machines/h6', 'AsDeclared');
    expect(await reasonOf('machines/h5')).toBe('Broken');
  });

  test('makes a master of a node that has the label', { timeout: 15 * MINUTES }, async () => {
    await apply('machine', 'h4', { metadata: { labels: { 'groups.kplay.dev/masters': '' } } });
    await vi.waitFor(async () => expect(await on('h4', 'docker ps --format {{.Names}}')).toContain('kube-apiserver'), {
      timeout: 5 * MINUTES,
      interval: 2_000,
    });
    await becomes('clusters/prod', 'AsDeclared');
  });

  test('gives a host a role of its own, but a human goes first', { timeout: 10 * MINUTES }, async () => {
    const human = spawn('bin/kplay', ['run', '-i', join(inventories, 'prod/machines'), 'upkeep.yaml'], {
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(human.stdout, 'data');
    human.stdout.resume();
    const gone = once(human, 'exit');
    await apply('machine', 'h4', { spec: { roles: ['greeting'], vars: { greeting: 'hello' } } });
    await becomes('clusters/prod', 'Waiting');
    expect(await gone).toEqual([0, null]);
    await becomes('clusters/prod', 'AsDeclared');
    expect(await on('h4', 'cat /etc/greeting')).toBe('hello');
  });

  test('goes back when a version does not work, and on to one that does', { timeout: 30 * MINUTES }, async () => {
    const images = `${NETWORK}.1:10500/root`;
    await on(
      'h1',
      `docker pull -q ${images}/busybox:1 && docker tag ${images}/busybox:1 ${images}/hyperkube:v${BROKEN} && docker push -q ${images}/hyperkube:v${BROKEN}`,
    );
    const before = await everywhere(['h1', 'h2', 'h3'], `docker inspect -f '{{.Config.Image}}' kube-apiserver`);
    await apply('cluster', 'prod', { spec: { version: BROKEN } });
    await becomes('clusters/prod', 'RunFailed');
    expect(await everywhere(['h1', 'h2', 'h3'], `docker inspect -f '{{.Config.Image}}' kube-apiserver`)).toEqual(before);
    await apply('cluster', 'prod', { spec: { version: NEW } });
    await becomes('clusters/prod', 'AsDeclared');
    const all = await everywhere(
      HOSTS.filter(host => host !== 'h5'),
      `docker inspect -f '{{.Config.Image}}' kubelet`,
    );
    expect(new Set(all)).toEqual(new Set([`${images}/hyperkube:v${NEW}`]));
  });

  test('waits while it is paused, and lets a host go', { timeout: 10 * MINUTES }, async () => {
    await apply('cluster', 'prod', { metadata: { annotations: { 'kplay.dev/paused': 'a drill' } } });
    await management.api('DELETE', `${OURS}/machines/h6`);
    await becomes('clusters/prod', 'Paused');
    await becomes('machines/h6', 'Leaving');
    await apply('cluster', 'prod', { metadata: { annotations: { 'kplay.dev/paused': null } } });
    await vi.waitFor(() => expect(reasonOf('machines/h6')).rejects.toThrow('404'), { timeout: 5 * MINUTES, interval: 1_000 });
    expect(await on('h6', 'docker ps -q')).toBe('');
    console.log(began().join('\n'));
  });
});
