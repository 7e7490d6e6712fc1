import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { folder, kplay } from '../cli/_kplay.ts';

const ROLES = join(import.meta.dirname, '../../playbooks/roles');

/** SSH goes over a management network; the cluster has another one. */
const INVENTORY = `
[etcds]
a ansible_host=a.mgmt.example node_address=10.0.0.11
b ansible_host=192.168.0.12 node_address=10.0.0.12
c ansible_host=10.0.0.13
[masters:children]
etcds
[etcds:vars]
etcd_version=3.6.16
[all:vars]
kube_defaults=2
kube_version=1.36.8
kube_vip=10.0.0.100
node_interface=eno1
`;

/** A template of a role, or any text, with the variables that the role has on host b. */
const render = async (role: string, template: string, vars: object = {}): Promise<string> => {
  const cwd = folder({ hosts: INVENTORY, 'text.j2': template });
  const files = [...new Set(['cluster', 'component', role])].flatMap(name => globSync(join(ROLES, name, '{defaults,vars}/main.yml')));
  const inInventory = /^(kube_defaults|kube_vip|node_address|node_interface)$/;
  const known = files
    .flatMap(file => Object.entries(parse(readFileSync(file, 'utf8')) as object))
    .filter(([name]) => !inInventory.test(name));
  const file = template.endsWith('.j2') ? join(ROLES, role, 'templates', template) : 'text.j2';
  const extra = JSON.stringify({ ...Object.fromEntries(known), ...vars });
  const { stdout, stderr } = await kplay(cwd, ['render', file, '-i', 'hosts', '--host', 'b', '-e', extra]);
  expect(stderr).toBe('');
  return stdout;
};

describe("a host's cluster address has one source", () => {
  test('etcd listens there and on the loopback only, with TLS', async () => {
    const line = await render('etcd', 'etcd-command.j2', { etcd_cluster_state: 'new' });
    expect(line).toContain('--net=host');
    expect(line).toContain('gcr.io/etcd-development/etcd:v3.6.16');
    expect(line).toContain('-listen-client-urls https://127.0.0.1:2379,https://10.0.0.12:2379 ');
    expect(line).toContain('-initial-advertise-peer-urls https://10.0.0.12:2380 ');
    expect(line).toContain('-initial-cluster a=https://10.0.0.11:2380,b=https://10.0.0.12:2380,c=https://10.0.0.13:2380 ');
    expect(line).not.toMatch(/0\.0\.0\.0|-p |192\.168|mgmt/);
  });

  test('API servers, HAProxy and keepalived use it', async () => {
    const flags = await render('masters', 'apiserver.j2');
    expect(flags).toContain('--etcd-servers=https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379');
    expect(await render('loadbalancer', 'haproxy.cfg.j2')).toContain('server a 10.0.0.11:6443\n  server b 10.0.0.12:6443');
    expect(await render('loadbalancer', 'keepalived.conf.j2')).toMatch(
      /unicast_src_ip 10.0.0.12\s+unicast_peer {\s+10.0.0.11\s+10.0.0.13\s+}/,
    );
  });
});

test.for([
  [['a', 'b'], 2, true],
  [['b'], 2, false],
  [['b'], 1, true],
])('HAProxy for the API servers %s with kube_defaults=%i runs health checks: %s', async ([masters, defaults, isChecked]) => {
  const config = await render('loadbalancer', 'haproxy.cfg.j2', { kube_masters: masters, kube_defaults: defaults });
  expect(config.includes('default-server check')).toBe(isChecked);
});

test('etcd takes flags in Docker', async () => {
  const vars = { etcd_cluster_state: 'new', etcd_variant: 'docker', kube_flags: { etcd: { 'quota-backend-bytes': 8 } } };
  expect(await render('etcd', 'etcd-command.j2', vars)).toMatch(/-initial-cluster-state new --quota-backend-bytes=8\n/);
});

test("a rollback changes the images' version, whatever kube_version is", async () => {
  const image = "{{ kube_images['kube-scheduler'] }}";
  expect(await render('masters', image, { kube_release: '1.35.4' })).toBe('registry.k8s.io/kube-scheduler:v1.35.4');
  expect(await render('masters', image, { kube_release: '1.35.4', kube_defaults: 1, registry: 'r' })).toBe('r/root/hyperkube:v1.35.4');
});

test('HAProxy checks API servers with a client certificate where they refuse anonymous requests', async () => {
  const certificate = 'default-server crt /etc/kubernetes/pki/apiserver-kubelet-client.crt';
  const hardened = { kube_flags: { 'kube-apiserver': { 'anonymous-auth': false } } };
  expect(await render('loadbalancer', 'haproxy.cfg.j2', hardened)).toContain(certificate);
  expect(await render('loadbalancer', 'haproxy.cfg.j2')).not.toContain(certificate);
});

