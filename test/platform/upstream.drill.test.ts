import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { DEFAULT_VERSIONS, imageOf } from '../../src/cluster/artifacts/table.ts';
import { changedBy, everywhere, LAB, lab, NETWORK, NEW, OLD, on, type Run, told } from '../cluster/_cluster.ts';
import {
  addressOf,
  expectConverged,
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
} from '../cluster/_servers.ts';
import { apply, HOSTS, LONG, startServers } from '../cluster/network/_helpers.ts';
import { alertCases } from './_alert-cases.ts';
import { eventually } from './_objects.ts';
import { FRUGAL_CEPH, withVars } from './_platform.ts';
import { receiver, WEBHOOK } from './_receiver.ts';
import { commit, DELIVERY, push, SOURCE } from './_shop.ts';
import { INGRESS, visit } from './_visitors.ts';

const VAULT = ['--vault-password-file', join(LAB, 'vault-password')];
const WITHOUT_DOCKER = ['addons', 'ingress', 'metrics'];
const PARTS = [...WITHOUT_DOCKER, 'storage', 'registry', 'delivery'];
const REGISTRY = `${NETWORK}.102:10500`;
const DELIVERY_VARS = {
  delivery_dir: DELIVERY.delivery_dir,
  delivery_authorized_keys: DELIVERY.delivery_authorized_keys,
  delivery_command: [resolve('bin/kplay'), 'run', ...VAULT],
  app_stacks: { pages: { ...DELIVERY.app_stacks.pages, image: imageOf('busybox', DEFAULT_VERSIONS) } },
  apps: { shop: { stack: 'pages', source: 'mounted', replicas: 1, soak: 1, volume: { path: '/data', size: '1Gi' } } },
};

const platform = (...args: readonly string[]): Promise<Run> => succeeds('platform.yaml', ...VAULT, ...args);
const expectPlatformConverged = async (): Promise<void> => expect(changedBy(await platform())).toEqual([]);

/** The labels of the series that the Prometheus on h2 finds. */
const query = async (expression: string): Promise<readonly Readonly<Record<string, string>>[]> => {
  const url = `http://${addressOf('h2')}:9090/api/v1/query?query=${encodeURIComponent(expression)}`;
  const { data } = JSON.parse(await on('h2', `curl -fsS -K /etc/kplay-metrics/login -K - <<'END'\nurl = ${url}\nEND`)) as {
    data: { result: { metric: Record<string, string> }[] };
  };
  return data.result.map(({ metric }) => metric);
};

const expectAllPartsWork = (): Promise<void> =>
  eventually(async () => {
    expect((await visit('shop', '/echo?msg=open')).page).toBe('open');
    expect((await kubectl('top nodes --no-headers')).match(/^h\d +\d+m/gm)).toHaveLength(HOSTS.length);
    expect(await kubectl(`get nodes -o jsonpath='{..conditions[?(@.type=="KernelDeadlock")].status}'`)).toBe('False False False');
    expect((await query('count by (job) (up)')).map(({ job }) => job).toSorted()).toEqual(
      'alertmanager apiserver cadvisor kube-state-metrics kubelet node pods prometheus'.split(' '),
    );
    expect(await query('up == 0 or kplay_check_ok{check!="disks"} == 0 or prometheus_rule_evaluation_failures_total > 0')).toEqual([]);
    expect(await query('kube_node_info')).toHaveLength(HOSTS.length);
  });

const expectShopWorks = (page: string): Promise<void> =>
  eventually(async () => {
    expect((await visit('shop-prod')).page).toBe(page);
    expect((await visit('shop-prod', '/data/orders')).page).toBe('42');
    expect(await on('h1', `curl -fsSk https://${REGISTRY}/v2/_catalog`)).toContain('apps/shop');
  });

