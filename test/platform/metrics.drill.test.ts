import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { kplay as cli } from '../cli/_kplay.ts';
import { changedBy, everywhere, type Host, kubectl, LAB, lab, NETWORK, on, type Run, SCRATCH, told } from '../cluster/_cluster.ts';
import { alertCases } from './_alert-cases.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';
import { type Alert, receiver, WEBHOOK } from './_receiver.ts';

const HOSTS = ['h1', 'h4', 'h5'] as const;
const SERVERS = ['h4', 'h5'] as const;
const DELAY_SECONDS = Number(process.env['KPLAY_METRICS_DELAY'] ?? 15);
const PASSWORD = 'a"pass\\word$of\'the#lab';
/** The lab has one Prometheus: another flag restarts it as another image would. */
const OLD = { metrics_retention: '1d', metrics_alertmanager_version: '0.25.0', metrics_exporter_version: '1.5.0' };
const DASHBOARDS = 'playbooks/roles/metrics/files/dashboards';
const VARS = {
  platform_parts: ['metrics'],
  metrics_webhook: WEBHOOK,
  metrics_password: PASSWORD,
  metrics_interval: Math.floor(DELAY_SECONDS / 3),
  metrics_delay: DELAY_SECONDS,
  metrics_alertmanager_config: { route: { group_wait: '1s', group_interval: '3s' } },
  // Disk and processors are the machine's, which has other work. Warnings are among the cases for promtool.
  metrics_disk_percent: 99,
  metrics_warning_delay: 1200,
  // One master has nobody to leave the address to when it is slow.
  loadbalancer_check: '/bin/busybox true',
};

const soon = <T>(check: () => T | Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 4 * MINUTES, interval: 1000 });
/** The second Alertmanager waits for word of the first. */
const bothHaveSpoken = (): Promise<void> => sleep(VARS.metrics_interval * 2000);
const addressOf = (host: Host): string => `${NETWORK}.1${host.slice(1)}`;
const query = async (expr: string, host: Host = 'h4'): Promise<readonly Alert['labels'][]> => {
  const headers = { Authorization: `Basic ${btoa(`kplay:${PASSWORD}`)}` };
  const response = await fetch(`http://${addressOf(host)}:9090/api/v1/query?query=${encodeURIComponent(expr)}`, { headers });
  expect(response.status, expr).toBe(200);
  return ((await response.json()) as { data: { result: { metric: Alert['labels'] }[] } }).data.result.map(({ metric }) => metric);
};
const titles = (alerts: readonly Alert[]): readonly string[] => {
  const words = alerts.map(({ labels }) => ['alertname', 'host', 'namespace', 'name', 'source'].flatMap(name => labels[name] ?? []));
  return [...new Set(words.map(one => one.join(' ')))].toSorted();
};
const clusterProcesses = (): Promise<unknown> =>
  everywhere(HOSTS, `pidof dockerd containerd coredns; docker inspect --format '{{.Name}} {{.State.StartedAt}}' $(docker ps -q) | sort`);
const serverProcesses = (): Promise<unknown> => everywhere(SERVERS, 'systemctl show -p MainPID kplay-prometheus kplay-alertmanager');
const serverFiles = (): Promise<unknown> => everywhere(SERVERS, 'sha1sum /etc/kplay-metrics/*/*.yml');

interface Fault {
  readonly begin: () => Promise<unknown>;
  readonly end: () => Promise<unknown>;
}
const by = (host: Host, begin: string, end: string): Fault => ({ begin: () => on(host, begin), end: () => on(host, end) });
const container = (host: Host, name: string): Fault => by(host, `docker stop -t 2 ${name}`, `docker start ${name}`);
const unit = (host: Host, names: string): Fault => by(host, `systemctl stop ${names}`, `systemctl start ${names}`);
const killed = (host: Host, name: string): Fault =>
  by(host, `systemctl kill -s KILL ${name} && systemctl stop ${name}`, `systemctl start ${name}`);
