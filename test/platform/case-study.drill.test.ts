import { copyFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DEFAULT_VERSIONS, imageOf } from '../../src/cluster/artifacts/table.ts';
import { changedBy, crowd, everywhere, LAB, lab, NEW, OLD, on, phases, type Run, told, typed } from '../cluster/_cluster.ts';
import {
  addressOf,
  expectReady,
  init,
  INVENTORY,
  kubectl,
  MINUTES,
  mirror,
  run,
  set,
  setJson,
  succeeds,
  VIP,
} from '../cluster/_servers.ts';
import { ALL_PARTS, PARTS } from './_all-parts.ts';
import { FRUGAL_LOGS } from './_logs.ts';
import { eventually, pullPlug } from './_objects.ts';
import { expectRefusal, withVars } from './_platform.ts';
import { receiver, WEBHOOK } from './_receiver.ts';
import { commit, push, SOURCE } from './_shop.ts';
import { visit, visitsDuring } from './_visitors.ts';

const VAULT = ['--vault-password-file', join(LAB, 'vault-password')];
const INVENTORIES = dirname(INVENTORY);
/** Namespaces of one cluster, each with an inventory. */
const ENVIRONMENTS = ['sit', 'uat', 'prod'];
/** Each is a control plane node and a worker: more nodes overload two CPUs. h4 only runs Ceph. */
const NODES = ['h1', 'h2', 'h3'] as const;
const HOSTS = [...NODES, 'h4'] as const;
const GROUPS = { cephs: 'h1 h3 h4', registries: 'h2 h3', ingresses: 'h2 h3', log_brokers: 'h1', log_stores: 'h1', builders: 'h3' };
/** Hosts on one machine keep each other waiting. */
const PATIENT = { 'leader-elect-lease-duration': '120s', 'leader-elect-renew-deadline': '100s', 'leader-elect-retry-period': '10s' };
const VARS = {
  pki_dir: join(LAB, 'pki'),
  kube_flags: { 'kube-controller-manager': PATIENT, 'kube-scheduler': PATIENT },
  loadbalancer_check_seconds: 20,
  loadbalancer_advert_seconds: 2,
  ...ALL_PARTS,
  ...FRUGAL_LOGS,
  etcd_version: '3.6.16',
  app_stacks: { pages: { ...ALL_PARTS.app_stacks.pages, image: imageOf('busybox', DEFAULT_VERSIONS) } },
  delivery_command: [resolve('bin/kplay'), 'run', ...VAULT],
  platform_timeout: 900,
  ceph_files: { '/srv/osd': '10G' },
  metrics_webhook: WEBHOOK,
  metrics_delay: 60,
  delivery_branches: { main: ENVIRONMENTS },
  apps: {
    shop: {
      stack: 'pages',
      source: 'mounted',
      strategy: 'blue-green',
      replicas: 1,
      gate: '/checkout',
      soak: 3,
      nodes: { shop: 'open' },
      volume: { path: '/data', size: '1Gi' },
    },
  },
};

const kplay = (...args: readonly string[]): Promise<Run> => succeeds(...args, ...VAULT);
const command = (...args: readonly string[]): ReturnType<typeof typed> => typed(...args, '-i', INVENTORY, ...VAULT);
const step = async (what: string, work: () => Promise<unknown>): Promise<void> => {
  const from = performance.now();
  await work();
  console.log(`${what}: ${((performance.now() - from) / 1000).toFixed(0)} s at load ${crowd().toFixed(1)} a core`);
};
/** Of all processes of each host, with pages that they share counted once. */
const megabytes = async (): Promise<string> =>
  (await everywhere(HOSTS, `cat /proc/[0-9]*/smaps_rollup 2>/dev/null | awk '/^Pss:/ { sum += $2 } END { print int(sum / 1024) }'`)).join(
    ' + ',
  );
const startHosts = (): Promise<string> => lab('up', '4', '--kind', 'debian13');

const expectLogLine = (text: string): Promise<void> =>
  eventually(async () => {
    const { stdout, stderr } = await command('logs', 'shop', '-n', 'prod', '--grep', text);
    expect([stdout, stderr]).toEqual([expect.stringContaining(text), '']);
  });
/** The log search warns unless every node's collector is delivering. */
const expectWorkingAndConverged = async (): Promise<void> => {
  await expectReady(NODES, 10 * MINUTES);
  await eventually(async () => {
    expect([(await visit('shop-prod')).page, (await visit('shop-prod', '/data/orders')).page]).toEqual(['spring', '42']);
    expect(await on('h1', `curl -fsSk https://${VARS.registry_address}:10500/v2/_catalog`)).toContain('apps/shop');
    expect((await kubectl('top nodes --no-headers')).match(/^h\d +\d+m/gm)).toHaveLength(NODES.length);
  });
  await expectLogLine('the shop opens with winter');
  expect(changedBy(await kplay('platform.yaml'))).toEqual([]);
};

