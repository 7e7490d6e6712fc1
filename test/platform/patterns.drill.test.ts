import { describe, expect, test } from 'vitest';
import { command, everywhere, NETWORK, NEW, type Run, told } from '../cluster/_cluster.ts';
import { ALL_PARTS, PARTS } from './_all-parts.ts';
import { eventually } from './_objects.ts';
import { ALONE, MINUTES, smallCluster, twice, withVars } from './_platform.ts';
import { commit, SOURCE } from './_shop.ts';
import { visit } from './_visitors.ts';

const HOSTS = ['h1', 'h4', 'h5'] as const;
const GROUPS = { cephs: ['h4'], registries: ['h4'], ingresses: ['h5'], log_brokers: ['h1'], log_stores: ['h5'], builders: ['h5'] } as const;
const VARS = {
  ...ALL_PARTS,
  ceph_files: { '/srv/osd': '4G' },
  ceph_copies: 1,
  metrics_servers: ['h4'],
  metrics_password: 'known-to-all',
  metrics_disk_percent: 99,
  apps: { shop: { stack: 'pages', replicas: 1, volume: { path: '/data', size: '1Gi' } } },
};

/** What Prometheus cannot scrape, and what the hosts' own checks find wrong. */
const unwell = async (): Promise<unknown> => {
  const query = encodeURIComponent('up == 0 or kplay_check_ok == 0 or absent(kube_node_info) or absent(etcd_server_has_leader)');
  const headers = { Authorization: `Basic ${btoa(`kplay:${VARS.metrics_password}`)}` };
  const response = await fetch(`http://${NETWORK}.14:9090/api/v1/query?query=${query}`, { headers });
  return ((await response.json()) as { data: { result: unknown } }).data.result;
};
const allWorks = async (): Promise<void> => {
  expect((await eventually(() => visit('shop-hosts'))).page).toBe('winter');
  for (const [name, line] of [
    ['shop', 'the shop opens with winter'],
    ['kubelet', 'Started kubelet'],
  ] as const)
    await eventually(async () =>
      expect(await command('logs', name, '--grep', line)).toMatchObject({ stdout: expect.stringContaining(line), stderr: '' }),
    );
  await eventually(async () => expect(await unwell()).toEqual([]));
};

describe.runIf(process.env['KPLAY_LAB']).each(['docker', 'systemd', 'self-hosted', 'static-pods', 'systemd-docker'])(
  'all of the platform in pattern %s:',
  { timeout: 40 * MINUTES },
  pattern => {
    const kplay = smallCluster(PARTS, { groups: GROUPS, vars: { ...VARS, kube_pattern: pattern } });
    const upgraded = (...args: readonly string[]): Promise<Run> => kplay(...args, ...ALONE, '-e', `kube_version=${NEW}`);

    test('first run, second run', () => twice(pattern, () => kplay('platform.yaml', ...ALONE)));

    test('an application is built, has its volume, is reached, and is seen in logs and metrics', async () => {
      const shop = withVars({ app: 'shop', version: await commit('winter'), source: SOURCE });
      for (const playbook of ['build.yaml', 'deploy.yaml']) expect(told(await kplay(playbook, ...shop))).toBe('');
      await allWorks();
    });

    test('the cluster is upgraded under it', async () => {
      expect(told(await upgraded('upgrade.yaml'))).toBe('');
      await allWorks();
    });

    test('the cluster is torn down under it, and Ceph stays; the registry stops with its volume', async () => {
      await twice('teardown', () => upgraded('teardown.yaml', '-e', 'cluster=hosts'));
      const running = await everywhere(
        HOSTS,
        `ps -eo comm= | grep -E '^(kube|etcd|java|envoy|prometheus|node_exp|ceph-osd|registry)' | sort; :`,
      );
      expect(running).toEqual(['', 'ceph-osd', '']);
    });
  },
);