const deployment = (namespace: string, name: string): Fault => ({
  begin: () => kubectl(`-n ${namespace} scale deployment ${name} --replicas=0`),
  end: () => kubectl(`-n ${namespace} scale deployment ${name} --replicas=2`),
});
const BROKEN_APPLICATION: Fault = {
  begin: () => kubectl(`create deployment shop --image=${NETWORK}.1:10500/root/web:none`),
  end: () => kubectl('delete deployment shop'),
};
const POWER_CUT: Fault = {
  begin: () => on('h5', 'systemd-run --on-active=1 --timer-property=AccuracySec=1 poweroff -nff'),
  end: () => lab('up', '1', '--docker', '--from', '5'),
};
const OLD_CERTIFICATE = by(
  'h1',
  'cd /etc/kubernetes/pki && openssl req -x509 -newkey ed25519 -nodes -subj /CN=old -days 5 -keyout old.key -out old.crt',
  'rm /etc/kubernetes/pki/old.*',
);

/** By their alerts. Those of one round have nothing to do with one another, and so cannot hide one another. */
const ROUNDS: readonly Readonly<Record<string, Fault>>[] = [
  {
    'SchedulerDown h1': container('h1', 'kube-scheduler'),
    'KubeProxyDown h4': container('h4', 'kube-proxy'),
    'FlannelDown h5': container('h5', 'flannel'),
  },
  {
    'ControllerManagerDown h1': container('h1', 'kube-controller-manager'),
    'NodeExporterDown h4': unit('h4', 'kplay-node-exporter'),
    'ChecksStopped h5': unit('h5', 'kplay-check'),
  },
  {
    'ApplicationDown default shop': BROKEN_APPLICATION,
    'PrometheusDown h5': killed('h5', 'kplay-prometheus'),
    'AlertmanagerDown h4': killed('h4', 'kplay-alertmanager'),
  },
  { 'KubeletDown h4': container('h4', 'kubelet'), 'CertificateExpiring h1': OLD_CERTIFICATE },
  { 'ContainerdDown h5': unit('h5', 'containerd') },
  { 'DockerDown h4': unit('h4', 'docker.socket docker') },
  { DnsDown: deployment('kube-system', 'coredns') },
  { StateMetricsDown: deployment('kplay-metrics', 'kube-state-metrics') },
  { 'KeepalivedDown h1': container('h1', 'keepalived') },
  { 'HaproxyDown h1': container('h1', 'haproxy') },
  { 'ApiServerDown h1': container('h1', 'kube-apiserver') },
  { 'EtcdDown h1': container('h1', 'etcd') },
];

