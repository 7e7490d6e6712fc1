import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DEFAULT_VERSIONS } from '../../../src/cluster/artifacts/table.ts';
import { GITIGNORE, inventoryText, missingIgnores } from '../../../src/cluster/init/inventory-file.ts';
import { planLayout, type SurveyedHost } from '../../../src/cluster/init/layout.ts';
import { chooseRanges, DEFAULT_POD_CIDR, DEFAULT_SERVICE_CIDR } from '../../../src/cluster/init/ranges.ts';
import { type InitOptions, initRequest } from '../../../src/cluster/init/request.ts';
import { type Cidr, overlaps, parseCidr } from '../../../src/cluster/ipv4.ts';
import { preflight } from '../../../src/cluster/preflight/preflight.ts';
import { parseIni } from '../../../src/inventory/ini.ts';
import { addressOf, nic, reportOf } from '../preflight/_hosts.ts';

const VIP = { vip: '10.0.0.100' };
const server = (number: number, changes: Partial<SurveyedHost> = {}, hostname = `h${number}`): SurveyedHost => ({
  host: addressOf(number),
  port: undefined,
  user: 'root',
  sshAddress: addressOf(number),
  clockOffset: 0,
  report: reportOf(nic('eno1', addressOf(number), 20), { hostname }),
  ...changes,
});
const servers = (count: number): SurveyedHost[] => Array.from({ length: count }, (_, i) => server(i + 1));
const layoutOf = (hosts: readonly SurveyedHost[], options: InitOptions = {}) =>
  planLayout(initRequest('prod', hosts.length, options), hosts);

/** The written inventory as kplay reads it. */
const written = (hosts: readonly SurveyedHost[], options: InitOptions = {}, connection = {}, appended = '') => {
  const entries = parseIni(
    inventoryText(initRequest('prod', hosts.length, options), layoutOf(hosts, options), connection) + appended,
    'prod',
  );
  const lines = entries.filter(entry => entry.kind === 'hosts');
  return {
    group: (name: string) => lines.filter(({ group }) => group === name).flatMap(({ names }) => names),
    host: (name: string) => Object.fromEntries(lines.filter(({ names }) => names.includes(name)).flatMap(({ vars }) => [...vars])),
    vars: Object.fromEntries(entries.flatMap(entry => (entry.kind === 'var' && entry.group === 'all' ? [[entry.name, entry.value]] : []))),
  };
};

test.for([
  [1, {}, 'h1', 'h1'],
  [2, {}, 'h1', 'h1 h2'],
  [3, VIP, 'h1 h2 h3', 'h1 h2 h3'],
  [3, { controlPlanes: 1 }, 'h1', 'h1 h2 h3'],
  [4, VIP, 'h1 h2 h3', 'h4'],
  [5, { ...VIP, controlPlanes: 5 }, 'h1 h2 h3 h4 h5', 'h1 h2 h3 h4 h5'],
] as const)('the groups of %i hosts with %j', ([count, options, controlPlane, nodes]) => {
  const { group } = written(servers(count), options);
  expect(['masters', 'etcds', 'nodes'].map(name => group(name).join(' '))).toEqual([controlPlane, controlPlane, nodes]);
  expect(preflight(layoutOf(servers(count), options))).toEqual([]);
});

test('the usual inventory has only what is needed, and appended lines are variables of all hosts', () => {
  const { vars, host } = written(servers(3), VIP, {}, 'artifact_mirror=https://mirror.example.test\n');
  expect(host('h2')).toEqual({ ansible_host: '10.0.0.12' });
  expect(vars).toEqual({
    kube_defaults: 2,
    kube_hardening: 'true',
    kube_network: 'flannel',
    kube_version: DEFAULT_VERSIONS.kubernetes,
    etcd_version: DEFAULT_VERSIONS.etcd,
    etcd_tls: 'true',
    kube_vip: '10.0.0.100',
    ansible_user: 'root',
    artifact_mirror: 'https://mirror.example.test',
  });
});

test('300 hosts get a pod range that holds them', () => {
  expect(written(servers(300), VIP).vars).toMatchObject({ kube_pod_cidr: '10.244.0.0/14' });
  expect(preflight(layoutOf(servers(300), VIP))).toEqual([]);
});

test('different users, a port, and SELinux', () => {
  const report = reportOf(nic('eno1', '10.0.0.12'), { hostname: 'h2', isSelinuxEnforcing: true });
  const { host, vars } = written([server(1), server(2, { user: String.raw`CORP\o'neil`, port: 2222, report })]);
  expect(host('h1')).toMatchObject({ ansible_user: 'root' });
  expect(host('h2')).toMatchObject({ ansible_user: String.raw`CORP\o'neil`, ansible_port: 2222 });
  expect(vars).toMatchObject({ host_selinux: 'permissive' });
});

test('SSH arguments are read back as they were typed', () => {
  fc.assert(
    fc.property(
      fc.constantFrom('-o ', '"', "'", '/', ' '),
      fc.string({ unit: fc.constantFrom(...'a =#"\'\\%\n\té[1]') }),
      (start, rest) => {
        const args = start + rest;
        expect(written(servers(1), {}, { ansible_ssh_common_args: args }).vars['ansible_ssh_common_args']).toBe(args);
      },
    ),
  );
});