describe.runIf(process.env['KPLAY_LAB'])("the platform on upstream's images, on a hardened cluster that kplay init made", () => {
  beforeAll(async () => {
    await lab('up', '4', '--kind', 'debian13');
    writeFileSync(VAULT[1]!, 'vault\n', { mode: 0o600 });
    await init(
      [
        ...HOSTS.map(host => `root@${addressOf(host)}`),
        '--control-planes',
        '1',
        '--kube-version',
        OLD,
        '--platform',
        PARTS.join(),
        ...VAULT,
      ],
      [...(await mirror(OLD, NEW, 'platform', 'metallb')), 'etcd_version=3.6.16', `pki_dir=${LAB}/pki`, 'kube_tenants={"shop": {}}'],
    );
    // As if the parts were added later, so that platform.yaml has to lock and pull their images.
    await succeeds('site.yaml', ...withVars({ platform_parts: [] }));
  }, 120 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);
  const webhook = receiver();

  test('asks for the variables that init left empty', LONG, async () => {
    for (const [part, problem] of Object.entries({ storage: '[cephs]', registry: 'Set registry_address', ingress: 'Set ingress_address' }))
      expect(told(await run('platform.yaml', ...VAULT, '--check', '--tags', part))).toContain(problem);
    setJson({ platform_parts: WITHOUT_DOCKER });
    set(...Object.entries(INGRESS).map(pair => pair.join('=')), `metrics_webhook=${WEBHOOK}`, 'metrics_interval=10', 'metrics_delay=30');
    // The disk and the CPUs are the machine's, which has other work.
    set('metrics_disk_percent=99', 'metrics_warning_delay=1200', '[ingresses]', 'h2', 'h3', '[all:vars]');
  });

  test('is previewed, and installed from locked images without Docker', LONG, async () => {
    expect(changedBy(await platform('--check', '--diff'))).not.toEqual([]);
    await platform();
    await expectPlatformConverged();
    await expectConverged();
    const { images } = JSON.parse(readFileSync(join(dirname(INVENTORY), '.prod.lock.json'), 'utf8')) as { images: object };
    const running = (await kubectl(`get pods -A -o jsonpath='{..spec..image}'`)).split(' ');
    const inUnits = ['prometheus', 'alertmanager', 'node-exporter'].map(name => expect.stringContaining(`quay.io/prometheus/${name}:`));
    expect(Object.keys(images)).toEqual(expect.arrayContaining([...running, ...inUnits]));
    expect(await everywhere(HOSTS, 'command -v docker || true')).toEqual(['', '', '']);
    expect(await on('h1', 'ctr -n k8s.io images ls -q')).not.toContain('envoy');
  });

  test('serves, measures and monitors a tenant', LONG, async () => {
    await startServers(['shop']);
    // agnhost's page is empty, and has no Content-Type.
    await kubectl(`annotate pods -n shop --all prometheus.io/scrape=true prometheus.io/port=8080 prometheus.io/path=/echo`);
    await apply({
      apiVersion: 'projectcontour.io/v1',
      kind: 'HTTPProxy',
      metadata: { name: 'shop', namespace: 'shop' },
      spec: {
        virtualhost: { fqdn: `shop.${INGRESS.ingress_domain}`, tls: { secretName: 'kplay-ingress/site' } },
        // Only Contour's own CRDs have this field.
        routes: [{ services: [{ name: 'web', port: 8080 }], ipAllowPolicy: [{ cidr: `${NETWORK}.1/32`, source: 'Remote' }] }],
      },
    });
    await expectAllPartsWork();
    await eventually(async () => expect(await query('up{namespace="shop"} == 1')).toHaveLength(2));
  });

  test('has rules that raise the same alerts as with Prometheus 2', LONG, async () => {
    writeFileSync(join(LAB, 'hosts/h2/root/root/cases.json'), alertCases('/etc/kplay-metrics/prometheus/rules.yml'));
    expect(await on('h2', '/opt/kplay-metrics/prometheus:*/bin/promtool test rules /root/cases.json')).toContain('SUCCESS');
  });

  test('delivers an alert', LONG, async () => {
    await kubectl('create deployment broken -n shop --image=registry.k8s.io/pause:none');
    const firing = (): readonly unknown[] => webhook.firing().map(({ labels }) => [labels['alertname'], labels['name']]);
    await eventually(async () => expect(firing()).toEqual([['ApplicationDown', 'broken']]));
    await kubectl('delete deployment broken -n shop');
  });

  test("moves the ingress to an address of MetalLB's pool, where it still sees the client's address", LONG, async () => {
    set(`metallb_addresses=["${INGRESS.ingress_address}"]`);
    await succeeds('site.yaml');
    await platform('--tags', 'ingress');
    expect(await everywhere(['h2', 'h3'], 'pidof haproxy keepalived || true')).toEqual(['', '']);
    await expectAllPartsWork();
    await expectPlatformConverged();
  });

  test('adds storage, with a Ceph host outside the cluster, and a registry on it', LONG, async () => {
    set('[cephs]', 'h2', 'h3', `h4 ansible_host=${addressOf('h4')}`, '[registries]', 'h2', 'h3', '[builders]', 'h3', '[all:vars]');
    set(`registry_address=${NETWORK}.102`, 'registry_volume=/mnt/cephfs/registry', 'ceph_osd_memory=1G', 'platform_timeout=600');
    setJson({
      platform_parts: PARTS,
      ceph_files: { '/srv/osd': '10G' },
      ceph_config: { ...FRUGAL_CEPH, mds_beacon_grace: 60 },
      registry_users: { builder: 'pushes the images' },
      ...DELIVERY_VARS,
    });
    await succeeds('site.yaml', ...VAULT);
    await platform();
    await expectPlatformConverged();
    expect(await on('h4', 'kplay-ceph ceph osd versions')).toMatch(/tentacle.*: 3/);
    const { images } = JSON.parse(readFileSync(join(dirname(INVENTORY), '.prod.lock.json'), 'utf8')) as { images: object };
    const inDocker = (await on('h2', `docker images --format '{{.Repository}}:{{.Tag}}'`)).split('\n');
    expect(Object.keys(images).map(name => name.replace('docker.io/library/', ''))).toEqual(expect.arrayContaining(inDocker));
  });

  test('builds and deploys a commit, with a volume', LONG, async () => {
    const version = await commit('winter');
    expect(await push()).toContain(`shop ${version} runs in ${INVENTORY}`);
    await kubectl(`exec -n prod deployment/shop-blue -- sh -c 'echo 42 >/data/orders && sync /data/orders'`);
    await expectShopWorks('winter');
  });

  test('copies images, and deletes those that nothing uses', LONG, async () => {
    const version = await commit('spring');
    await succeeds('build.yaml', ...VAULT, ...withVars({ app: 'shop', source: SOURCE }));
    await succeeds('images.yaml', ...VAULT, ...withVars({ to: `${REGISTRY}/copy`, images: 'apps/shop' }));
    await succeeds('registry-gc.yaml', ...VAULT, ...withVars({ registry_keep: { '*': 1 } }));
    const tags = async (name: string): Promise<unknown> =>
      JSON.parse(await on('h1', `curl -fsSk https://${REGISTRY}/v2/${name}/tags/list`));
    expect(await tags('apps/shop')).toMatchObject({ tags: { length: 2 } });
    expect(await tags('copy/apps/shop')).toMatchObject({ tags: expect.arrayContaining([version]) });
  });

  test('works and is converged after an upgrade', LONG, async () => {
    set(`kube_version=${NEW}`);
    await succeeds('upgrade.yaml', ...VAULT, '-e', 'upgrade_soak=0');
    await expectShopWorks('winter');
    await expectAllPartsWork();
    await expectPlatformConverged();
  });

  test('works and is converged after a power failure of all hosts', LONG, async () => {
    const all = [...HOSTS, 'h4'] as const;
    const boots = (): Promise<readonly string[]> => everywhere(all, 'cut -d " " -f 22 /proc/1/stat');
    const before = await boots();
    await Promise.allSettled(all.map(host => on(host, 'setsid -f reboot -nff')));
    await vi.waitFor(async () => expect((await boots()).filter(at => before.includes(at))).toEqual([]), {
      timeout: 3 * MINUTES,
      interval: 2000,
    });
    await expectReady(HOSTS, 10 * MINUTES);
    await expectShopWorks('winter');
    await expectAllPartsWork();
    await expectPlatformConverged();
  });

  test('is removed', LONG, async () => {
    await kubectl('delete httpproxy shop -n shop');
    await succeeds('deploy.yaml', ...VAULT, ...withVars({ app: 'shop', state: 'absent', with_data: true }));
    // The registry's images are on the storage.
    await platform(...withVars({ platform_parts: ['storage'], remove: PARTS.filter(part => part !== 'storage').join() }));
    await platform(...withVars({ platform_parts: [], remove: 'storage' }));
    expect(await kubectl('get namespaces,crds,clusterroles,apiservices -o name')).not.toMatch(
      /kplay-(addons|ingress|metrics|storage)|contour/,
    );
    expect(await on('h2', 'pidof prometheus alertmanager node_exporter envoy registry redis-server ceph-osd ceph-fuse || true')).toBe('');
  });
});