describe('metrics', { timeout: 20 * MINUTES }, () => {
  const kplay = smallCluster(['metrics'], { vars: VARS });
  const webhook = receiver();
  const platform = (vars = {}, ...args: readonly string[]): Promise<Run> =>
    kplay('platform.yaml', '--tags', 'metrics', ...withVars(vars), ...args);
  const firing = (...expected: readonly string[]): Promise<void> =>
    soon(() => expect(titles(webhook.firing())).toEqual(expected.toSorted()));
  const allWell = async (): Promise<void> => {
    const unwell = 'ALERTS{severity="critical"} or up == 0 or kplay_check_ok == 0 or absent(kube_node_info)';
    for (const host of SERVERS) await soon(async () => expect(await query(unwell, host)).toEqual([]));
    await firing();
  };
  const raisesOnly = async (expected: readonly string[], faults: readonly Fault[]): Promise<void> => {
    await allWell();
    const began = Date.now();
    try {
      await Promise.all(faults.map(({ begin }) => begin()));
      await soon(() => expect(titles(webhook.firing())).toEqual(expect.arrayContaining([...expected])));
      console.log(`${expected.join(', ')}: told after ${((Date.now() - began) / 1000).toFixed(0)} s`);
      // Whatever else waits by now gets its time.
      await sleep(DELAY_SECONDS * 1000);
    } finally {
      await Promise.all(faults.map(({ end }) => end()));
    }
    await allWell();
    expect(titles(webhook.alerts.filter(({ startsAt }) => Date.parse(startsAt) > began - 2000))).toEqual(expected.toSorted());
  };
  const leftovers = async (): Promise<string> => {
    const files = `find /etc /opt /run /var/lib /usr/local/sbin -maxdepth 4 | grep -E 'kplay-(metrics|check|prometheus|alertmanager|node-exporter)'`;
    const onHosts = await everywhere(HOSTS, `${files}; getent passwd kplay-metrics; pidof prometheus alertmanager node_exporter; true`);
    const objects = await kubectl('get namespaces,clusterroles,clusterrolebindings -o name -l kplay.dev/set=platform-metrics');
    return onHosts.join('') + objects;
  };

  test('a check before the first run shows it, keeps secrets, and makes nothing', async () => {
    const run = await platform({}, '--check', '--diff');
    expect(told(run)).toBe('');
    expect(run.stdout).toContain('ApplicationDown');
    expect(run.stdout).not.toMatch(/the#lab|\/alerts/);
    expect(await leftovers()).toBe('');
  });

  test('the first run restarts nothing of the cluster, and raises no alert', async () => {
    const before = await clusterProcesses();
    await twice('metrics', () => platform(OLD));
    await allWell();
    expect(await clusterProcesses()).toEqual(before);
    expect(titles(webhook.alerts)).toEqual([]);
  });

  test('an upgrade keeps the history, and no old program', async () => {
    await twice('upgrade', () => platform());
    const builds = '{__name__=~"(prometheus|alertmanager|node_exporter)_build_info", host="h4"}[1h]';
    await soon(async () => {
      const versions = (await query(builds)).map(({ version }) => version?.replace(/\+.*/, ''));
      expect(new Set(versions)).toEqual(new Set(['0.25.0', '1.5.0', '2.53.3', '0.28.1', '1.9.0']));
    });
    expect(await on('h1', 'ls /opt/kplay-metrics')).toBe('node-exporter:v1.9.0');
    for (const run of [await platform({}, '--check', '--diff'), await platform({}, '--limit', 'h5')])
      expect([told(run), changedBy(run)]).toEqual(['', []]);
  });

  test('servers ask for the password, and nothing has more rights than it needs', async () => {
    for (const port of [9090, 9093]) expect((await fetch(`http://${addressOf('h4')}:${port}/metrics`)).status).toBe(401);
    expect(await on('h4', 'ps -o uid= $(pidof prometheus alertmanager node_exporter)')).toMatch(/^(\s*[1-9]\d*\b){3}$/);
    expect(await kubectl('-n kplay-metrics get secrets,pods -o yaml')).not.toMatch(/hostPath|kind: Secret/);
    for (const who of ['kplay:prometheus', 'system:serviceaccount:kplay-metrics:kube-state-metrics'])
      expect(await kubectl(`auth can-i --list --as ${who}`)).not.toMatch(/secrets|proxy/);
  });

  test('rules raise what they should of series that are made up', async () => {
    writeFileSync(join(LAB, 'hosts/h4/root/root/cases.json'), alertCases('/etc/kplay-metrics/prometheus/rules.yml'));
    expect(await on('h4', '/opt/kplay-metrics/prometheus:*/bin/promtool test rules /root/cases.json')).toContain('SUCCESS');
  });

  test("a user's rule about a pod's own metric reaches the user's receiver once, without a restart", async () => {
    const annotations = ['scrape=true', 'port=8080', 'path=/own.txt'].map(one => `--annotations=prometheus.io/${one}`).join(' ');
    const serve = `sh -c 'mkdir /www; echo orders_waiting 7 >/www/own.txt; exec web'`;
    await kubectl(`run till --image=${NETWORK}.1:10500/root/web:1 -l app.kubernetes.io/name=till ${annotations} --command -- ${serve}`);
    const rule = {
      alert: 'Queue',
      expr: 'sum by (app) (orders_waiting) > 5',
      annotations: { summary: '{{ $labels.app }}: "{{ $value }}" 🔥' },
    };
    writeFileSync(join(SCRATCH, 'rules.yml'), JSON.stringify({ groups: [{ name: 'shop', rules: [rule] }] }));
    const own = {
      metrics_rule_files: [join(SCRATCH, 'rules.yml')],
      metrics_receivers: [{ name: 'shop', webhook_configs: [{ url: `${WEBHOOK}/shop` }] }],
      metrics_routes: [{ receiver: 'shop', matchers: ['app="till"'] }],
    };
    const before = await serverProcesses();
    expect(told(await platform(own))).toBe('');
    await firing('Queue');
    await bothHaveSpoken();
    const heard = webhook.alerts.filter(({ labels }) => labels['alertname'] === 'Queue');
    await kubectl('delete pod till --now');
    await firing();
    await bothHaveSpoken();
    expect(heard).toMatchObject([{ path: '/alerts/shop', annotations: { summary: 'till: "7" 🔥' } }]);
    expect(told(await platform())).toBe('');
    expect(await serverProcesses()).toEqual(before);
  });

  test('what is bad never replaces what is good', async () => {
    const before = [await serverFiles(), await serverProcesses()];
    const rules = [{ name: 'bad', rules: [{ alert: 'Bad', expr: 'up ==' }] }];
    expectRefusal(
      await platform({ metrics_rules: rules, metrics_routes: [{ receiver: 'nobody' }] }),
      /could not parse.*undefined receiver/,
    );
    expectRefusal(await platform({ metrics_prometheus_memory: '900Ti' }), 'too little memory');
    expectRefusal(await platform({ metrics_exporter_port: 10_256 }), 'another program on port 10256');
    // amtool does not look for the file.
    const receivers = [{ name: 'late', webhook_configs: [{ url: WEBHOOK, http_config: { tls_config: { ca_file: '/none' } } }] }];
    const late = await platform({ metrics_receivers: receivers, metrics_routes: [{ receiver: 'late' }] });
    expect(late.outcomes.find(({ status }) => status === 'failed')?.result['stderr']).toContain('Restored the previous configuration');
    expect([await serverFiles(), await serverProcesses()]).toEqual(before);
  });

  test('jobs that fail, or run no more, are told until they have run well', async () => {
    const nightly = async (task: string): Promise<number> => {
      writeFileSync(join(SCRATCH, 'night.yml'), `- {hosts: h1, gather_facts: false, tasks: [${task}: {}]}`);
      return (await cli(SCRATCH, ['converge', '-i', 'hosts', 'night.yml', '--afterwards', 'converged.yaml'])).code;
    };
    const backup = (): Promise<Run> => kplay('backup.yaml', ...withVars({ backup_passphrase: 'known to all who read the tests' }));
    expect([await nightly('fail'), told(await backup())]).toEqual([2, '']);
    await everywhere(
      SERVERS,
      `cd /var/lib/kplay-metrics/textfile && sed -i "s/seconds .*/seconds $(date -d -27hours +%s)/" backup.prom converge.prom`,
    );
    await firing('BackupMissing', 'ConvergeMissing', 'ConvergeFailed');
    expect([await nightly('ping'), told(await backup())]).toEqual([0, '']);
    await firing();
  });

  test.for(readdirSync(DASHBOARDS))('every query of the dashboard %s finds something', async name => {
    const { panels, templating } = JSON.parse(readFileSync(join(DASHBOARDS, name), 'utf8')) as {
      panels: { targets: { expr: string }[] }[];
      templating: { list: { type: string; query: string }[] };
    };
    const choices = templating.list.filter(({ type }) => type === 'query').map(one => one.query.replace(/.*\((.*), (.*)\)/, '$1{$2!=""}'));
    for (const expr of [...choices, ...panels.flatMap(({ targets }) => targets.map(target => target.expr))])
      expect.soft(await query(expr.replaceAll('$__rate_interval', '5m').replaceAll(/\$\w+/g, '.+')), expr).not.toEqual([]);
  });

  test.for(ROUNDS.map(round => [Object.keys(round).join(', '), round] as const))('kept stopped: %s, and no other', ([, round]) =>
    raisesOnly(Object.keys(round), Object.values(round)),
  );

  test('without the API and any Prometheus, hosts tell the webhook themselves', () => {
    const alerts = [
      'HaproxyDown h1',
      'ApiAddressDown h1',
      'PrometheusDown h4',
      'PrometheusDown h5',
      ...HOSTS.map(host => `MonitoringDown ${host}`),
    ];
    return raisesOnly(
      alerts.map(alert => `${alert} kplay-check`),
      [container('h1', 'haproxy'), ...SERVERS.map(host => killed(host, 'kplay-prometheus'))],
    );
  });

  test('a server without power is told by the other one', () => raisesOnly(['HostDown h5'], [POWER_CUT]));

  test('a server can be drained, and its work given to another host', async () => {
    for (const playbook of ['drain.yaml', 'uncordon.yaml']) expect(told(await kplay(playbook, '--limit', 'h5'))).toBe('');
    await twice('another server', () => platform({ metrics_servers: ['h4', 'h1'] }));
    await soon(async () => expect(await query('alertmanager_cluster_members == 2', 'h1')).toHaveLength(2));
    expect(await on('h5', 'ls /opt/kplay-metrics; pidof prometheus alertmanager; true')).toBe('node-exporter:v1.9.0');
  });

  test('removal leaves nothing', async () => {
    const gone = { platform_parts: [], remove: 'metrics' };
    expectRefusal(await platform(gone, '--limit', 'h4'), '--limit');
    await twice('removal', () => platform(gone));
    expect(await leftovers()).toBe('');
  });
});
