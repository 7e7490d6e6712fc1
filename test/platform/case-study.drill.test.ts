import { copyFileSync, existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  command,
  crowd,
  everywhere,
  HOSTS,
  inventory,
  kplayOn,
  kubectl,
  LAB,
  lab,
  on,
  phases,
  type Run,
  SCRATCH,
  told,
} from '../cluster/_cluster.ts';
import { ALL_PARTS, PARTS } from './_all-parts.ts';
import { eventually, pullPlug } from './_objects.ts';
import { expectRefusal, MINUTES, twice, withVars } from './_platform.ts';
import { receiver, WEBHOOK } from './_receiver.ts';
import { commit, push, SOURCE, writeFiles } from './_shop.ts';
import { visit, visitsDuring } from './_visitors.ts';

const ENVIRONMENTS = ['sit', 'uat', 'prod'];
const GROUPS = { cephs: 'h4 h5 h6', registries: 'h4 h6', ingresses: 'h2 h3', log_brokers: 'h4', log_stores: 'h5', builders: 'h5' };
/** Six hosts on one machine keep each other waiting. */
const PATIENT = { 'leader-elect-lease-duration': '120s', 'leader-elect-renew-deadline': '100s', 'leader-elect-retry-period': '10s' };
const VARS = {
  pki_dir: join(LAB, 'pki'),
  kube_flags: { 'kube-controller-manager': PATIENT, 'kube-scheduler': PATIENT },
  loadbalancer_check_seconds: 20,
  loadbalancer_advert_seconds: 2,
  ...ALL_PARTS,
  platform_secret: 'known to all who read the tests',
  platform_timeout: 900,
  ceph_files: { '/srv/osd': '10G' },
  metrics_webhook: WEBHOOK,
  metrics_delay: 60,
  delivery_branches: { main: ENVIRONMENTS },
  apps: {
    shop: {
      stack: 'pages',
      strategy: 'blue-green',
      replicas: 1,
      gate: '/checkout',
      soak: 3,
      nodes: { shop: 'open' },
      volume: { path: '/data', size: '1Gi' },
    },
  },
};

const kplay = (...args: readonly string[]): Promise<Run> => kplayOn(join(SCRATCH, 'prod'), ...args);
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
const stored = (secret: string): Promise<string> =>
  on(
    'h1',
    `pki=/etc/kubernetes/pki/etcd; docker exec etcd etcdctl --cacert $pki/ca.crt --cert $pki/peer.crt --key $pki/peer.key get /registry/secrets/default/${secret}`,
  );

describe.runIf(process.env['KPLAY_LAB'])('the case study: all of the platform on six hosts', { timeout: 40 * MINUTES }, () => {
  const wasUp = existsSync(LAB);
  beforeAll(async () => {
    const sections = Object.entries(GROUPS).map(([name, hosts]) => `[${name}]\n${hosts.replaceAll(' ', '\n')}\n`);
    for (const name of ENVIRONMENTS)
      copyFileSync(
        inventory(text => text + sections.join('')),
        join(SCRATCH, name),
      );
    writeFiles(SCRATCH, { 'group_vars/all.json': JSON.stringify(VARS) });
    await lab('up', '6', '--docker');
    for (const set of ['kubernetes', ...PARTS]) await lab('images', set);
  }, 120 * MINUTES);
  afterAll(() => (wasUp ? undefined : lab('down')), 5 * MINUTES);
  const webhook = receiver();

  test('a cluster', async () => {
    await step('site.yaml', async () => expect(told(await kplay('site.yaml'))).toBe(''));
    console.log(`memory: ${await megabytes()} MB`);
  });

  test('its Secrets are encrypted, and a controller without the key is refused', async () => {
    await kubectl('create secret generic early --from-literal=word=hush-hush');
    expect(await stored('early')).toContain('hush-hush');
    await twice('encrypt.yaml', () => kplay('encrypt.yaml'));
    expect(await stored('early')).toContain('k8s:enc:secretbox');
    expect(atob(await kubectl(`get secret early -o jsonpath='{.data.word}'`))).toBe('hush-hush');
    const key = join(VARS.pki_dir, 'encryption');
    renameSync(key, `${key}.away`);
    const refused = await kplay('site.yaml');
    renameSync(`${key}.away`, key);
    expectRefusal(refused, 'The API servers encrypt Secrets');
  });

  test('everything on', async () => {
    const first = await kplay('platform.yaml');
    console.log(`platform.yaml: ${first.seconds.toFixed(0)} s at load ${crowd().toFixed(1)} a core: ${phases(first)}`);
    expect(told(first)).toBe('');
    console.log(`memory: ${await megabytes()} MB`);
  });

  test('a second run changes nothing, and converge finds no drift', async () => {
    const again = await kplay('platform.yaml');
    console.log(`again: ${again.seconds.toFixed(0)} s: ${phases(again)}`);
    expect([told(again), changedBy(again)]).toEqual(['', []]);
    await step('converge', async () => expect(await command('converge', 'site.yaml', 'platform.yaml')).toMatchObject({ rc: 0 }));
  });

  test('a commit becomes an image, runs in sit, uat and prod, and is reached by its name', async () => {
    await kubectl('label node h6 shop=open');
    const version = await commit('winter');
    await step('push', async () => expect(await push()).toContain(`shop ${version} runs in prod`));
    for (const name of ENVIRONMENTS) expect((await visit(`shop-${name}`)).page).toBe('winter');
    expect(await kubectl(`get pods -n prod -o jsonpath='{..image}'`)).toContain(`${VARS.registry_address}:10500/apps/shop:${version}`);
  });

  test('it goes blue-green under load, and no request fails', async () => {
    const spring = withVars({ app: 'shop', version: await commit('spring'), source: SOURCE });
    await step('build.yaml', async () => expect(told(await kplay('build.yaml', ...spring))).toBe(''));
    const { failures, pages } = await visitsDuring('shop-prod', () =>
      step('deploy.yaml', async () => expect(told(await kplay('deploy.yaml', ...spring))).toBe('')),
    );
    expect([failures, pages[0], pages.at(-1)]).toEqual([[], 'winter', 'spring']);
    console.log((await command('status', '--apps')).stdout);
  });

  test('its log line is found in the store', () =>
    step('search', () =>
      eventually(async () => {
        const { stdout, stderr } = await command('logs', 'shop', '-n', 'prod', '--grep', 'opens with spring');
        expect([stdout, stderr]).toEqual([expect.stringContaining('the shop opens with spring'), '']);
      }),
    ));

  test('its node dies, and while no other may run it its alert is delivered', async () => {
    await kubectl(`exec -n prod deployment/shop-green -- sh -c 'echo 42 >/data/orders && sync /data/orders'`);
    const down = (): unknown[] =>
      webhook.firing().filter(({ labels }) => labels['alertname'] === 'ApplicationDown' && labels['namespace'] === 'prod');
    expect(down()).toEqual([]);
    await pullPlug('h6');
    await step('alert', () => eventually(async () => expect(down()).not.toEqual([])));
  });

  test('its volume survives the node', () =>
    step('fence.yaml, until it answers', async () => {
      await kubectl('label node h1 shop=open');
      expect(told(await kplay('fence.yaml', '-e', 'lost=h6'))).toBe('');
      expect((await eventually(() => visit('shop-prod', '/data/orders'))).page).toBe('42');
    }));
});
