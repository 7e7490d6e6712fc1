import { describe, expect, test } from 'vitest';
import { changedBy, type Host, kubectl, on, type Run, told } from '../cluster/_cluster.ts';
import { crash, DIRECT, eventually, leftOf, REGISTRY, retag } from './_objects.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';

/** The kernel's log is the machine's, where a test writes nothing. */
const RAID = {
  plugin: 'filelog',
  pluginConfig: { timestamp: '^\\S+', message: ' (.*)', timestampFormat: '2006-01-02T15:04:05Z' },
  logPath: '/var/log/dpkg.log',
  source: 'raid',
  conditions: [{ type: 'RaidDegraded', reason: 'Whole', message: 'all disks work' }],
  rules: [{ type: 'permanent', condition: 'RaidDegraded', reason: 'DiskLost', pattern: 'disk lost' }],
};
const condition = (type: string): Promise<string> => kubectl(`get node h4 -o jsonpath='{.status.conditions[?(@.type=="${type}")].status}'`);
const measured = (): Promise<void> =>
  eventually(async () => expect(await kubectl('top nodes --no-headers')).toMatch(/^(h\d +\d+m.*\n?){3}$/));

describe.runIf(process.env['KPLAY_LAB'])('add-ons', { timeout: 15 * MINUTES }, () => {
  const kplay = smallCluster(['addons'], {
    vars: {
      ...DIRECT,
      platform_parts: ['addons'],
      addons: ['metrics-server', 'node-problem-detector', 'dashboard'],
      addons_problem_monitors: { raid: RAID },
      addons_dashboard_image: `${REGISTRY}/root/web:1`,
      addons_dashboard_args: [],
      addons_dashboard_port: 8080,
    },
  });
  const platform = (vars = {}, ...args: readonly string[]): Promise<Run> =>
    kplay('platform.yaml', '--tags', 'addons', ...withVars(vars), ...args);

  test('a check shows what would be; neither it nor a refusal makes anything', async () => {
    const check = await platform({}, '--check', '--diff');
    expectRefusal(await platform({ addons_metrics_server_memory: '4Ti' }), 'too little memory');
    expect([told(check), await leftOf('platform-addons')]).toEqual(['', '']);
    expect(changedBy(check)).toContain('h1 Apply the enabled add-ons and remove the others');
  });

  test('nodes are measured, a problem is told, a dashboard answers', async () => {
    await twice('add-ons', platform);
    await measured();
    await eventually(async () =>
      expect([await condition('ReadonlyFilesystem'), await condition('RaidDegraded')]).toEqual(['False', 'False']),
    );
    await on('h4', `date -u '+%FT%TZ disk lost' >>${RAID.logPath}`);
    await eventually(async () => expect(await condition('RaidDegraded')).toBe('True'));
    expect(await kubectl('get --raw /api/v1/namespaces/kplay-addons/services/dashboard:http/proxy/')).toContain('dashboard-');
  });

  test('metrics outlive one of their servers', async () => {
    const host = await kubectl(`get pods -n kplay-addons -l app.kubernetes.io/name=metrics-server -o jsonpath='{.items[0].spec.nodeName}'`);
    await crash(host as Host, 'metrics-server');
    await measured();
  });

  test('one goes to another version, and those go that leave the list', async () => {
    await retag('root/metrics-server:v0.8.1', 'root/metrics-server:v0.8.99');
    await twice('upgrade', () => platform({ addons: ['metrics-server'], addons_metrics_server_version: '0.8.99' }));
    expect(await kubectl(`get deployments,daemonsets -n kplay-addons -o jsonpath='{..image}'`)).toBe(
      `${REGISTRY}/root/metrics-server:v0.8.99`,
    );
    await measured();
  });

  test('removal leaves nothing', async () => {
    await twice('removal', () => platform({ platform_parts: [], remove: 'addons' }));
    expect(await leftOf('platform-addons')).toBe('');
  });
});
