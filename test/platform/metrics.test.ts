import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { folder, kplay } from '../cli/_kplay.ts';
import { alertServer } from './_receiver.ts';

const HOME = join(import.meta.dirname, '../..');
const ROLES = join(HOME, 'playbooks/roles');

const render = async (template: string, host: string, vars: object = {}): Promise<string> => {
  const files = ['cluster/defaults', 'cluster/vars', 'metrics/defaults', 'metrics/vars'].map(name => `@${join(ROLES, name, 'main.yml')}`);
  const extra = [...files, JSON.stringify(vars)].flatMap(one => ['-e', one]);
  const where = ['-i', join(HOME, 'inventories/lab-cluster'), '--host', host];
  const { stdout, stderr } = await kplay(folder({}), ['render', join(ROLES, 'metrics/templates', template), ...where, ...extra]);
  expect(stderr).toBe('');
  return stdout;
};
const checksOf = async (host: string, vars?: object): Promise<string | undefined> =>
  (await render('checks.j2', host, vars)).match(/(?<=^ {2}check )\S+/gm)?.join(' ');
const alertsWith = async (vars?: object): Promise<readonly string[]> => {
  const { groups } = parse(await render('rules.yml.j2', 'h4', vars)) as { groups: { rules: { alert?: string }[] }[] };
  return groups.flatMap(({ rules }) => rules.flatMap(({ alert }) => alert ?? []));
};

test('a host checks what it has, and no more', async () => {
  expect(await checksOf('h4')).toBe(
    'docker containerd kubelet kube-proxy flannel pod-network prometheus alertmanager disks certificates monitoring',
  );
  expect(await checksOf('h1', { kube_pattern: 'static-pods', kube_layers: [] })).toBe(
    'etcd kube-apiserver kube-controller-manager kube-scheduler api-address containerd kubelet disks certificates monitoring',
  );
});

test('every alert is in the manual, and can be left out', async () => {
  const [alerts, manual] = [await alertsWith(), readFileSync(join(HOME, 'docs/guides/platform/metrics.md'), 'utf8')];
  expect(alerts.filter(name => !manual.includes(`\`${name}\``))).toEqual([]);
  expect(await alertsWith({ metrics_without_alerts: alerts.filter(name => name !== 'EtcdDown') })).toEqual(['EtcdDown']);
});

test.for([
  [{ metrics_servers: ['b'] }, 'metrics_servers must be a list'],
  [{ metrics_webhook: 'hunter2' }, 'metrics_webhook must be an http'],
  [{ metrics_password: 'hunter2' }, 'metrics_password must be'],
  [{ metrics_delay: 30 }, 'at least twice'],
  [{ metrics_retention: 'long' }, 'metrics_retention must be'],
  [{ metrics_prometheus_memory: '64Mi' }, 'too little memory'],
  [{ metrics_checks: { etcd: 'true' } }, 'starting with a capital'],
] as const)('%j is refused', async ([vars, why]) => {
  const dir = folder({ hosts: '[masters]\na ansible_connection=local ansible_host=127.0.0.1\n' });
  const all = JSON.stringify({ platform_parts: ['metrics'], platform_secret: 'x'.repeat(20), ...vars });
  const { code, stdout } = await kplay(dir, ['run', '-i', 'hosts', 'platform-metrics.yaml', '--check', '-e', all]);
  expect([code, /"msg": .*/.exec(stdout)?.[0]]).toEqual([2, expect.stringContaining(why)]);
  expect(stdout).not.toContain('hunter2');
});

test('while it is off, no host is asked and nothing is said', async () => {
  const dir = folder({ hosts: 'a ansible_connection=local\n' });
  const { code, stdout, stderr } = await kplay(dir, ['run', '-i', 'hosts', 'platform-metrics.yaml']);
  expect([code, stdout, stderr]).toEqual([0, expect.stringContaining('ok=0'), '']);
});

describe.for([['dash'], ['busybox', 'sh']])('kplay-check in %s', ([shell = '', ...words]) => {
  /** A host on which a check fails while there is a file of its name. */
  const host = async (delaySeconds: number, more = '') => {
    const { server, alerts } = alertServer();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const dir = folder({
      webhook: `url = "http://127.0.0.1:${(server.address() as AddressInfo).port}/"\nnoproxy = "*"`,
      checks: `delay=${delaySeconds} own_labels='"host":"a"'
        checks() {
          check etcd EtcdDown '[ ! -e "$settings/etcd" ]'
          check monitoring '' '[ ! -e "$settings/monitoring" ]'
          ${more}
        }`,
    });
    const state = folder({});
    const round = (...failing: readonly string[]): Promise<readonly unknown[]> => {
      for (const name of ['etcd', 'monitoring']) rmSync(join(dir, name), { force: true });
      for (const name of failing) writeFileSync(join(dir, name), '');
      const args = [...words, join(ROLES, 'metrics/files/kplay-check'), dir, state];
      return new Promise(resolve => void execFile(shell, args, (error, stdout, stderr) => resolve([error?.code ?? 0, stdout + stderr])));
    };
    const heard = (): readonly string[] => alerts.map(({ status, labels }) => `${status} ${labels['alertname']} ${labels['host']}`);
    return { server, round, heard, metrics: () => readFileSync(join(state, 'checks.prom'), 'utf8') };
  };

  test('leaves the telling to a Prometheus that works', async () => {
    const { round, heard, metrics } = await host(0);
    expect(await round()).toEqual([0, 'ok    etcd\nok    monitoring\n']);
    expect(await round('etcd')).toEqual([1, 'FAILS etcd\nok    monitoring\n']);
    expect(metrics()).toContain('kplay_check_ok{check="etcd"} 0\nkplay_check_ok{check="monitoring"} 1\n');
    expect(heard()).toEqual([]);
  });

  test('without one tells a fault once, and its end', async () => {
    const { round, heard } = await host(0);
    for (const failing of [['etcd', 'monitoring'], ['etcd', 'monitoring'], ['etcd'], [], []]) await round(...failing);
    expect(heard()).toEqual(['firing EtcdDown a', 'resolved EtcdDown a']);
  });

  test('does not tell what passes within the delay', async () => {
    const { round, heard } = await host(600);
    for (const failing of [['etcd', 'monitoring'], []]) await round(...failing);
    expect(heard()).toEqual([]);
  });

  test('tells again what the webhook did not take', async () => {
    const { server, round, heard } = await host(0);
    server.prependOnceListener('request', (_, response) => void (response.statusCode = 503));
    for (const _ of [1, 2, 3]) await round('etcd', 'monitoring');
    expect(heard()).toEqual(['firing EtcdDown a', 'firing EtcdDown a']);
  });

  test.for([
    [29, 'ok    certificates'],
    [31, 'FAILS certificates'],
  ] as const)('holds a certificate of 30 days against %i', async ([days, line]) => {
    const cwd = folder({});
    execFileSync('openssl', 'req -x509 -newkey ed25519 -nodes -subj /CN=a -days 30 -keyout a.key -out a.crt'.split(' '), {
      cwd,
      stdio: 'pipe',
    });
    const { round } = await host(0, `check certificates '' 'certificates_last ${days} ${cwd} ${cwd}/none'`);
    expect((await round())[1]).toContain(line);
  });

  test('holds a disk against its limit', async () => {
    const { round } = await host(0, `check full '' 'has_room -1 / /none'; check roomy '' 'has_room 100 / /none'`);
    expect((await round())[1]).toMatch(/FAILS full\n[^]*ok +roomy/);
  });
});