describe.runIf(process.env['KPLAY_LAB'])('the case study: all of the platform on four hosts', { timeout: 40 * MINUTES }, () => {
  beforeAll(async () => {
    await startHosts();
    writeFileSync(VAULT[1]!, 'vault\n', { mode: 0o600 });
    const options = ['--vip', VIP, '--kube-version', OLD, '--platform', PARTS.join(), ...VAULT];
    await init([...NODES.map(host => `root@${addressOf(host)}`), ...options], await mirror(OLD, NEW, 'platform'));
    set('[cephs]', `h4 ansible_host=${addressOf('h4')}`);
    set(...Object.entries(GROUPS).flatMap(([name, hosts]) => [`[${name}]`, ...hosts.split(' ')]), '[all:vars]');
    setJson(VARS);
    for (const name of ['sit', 'uat']) copyFileSync(INVENTORY, join(INVENTORIES, name));
  }, 120 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);
  const webhook = receiver();

  test('a cluster', async () => {
    await kplay('site.yaml');
    for (const name of ['sit', 'uat']) copyFileSync(join(INVENTORIES, '.prod.lock.json'), join(INVENTORIES, `.${name}.lock.json`));
    console.log(`memory: ${await megabytes()} MB`);
  });

  test('a controller without the key of its Secrets is refused', async () => {
    const key = join(VARS.pki_dir, 'encryption');
    renameSync(key, `${key}.away`);
    const refused = await run('site.yaml', ...VAULT);
    renameSync(`${key}.away`, key);
    expectRefusal(refused, 'The API servers encrypt Secrets');
  });

  test("everything on, from upstream's images", async () => {
    console.log(phases(await kplay('platform.yaml')));
    console.log(`memory: ${await megabytes()} MB`);
    const inPods = (await kubectl(`get pods -A -o jsonpath='{..spec..image}'`)).split(' ');
    const inDocker = (await everywhere(HOSTS, `docker ps --format '{{.Image}}'`)).join('\n').split('\n').filter(Boolean);
    expect([...inPods, ...inDocker].filter(image => !/^((registry\.k8s|gcr|ghcr|quay|docker)\.io\/|\w+:)/.test(image))).toEqual([]);
  });

  test('converge finds no drift', () =>
    step('converge', async () => {
      const { rc, stdout, stderr } = await command('converge', 'site.yaml', 'platform.yaml');
      expect(rc, stdout + stderr).toBe(0);
    }));

  test('a commit becomes an image, runs in sit, uat and prod, and is reached by its name', async () => {
    await kubectl('label node h3 shop=open');
    const version = await commit('winter');
    await step('push', async () => expect(await push()).toMatch(new RegExp(`shop ${version} runs in \\S*prod`)));
    for (const name of ENVIRONMENTS) expect((await visit(`shop-${name}`)).page).toBe('winter');
    expect(await kubectl(`get pods -n prod -o jsonpath='{..image}'`)).toContain(`${VARS.registry_address}:10500/apps/shop:${version}`);
  });

  test('it goes blue-green under load, and no request fails', async () => {
    const spring = withVars({ app: 'shop', version: await commit('spring'), source: SOURCE });
    await kplay('build.yaml', ...spring);
    const { failures, pages } = await visitsDuring('shop-prod', () => kplay('deploy.yaml', ...spring));
    expect([failures, pages[0], pages.at(-1)]).toEqual([[], 'winter', 'spring']);
    console.log((await command('status', '--apps')).stdout);
  });

  test('its log line is found in the store', () => step('search', () => expectLogLine('the shop opens with spring')));

  test('its node dies, and while no other may run it its alert is delivered', async () => {
    await kubectl(`exec -n prod deployment/shop-green -- sh -c 'echo 42 >/data/orders && sync /data/orders'`);
    const down = (): unknown[] =>
      webhook.firing().filter(({ labels }) => labels['alertname'] === 'ApplicationDown' && labels['namespace'] === 'prod');
    expect(down()).toEqual([]);
    await pullPlug('h3');
    await step('alert', () => eventually(async () => expect(down()).not.toEqual([])));
  });

  test('its volume survives the node', () =>
    step('fence.yaml, until it answers', async () => {
      await kubectl('label node h1 shop=open');
      // It reports the lost node's API server as unreachable.
      const fenced = await run('fence.yaml', '-e', 'lost=h3', ...VAULT);
      expect([told(fenced), fenced.rc]).toEqual([expect.stringMatching(/^h1: Probe the readiness of each API server: .*\n$/), 0]);
      expect((await eventually(() => visit('shop-prod', '/data/orders'))).page).toBe('42');
    }));

  test('the node returns', async () => {
    await startHosts();
    await expectReady(NODES, 10 * MINUTES);
    await kplay('platform.yaml', '--tags', 'storage');
  });

  test('the platform works and is converged after an upgrade', async () => {
    set(`kube_version=${NEW}`);
    await kplay('upgrade.yaml', '-e', 'upgrade_soak=0');
    await expectWorkingAndConverged();
  });

  test('and after a control plane node with the ingress is replaced', async () => {
    await lab('down', 'h2');
    await startHosts();
    await kplay('replace.yaml', '-e', 'lost=h2');
    await kplay('platform.yaml');
    await expectWorkingAndConverged();
  });

  test('and after a power failure of all hosts', async () => {
    await Promise.all(HOSTS.map(pullPlug));
    await startHosts();
    await step('recovery', expectWorkingAndConverged);
  });
});
