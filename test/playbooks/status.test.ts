import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';
import { serve } from '../hosts/http/_server.ts';

type Answer = readonly [status: number, body: string];
/** A server that answers by path. A port where nothing listens where there is nobody. */
const listen = async (answer: ((path: string) => Answer) | undefined, secure: boolean): Promise<number> => {
  if (answer === undefined) return 1;
  const server = await serve((request, response) => {
    const [status, body] = answer((request.url ?? '').replace(/\?.*/, ''));
    response.writeHead(status).end(body);
  }, secure);
  onTestFinished(async () => void (await server.stop()));
  return server.port;
};

/** What a host is made of. */
interface Host {
  readonly etcd?: { readonly leader?: number; readonly errors?: readonly string[]; readonly version?: string } | 'down' | 'lost';
  /** What /readyz answers. */
  readonly api?: Answer | 'down';
  /** As Nodes of the cluster: conditions and spec. */
  readonly nodes?: Readonly<Record<string, { readonly ready: boolean; readonly unschedulable?: boolean; readonly version?: string }>>;
}
const API = { resources: [{ name: 'nodes', singularName: 'node', namespaced: false, kind: 'Node', verbs: ['list'] }] };
const nodeList = (nodes: Host['nodes']): object => ({
  metadata: {},
  items: Object.entries(nodes ?? {}).map(([name, { ready, unschedulable = false, version = '1.34.4' }]) => ({
    metadata: { name },
    spec: { unschedulable },
    status: { conditions: [{ type: 'Ready', status: ready ? 'True' : 'Unknown' }], nodeInfo: { kubeletVersion: `v${version}` } },
  })),
});
/** As docker answers `inspect --type container -f … NAME…`: how etcd's container is, and all others run. */
const docker = (etcd: string): string =>
  `[ "$1" != ps ] || exit 0; shift 5; for name; do case $name in etcd) echo "/etcd ${etcd}" ;; *) echo "/$name running 0 2026-01-01T00:00:00.5Z" ;; esac; done`;
const NONE = '[ "$1" = ps ]';
const RUNNING = docker('running 0 2026-01-01T00:00:00.5Z');