test("keepalived never manages a control plane node's own address", async () => {
  const managed = "{{ 'keepalived' in kube_master_probes }}";
  expect([await render('cluster', managed), await render('cluster', managed, { kube_vip: '10.0.0.11' })]).toEqual(['True', 'False']);
});

test("pods get the host's real DNS servers behind systemd-resolved, and the systemd cgroup driver", async () => {
  const stdout_lines = ['/etc/resolv.conf:nameserver 127.0.0.53', '/run/systemd/resolve/resolv.conf:nameserver 10.0.0.2'];
  expect(parse(await render('node', 'kubelet.yaml.j2', { node_resolvers: { stdout_lines } }))).toMatchObject({
    resolvConf: '/run/systemd/resolve/resolv.conf',
    cgroupDriver: 'systemd',
  });
  expect(await render('coredns', 'Corefile.j2', { coredns_resolvers: { results: [{ stdout_lines }, { unreachable: true }] } })).toContain(
    'forward . 10.0.0.2\n',
  );
});

test("a node's pod subnet may be smaller than a /24", async () => {
  const content = Buffer.from('FLANNEL_SUBNET=10.244.0.129/26\nFLANNEL_MTU=1450\n').toString('base64');
  expect(await render('flannel', 'conflist.j2', { flannel_env: { content } })).toContain('"subnet": "10.244.0.128/26"');
});

test('no health check of the cluster goes through a proxy', () => {
  const files = globSync(join(ROLES, '{cluster,component,etcd,masters,migrate,node,preflight,smoke,status}/{tasks,templates,files}/*'));
  const texts = files.map(file => [file, readFileSync(file, 'utf8')] as const);
  const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  const proxied = texts.filter(
    ([, text]) => count(text, /^ +uri:$/gm) !== count(text, /^ +use_proxy: false$/gm) || /\bcurl -(?!.*--noproxy)/.test(text),
  );
  expect(texts.length).toBeGreaterThan(50);
  expect(proxied.map(([file]) => file)).toEqual([]);
});

test("snapshots are kept beside the inventory, not in kplay's installation", async () => {
  expect(await render('cluster', '{{ etcd_backup_to == inventory_dir ~ "/backups" }}')).toBe('True');
});

test("a process of the same name in a user's pod is not taken for the component", async () => {
  const [system, user] = ['a'.repeat(32), '0badc0de-0000-4000-8000-000000000001'];
  const root = folder({
    'proc/1/cgroup': '0::/system.slice/kube-proxy.service\n',
    'proc/2/cgroup': `0::/kubepods/besteffort/pod${system}/c\n`,
    'proc/3/cgroup': `0::/kubepods.slice/kubepods-pod${user.replaceAll('-', '_')}.slice/c.scope\n`,
    ...Object.fromEntries([1, 2, 3].map(pid => [`proc/${pid}/cmdline`, 'kube-proxy\0'])),
    [`var/log/pods/kube-system_kube-proxy-b_${system}/0.log`]: '',
    [`var/log/pods/shop_kube-proxy_${user}/0.log`]: '',
  });
  const own = (await render('component', 'own-pids.sh.j2')).replace(/\/(proc|var\/log)\//g, `${root}/$1/`);
  expect(execFileSync('sh', ['-c', `pidof() { echo 1 2 3; }\n${own}\nown kube-proxy`], { encoding: 'utf8' })).toBe('1\n2\n');
});

test("the smoke test does not wait for CoreDNS where DNS is not one of kplay's layers", async () => {
  const cwd = folder({ hosts: INVENTORY, 'p.yml': JSON.stringify([{ hosts: 'a', gather_facts: false, roles: [join(ROLES, 'smoke')] }]) });
  const options = ['-c', 'local', '-e', '{"kube_layers": ["network"]}', '--start-at-task', "Test the cluster's DNS"];
  const { stdout } = await kplay(cwd, ['run', '-i', 'hosts', 'p.yml', ...options]);
  expect(stdout).toMatch(/ok=0 +changed=0 +unreachable=0 +failed=0 +skipped=1 /);
  expect(readFileSync(join(ROLES, 'smoke/tasks/main.yml'), 'utf8')).not.toMatch(/coredns/i);
});

test('a migration keeps multicast VRRP until all hosts switch together', async () => {
  const conf = (vars: object): Promise<string> => render('loadbalancer', 'keepalived.conf.j2', vars);
  expect(await conf({ preflight_migrates: true })).not.toContain('unicast');
  expect(await conf({})).toMatch(/garp_master_refresh 5\s+unicast_src_ip/);
});