const TWO_NETWORKS = `${nic('mgmt0', '192.168.1.11')}\n${nic('bond0', '10.0.0.11')}\nroute default via 192.168.1.1 dev mgmt0`;
const ROUTED = `${nic('mgmt0', '192.168.1.11')}\n${nic('bond0', '10.5.0.11')}\nroute 10.0.0.0/12 via 10.5.0.1 dev bond0`;
test.for([
  ['a DNS name', 'a.example.test', '10.0.0.11', TWO_NETWORKS, {}, '10.0.0.11'],
  ['NAT', '198.51.100.7', '192.168.1.11', TWO_NETWORKS, {}, '192.168.1.11'],
  ['a tunnel to the loopback', 'localhost', '127.0.0.1', TWO_NETWORKS, {}, '192.168.1.11'],
  ['a management network and a VIP', '192.168.1.11', '192.168.1.11', TWO_NETWORKS, VIP, '10.0.0.11'],
  ['a VIP behind a router', '192.168.1.11', '192.168.1.11', ROUTED, VIP, '10.5.0.11'],
  ['--network', '192.168.1.11', '192.168.1.11', TWO_NETWORKS, { network: '10.0.0.0/8' }, '10.0.0.11'],
] as const)('node_address with %s', ([, host, sshAddress, network, options, address]) => {
  const surveyed = server(1, { host, sshAddress, report: reportOf(network, { hostname: 'h1' }) });
  expect(written([surveyed], options).host('h1')).toEqual({ ansible_host: host, node_address: address });
});

test('all hosts outside --network are named', () => {
  expect(() => layoutOf(servers(2), { network: '172.16.0.0/12' })).toThrow(
    expect.objectContaining({ code: 'E_INVENTORY', detail: '10.0.0.11 has 10.0.0.11\n10.0.0.12 has 10.0.0.12' }),
  );
});

test('names come from hostnames, then DNS names, then addresses', () => {
  const hosts = [
    server(1, {}, 'Rack1.Example.test'),
    server(2, {}, 'localhost.localdomain'),
    server(3, { host: 'c.example.test' }, 'ubuntu'),
    server(4, {}, 'ubuntu'),
  ];
  expect(layoutOf(hosts, VIP).hosts.map(({ name }) => name)).toEqual([
    'rack1.example.test',
    'node-10-0-0-12',
    'c.example.test',
    'node-10-0-0-14',
  ]);
});

test('whatever hosts call themselves, their names are valid, unique and no group', () => {
  const name = fc.oneof(fc.string(), fc.constantFrom('a', 'A', 'localhost', 'nodes', 'all', '7', 'a_b', 'node-10-0-0-11', 'x'.repeat(64)));
  fc.assert(
    fc.property(fc.array(fc.tuple(name, fc.constantFrom('a', 'nodes', '10.0.0.11')), { minLength: 1, maxLength: 6 }), pairs => {
      const hosts = pairs.map(([hostname, host], i) => server(i + 1, { host }, hostname));
      const { group } = written(hosts, { controlPlanes: 1 });
      const names = new Set([...group('masters'), ...group('nodes')]);
      expect(names.size).toBe(hosts.length);
      for (const one of names) expect(one).toMatch(/^(?!(localhost|nodes|all|\d+)$)[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$/);
    }),
  );
});

test('the ranges avoid the networks and each other, and hold the nodes', () => {
  const network = fc
    .tuple(fc.constantFrom('10.244', '10.96', '10.255', '10.0', '172.31', '192.168'), fc.nat(255), fc.integer({ min: 8, max: 32 }))
    .map(([start, third, prefix]): Cidr => parseCidr(`${start}.${third}.0/${prefix}`)!);
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 2000 }), fc.array(network), (nodes, networks) => {
      const { pods, services } = chooseRanges(nodes, networks);
      expect([services, ...networks].filter(one => overlaps(one, pods))).toEqual([]);
      expect(networks.filter(one => overlaps(one, services))).toEqual([]);
      expect(2 ** (24 - pods.prefix)).toBeGreaterThanOrEqual(nodes);
    }),
  );
});

test('the ranges that are left unwritten are the defaults of role cluster', () => {
  const defaults = readFileSync('playbooks/roles/cluster/defaults/main.yml', 'utf8');
  expect(defaults).toContain(`\nkube_pod_cidr: ${DEFAULT_POD_CIDR}\n`);
  expect(defaults).toContain(`\nkube_service_cidr: ${DEFAULT_SERVICE_CIDR}\n`);
});

test('what a .gitignore lacks', () => {
  expect(missingIgnores(GITIGNORE)).toEqual([]);
  expect(missingIgnores('/pki\r\n# backups/\n*.conf\n')).toEqual(['backups/', '*.kubeconfig']);
});

test('a login other than root becomes root on the hosts, and not on the controller', () => {
  const becomeGroups = (user: string): readonly string[] =>
    parseIni(inventoryText(initRequest('prod', 1, {}), layoutOf([server(1, { user })]), {}), 'prod').flatMap(entry =>
      entry.kind === 'var' && entry.name === 'ansible_become' ? [entry.group] : [],
    );
  expect([becomeGroups('root'), becomeGroups('ubuntu')]).toEqual([[], ['kube_hosts']]);
});