/** What `kplay status` says of hosts that are this machine, whose programs are these scripts. */
const status = async (
  hosts: Readonly<Record<string, Host>>,
  programs: Readonly<Record<string, string>> = {},
  options: readonly string[] = [],
): Promise<readonly string[]> => {
  const members: { id: number; name: string; clientURLs: readonly string[] }[] = [];
  const lines: string[] = [];
  const files: Record<string, string> = { 'data/member/snap/db': '' };
  for (const [index, [name, { etcd, api, nodes }]] of Object.entries(hosts).entries()) {
    const id = index + 1;
    const told = typeof etcd === 'object' ? etcd : undefined;
    const { leader = 1, errors = [], version = '3.5.35' } = told ?? {};
    const says = { header: { member_id: String(id), cluster_id: '7' }, version, errors, ...(leader > 0 && { leader: String(leader) }) };
    const etcdPort = await listen(
      told && (path => [200, JSON.stringify(path === '/members' ? members : path === '/health' ? {} : says)]),
      false,
    );
    const ready = typeof api === 'object' ? api : undefined;
    const served: Readonly<Record<string, object>> = {
      '/version': { gitVersion: 'v1.34.4' },
      '/api/v1': API,
      '/api/v1/nodes': nodeList(nodes),
    };
    const apiPort = await listen(ready && (path => (path in served ? [200, JSON.stringify(served[path])] : ready)), true);
    const login = {
      clusters: [{ name: 'c', cluster: { server: `https://127.0.0.1:${apiPort}`, 'insecure-skip-tls-verify': true } }],
      users: [{ name: 'u', user: { token: 't' } }],
    };
    files[`${name}.conf`] = JSON.stringify({
      ...login,
      contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
      'current-context': 'x',
    });
    if (etcd) members.push({ id, name, clientURLs: [`http://127.0.0.1:${etcdPort}`] });
    lines.push(
      `${name} status_etcd_url=http://127.0.0.1:${etcdPort} kube_api_port=${apiPort} etcd_data_dir='{{ inventory_dir }}/${etcd === 'lost' ? 'lost' : 'data'}'`,
    );
  }
  const group = (part: keyof Host): string[] => [
    part === 'etcd' ? '[etcds]' : '[masters]',
    ...Object.keys(hosts).filter(name => hosts[name]?.[part]),
  ];
  const vars = [
    '[all:vars]',
    'ansible_connection=local',
    'kube_pki=/nowhere/pki',
    'status_certificates=[]',
    'etcd_version=3.5.35',
    'kube_version=1.34.4',
    'status_kubeconfig={{ inventory_dir }}/{{ status_master }}.conf',
  ];
  const dir = folder({ ...files, hosts: [...lines, ...group('etcd'), ...group('api'), ...vars, 'kube_vip=192.0.2.1', ''].join('\n') });
  const bin = join(dir, 'bin');
  mkdirSync(bin);
  for (const [name, script] of Object.entries({ docker: RUNNING, systemctl: '', df: '', ip: '', id: 'echo 0', ...programs })) {
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`);
    chmodSync(join(bin, name), 0o755);
  }
  const { code, stdout } = await kplay(dir, ['status', '-i', 'hosts', ...options], { PATH: `${bin}:${process.env['PATH']}` });
  expect(code).toBe(0);
  return stdout.trimEnd().split('\n');
};
/** The lines below the table: the findings, each with its command. */
const remarks = async (...args: Parameters<typeof status>): Promise<readonly string[]> =>
  (await status(...args)).slice(2 + Object.keys(args[0]).length).map(line => line.trim());

test('healthy members have a leader, and there are no findings', async () => {
  expect(await status({ h1: { etcd: {} }, h2: { etcd: {} }, h3: { etcd: {} } })).toEqual([
    'Desired: Kubernetes 1.34.4, etcd 3.5.35. VIP 192.0.2.1: not on any probed host.',
    'host  etcd           API server  kubelet  node  certificates',
    'h1    3.5.35 leader  -           -        -     -',
    'h2    3.5.35         -           -        -     -',
    'h3    3.5.35         -           -        -     -',
    'No problems found.',
  ]);
});

test('a member that is down is found through its peers', async () => {
  expect((await remarks({ h1: { etcd: {} }, h2: { etcd: {} }, h3: { etcd: 'down' } })).slice(0, 2)).toEqual([
    'critical: etcd has 2 of 3 members up: one more failure loses quorum',
    'kplay run k8s.yaml --tags etcd -i hosts',
  ]);
});

test('--json adds the state and the findings to the event stream', async () => {
  const lines = await status({ h1: { etcd: { errors: ['memberID:1 alarm:CORRUPT {{ not_a_template }}'] } } }, {}, ['--json']);
  const events = lines.map(line => JSON.parse(line) as { readonly type: string });
  expect(events[0]?.type).toBe('run-start');
  expect(events.filter(({ type }) => type === 'status')).toMatchObject([
    {
      state: { hosts: [{ name: 'h1', probe: 'ok', etcd: { version: '3.5.35', leaderId: '1' } }] },
      findings: [
        {
          check: 'etcd-alarms',
          severity: 'critical',
          message: 'etcd member h1 has corrupt data',
          remedy: 'kplay run etcd-replace.yaml -e member=h1 -i hosts',
        },
      ],
    },
  ]);
});

test('an API server that is not ready is reported with its status and its failed checks', async () => {
  const said = await remarks({
    h1: { api: [503, '[+]ping ok\n[-]etcd failed: reason withheld\nreadyz check failed'] },
    h2: { api: [401, '{}'] },
  });
  expect(said).toContain('error: h1: the API server is not ready: /readyz returns 503 (failed: etcd)');
  expect(said).toContain('error: h2: the API server is not ready: /readyz returns 401');
  expect(said).toContain("kplay exec h2 -a 'docker logs --tail 20 kube-apiserver' -i hosts");
});

const SELF = "exec h1 -a 'docker logs --tail 20 etcd'";
test.for<[remark: string, when: string, command: string, programs: Readonly<Record<string, string>>]>([
  [
    'critical: h1: etcd is not running (exited)',
    'its container is stopped',
    "exec h1 -a 'docker start etcd'",
    { docker: docker('exited 0 2026-01-01T00:00:00Z') },
  ],
  ['critical: h1: etcd is crash-looping', 'Docker waits to start it', SELF, { docker: docker('restarting 7 2026-01-01T00:00:00Z') }],
  ['critical: h1: etcd is crash-looping', 'it runs at the moment', SELF, { docker: docker('running 7 $(date -u +%FT%TZ)') }],
  [
    'critical: h1: etcd is crash-looping',
    'systemd waits to start it',
    "exec h1 -a 'journalctl -n 20 -u etcd'",
    {
      docker: NONE,
      systemctl: 'printf "Id=etcd.service\\nLoadState=loaded\\nActiveState=activating\\nSubState=auto-restart\\nNRestarts=9\\n"',
    },
  ],
  [
    'critical: h1: etcd is not running (failed)',
    'its unit failed',
    "exec h1 -a 'systemctl start etcd'",
    { docker: NONE, systemctl: 'printf "Id=etcd.service\\nLoadState=loaded\\nActiveState=failed\\nSubState=failed\\n"' },
  ],
  [
    'critical: h1: Docker is not responding, so the state of its containers is\nunknown',
    'it is stopped',
    "exec h1 -a 'systemctl status docker'",
    { docker: 'exit 1' },
  ],
  [
    'critical: h1: /var is 97% full',
    'df says so',
    "exec h1 -m shell -a 'du -xh /var | sort -h | tail'",
    { df: 'printf "Filesystem blocks Used Available Capacity Mounted\\n/dev/x 100 97 3 97%% /var\\n"' },
  ],
])('%s: %s', async ([remark, , command, programs]) => {
  expect(await remarks({ h1: { etcd: {} } }, programs)).toEqual([...remark.split('\n'), `kplay ${command} -i hosts`]);
});

test('a member that lost its data is not to be started by hand', async () => {
  const exited = { docker: docker('exited 0 2026-01-01T00:00:00Z') };
  expect(await remarks({ h1: { etcd: {} }, h2: { etcd: {} }, h3: { etcd: 'lost' } }, exited)).toContain(
    'critical: h3: the etcd data directory is empty: do not start etcd manually',
  );
  // Who is not root does not see any.
  const said = await remarks({ h1: { etcd: {} }, h2: { etcd: {} }, h3: { etcd: 'lost' } }, { ...exited, id: 'echo 1000' });
  expect(said.join(' ')).not.toMatch(/data directory is empty/);
});

test('a host without any component gets the command that installs the cluster', async () => {
  expect(await remarks({ h1: { etcd: 'down', api: 'down' } }, { docker: NONE })).toEqual([
    'error: no cluster components are installed on h1',
    'kplay run site.yaml -i hosts',
  ]);
});

test('Nodes are listed through any control plane node that is ready', async () => {
  const nodes = { m2: { ready: false }, m3: { ready: true, unschedulable: true } };
  const said = await status({ m1: { api: 'down' }, m2: { api: [200, 'ok'], nodes }, m3: { api: [503, ''] } });
  expect(said.slice(2).filter(line => !line.startsWith(' '))).toEqual([
    'm1    -     down        -        -                -',
    'm2    -     1.34.4      1.34.4   NotReady         -',
    'm3    -     1.34.4      1.34.4   Ready, cordoned  -',
    'critical: the VIP 192.0.2.1 is not assigned to any host',
    'error: m1: the API server is running but not responding',
    'error: m3: the API server is not ready: /readyz returns 503',
    'error: m2: the Node is NotReady',
    'error: m1: not registered as a Node',
    'warning: m3: the Node is cordoned',
  ]);
});
