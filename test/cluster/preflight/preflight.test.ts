import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../../src/cluster/preflight/cluster.ts';
import { planProbes } from '../../../src/cluster/preflight/connectivity.ts';
import { CHECKS, findingLines } from '../../../src/cluster/preflight/finding.ts';
import { clockOffset } from '../../../src/cluster/preflight/inspection.ts';
import { preflight } from '../../../src/cluster/preflight/preflight.ts';
import { addressOf, clusterOf, type HostChanges, hostOf, nic } from './_hosts.ts';

const OLD = { defaults: 1, pattern: 'docker', registry: 'registry.example.test', kubeVersion: '1.33.4' };
const MEMBER = { isMember: true, defaults: 2 };
const CGROUP1 = { cgroup2Controllers: undefined };
const hostsUpTo = (count: number, changes: HostChanges = {}) => Array.from({ length: count }, (_, i) => hostOf(i + 1, changes));
/** Four hosts, of which the first is changed. */
const withHost = (changes: HostChanges, cluster: Partial<Cluster> = {}): Cluster =>
  clusterOf([hostOf(1, changes), ...hostsUpTo(4).slice(1)], cluster);
const found = (cluster: Cluster): readonly string[] => [
  ...new Set(preflight(cluster).map(({ severity, check }) => `${severity} ${check}`)),
];
const blocked = (to: number): HostChanges => ({
  connectivity: { blocked: [{ address: addressOf(to), port: 2380, why: 'timed out' }], vipHolder: undefined, isUnchecked: false },
});

type Case = readonly [what: string, host: HostChanges, cluster: Partial<Cluster>, finding?: string];
const CASES: readonly Case[] = [
  ['fresh hosts', {}, {}],
  ['fresh hosts with defaults 1', {}, OLD],
  ['tenants with enforced policies', {}, { network: 'flannel', hasTenants: true }],
  ['tenants with another CNI plugin', {}, { network: 'none', hasTenants: true, layers: ['loadbalancer'] }],
  ['tenants without enforced policies', {}, { hasTenants: true }, 'error network'],
  ['no network, but its layer', {}, { network: 'none' }, 'error network'],
  ['enforced policies with defaults 1', {}, { ...OLD, network: 'flannel' }, 'error network'],
  ['tenants with Cilium', {}, { network: 'cilium', hasTenants: true }],
  ['Cilium with defaults 1', {}, { ...OLD, network: 'cilium' }, 'error network'],
  ['Cilium on an old kernel', { report: { kernel: '5.4.0-216-generic' } }, { network: 'cilium' }, 'error kernel'],
  ['Cilium that stays', { report: { ...MEMBER, podNetwork: 'cilium' } }, { network: 'cilium' }],
  ["Cilium's own routes", { network: 'route 10.244.2.0/24 via 10.244.1.7 dev cilium_host proto kernel' }, { network: 'cilium' }],
  ['flannel that gets policies', { report: { ...MEMBER, podNetwork: 'flannel' } }, { network: 'flannel' }],
  ['flannel without kube_network', { report: { ...MEMBER, podNetwork: 'flannel' } }, {}],
  ['a change to Cilium', { report: { ...MEMBER, podNetwork: 'flannel' } }, { network: 'cilium' }, 'error network-change'],
  ['a change to flannel', { report: { ...MEMBER, podNetwork: 'cilium' } }, { network: 'flannel' }, 'error network-change'],
  ['Cilium without kube_network', { report: { ...MEMBER, podNetwork: 'cilium' } }, {}, 'error network-change'],
  ['Cilium that the user takes over', { report: { ...MEMBER, podNetwork: 'cilium' } }, { network: 'none', layers: ['loadbalancer'] }],
  ['a pool of unused addresses', {}, { loadBalancerPool: ['10.0.0.200-10.0.0.220', 'fd00::/120'] }],
  ['a pool with the VIP', {}, { loadBalancerPool: ['10.0.0.96/28'] }, 'error metallb'],
  ['a pool with a host', {}, { loadBalancerPool: [addressOf(4)] }, 'error metallb'],
  ["a pool with a host's IPv6 address", { settings: { addressIpv6: 'fd00::11' } }, { loadBalancerPool: ['fd00::/120'] }, 'error metallb'],
  ['only an IPv6 Service CIDR', {}, { serviceCidrIpv6: 'fd00:96::/112' }, 'error dual-stack'],
  ['a pod CIDR that grows', { report: { ...MEMBER, podCidrs: ['10.244.0.0/17'] } }, {}],
  ['another pod CIDR', { report: { ...MEMBER, podCidrs: ['10.200.0.0/16'] } }, {}, 'error cidr-change'],
  ['the removal of dual stack', { report: { ...MEMBER, podCidrs: ['10.244.0.0/16', 'fd00::/56'] } }, {}, 'error cidr-change'],
  ['no root', { report: { isRoot: false } }, {}, 'error root'],
  ['no systemd', { report: { hasSystemd: false } }, {}, 'error os'],
  ['no package manager', { report: { packageManager: undefined } }, {}, 'error os'],
  ['no package manager, but a runtime', { report: { packageManager: undefined, containerdVersion: '1.7.24' } }, OLD],
  ['no ip command', { report: { hasIpCommand: false, addresses: [], routes: [] } }, {}, 'error os'],
  ['RISC-V', { report: { machine: 'riscv64' } }, {}, 'error architecture'],
  ["RISC-V with the user's images", { report: { machine: 'riscv64' } }, OLD],
  ['an old kernel', { report: { kernel: '4.18.0-553.el8_10.x86_64' } }, {}, 'warning kernel'],
  ['no vxlan', { report: { modules: ['overlay', 'br_netfilter'] } }, {}, 'error kernel-modules'],
  ["no vxlan with the user's network", { report: { modules: ['overlay', 'br_netfilter'] } }, { layers: ['loadbalancer', 'proxy'] }],
  ['RHEL 10 before kernel-modules-extra', { report: { modules: ['overlay', 'vxlan'], packageManager: 'dnf', osVersion: '10.1' } }, {}],
  ['cgroup v1 at 1.34', { report: CGROUP1 }, { kubeVersion: '1.34.3' }],
  ['cgroup v1 at 1.35', { report: CGROUP1 }, { kubeVersion: '1.35.0' }, 'error cgroups'],
  ['cgroup v1 that is allowed', { report: CGROUP1, settings: { failCgroupV1: false } }, {}],
  ['cgroup v1 on a host with only etcd', { report: CGROUP1, isNode: false, isControlPlane: false }, {}],
  ["cgroup v1 that kubeadm's kubelet allows", { report: { ...CGROUP1, kubeletAllowsCgroup1: true } }, { pattern: 'adopted' }],
  ['no memory controller', { report: { cgroup2Controllers: ['cpu', 'cpuset', 'pids'] } }, {}, 'error cgroups'],
  ['too old a containerd to install', {}, { containerdVersion: '2.2.9' }, 'error containerd'],
  ['an old containerd that is replaced', { report: { containerdVersion: '1.4.13' } }, {}],
  ["Debian 12's containerd at 1.33", { report: { containerdVersion: '1.6.20' } }, OLD],
  ["Debian 12's containerd at 1.36", { report: { containerdVersion: '1.6.20' } }, { ...OLD, kubeVersion: '1.36.1' }, 'warning containerd'],
  ['containerd without CRI v1', { report: { containerdVersion: '1.4.13' } }, OLD, 'error containerd'],
  ['swap that is turned off', { report: { hasSwap: true } }, {}],
  ['swap that stays', { report: { hasSwap: true }, settings: { turnsSwapOff: false } }, {}, 'error swap'],
  ['swap that is allowed', { report: { hasSwap: true }, settings: { turnsSwapOff: false, failSwapOn: false } }, {}],
  ['SELinux', { report: { isSelinuxEnforcing: true } }, {}, 'error selinux'],
  ['SELinux that becomes permissive', { report: { isSelinuxEnforcing: true }, settings: { makesSelinuxPermissive: true } }, {}],
  ['a full disk', { report: { freeMb: 1999 } }, {}, 'error disk'],
  ['a clock that is behind', { clockOffset: -6 }, {}, 'error clock'],
  ['a member with older defaults', { report: { isMember: true } }, {}, 'error defaults'],
  ['a member that is being migrated', { report: { isMember: true } }, { migrates: true }],
  ['a member with newer defaults', { report: MEMBER }, { ...OLD, migrates: true }, 'error defaults'],
  ['NAT', { address: '198.51.100.7' }, {}, 'error node-address'],
  ['NAT with defaults 1', { address: '198.51.100.7', settings: { nodeInterface: 'eno1' } }, OLD, 'warning node-address'],
  ['a name for an API server to advertise', { address: 'a.test', settings: { nodeInterface: 'eno1' } }, OLD, 'error node-address'],
  ['a shared address', { address: addressOf(2), network: nic('eno2', addressOf(2)) }, {}, 'error node-address'],
  ['a missing interface', { settings: { etcdInterface: 'eth0' } }, {}, 'error interface'],
  ['a port in use', { report: { listeningPorts: [22, 6443] } }, {}, 'error port-in-use'],
  ["a member's own ports", { report: { ...MEMBER, listeningPorts: [6443] } }, {}],
  ['a blocked port', blocked(2), {}, 'error port-blocked'],
  ['a VIP behind a router', {}, { vip: '10.9.0.100' }, 'error vip'],
  ["a control plane node's address as VIP", {}, { vip: addressOf(2) }, 'error vip'],
  ["a worker's address as VIP", {}, { vip: addressOf(4) }, 'error vip'],
  ["the user's load balancer", {}, { vip: 'api.example.test', layers: ['proxy', 'network'] }],
  ['a VIP that answers', { connectivity: { blocked: [], vipHolder: '02:00:00:00:00:01', isUnchecked: false } }, {}, 'error vip-in-use'],
  ['a VIP on a new host', { network: nic('eno1', '10.0.0.100', 32) }, {}, 'error vip-in-use'],
  ['a VIP on a member', { network: nic('eno1', '10.0.0.100', 32), report: MEMBER }, {}],
  ["the user's keepalived", { report: { keepalivedConfigs: ['/etc/keepalived/keepalived.conf'] } }, {}, 'error keepalived'],
  ["kplay's keepalived", { report: { keepalivedConfigs: ['/etc/kplay-traffic/keepalived.conf'] } }, {}],
  ['pods in the range of services', {}, { podCidr: '10.96.0.0/12' }, 'error cidr'],
  ["pods in a host's network", { network: nic('eno2', '10.244.3.4') }, {}, 'error cidr'],
  ['a route into the service range', { network: 'route 10.96.8.0/24 via 10.0.0.2 dev eno1' }, {}, 'error cidr'],
  ['a route to all of 10/8', { network: 'route 10.0.0.0/8 via 10.0.0.2 dev eno1' }, {}, 'warning cidr'],
  ["flannel's leftovers", { network: `${nic('cni0', '10.244.1.1')}\nroute 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink` }, {}],
  ["Calico's routes on a member", { network: 'route 10.244.7.0/26 via 10.0.0.12 dev eno1 proto bird', report: MEMBER }, {}],
  ['too small a pod range', {}, { podCidr: '10.244.0.0/23' }, 'error cidr'],
  ['a small pod range with smaller parts', {}, { podCidr: '10.244.0.0/23', nodePrefix: 26 }],
  ['an unknown pattern', {}, { pattern: 'podman' }, 'error pattern'],
  ['an upper-case name', { nodeName: 'H1' }, {}, 'error node-name'],
  ['a shared name', { nodeName: 'h2' }, {}, 'error node-name'],
  ['two etcd members', { isEtcd: false }, {}, 'error etcd-count'],
  ['two etcd members on the way to three', { isEtcd: false }, { operation: 'join' }],
  ['plain etcd', {}, { ...OLD, etcdTls: false }, 'warning etcd-tls'],
  ['etcd that runs without TLS', { report: { ...MEMBER, hasEtcdData: true, etcdUrls: ['http://10.0.0.11:2379'] } }, {}, 'error etcd-tls'],
  ["a plain etcd in a user's pod", { report: { ...MEMBER, hasEtcdData: true, etcdUrls: ['http://10.244.1.9:2379'] } }, {}],
  ['no registry', {}, { ...OLD, registry: '' }, 'error registry'],
  ['no registry for an adopted cluster', {}, { ...OLD, registry: '', pattern: 'adopted' }],
  ['a plain registry', {}, { ...OLD, isRegistryPlainHttp: true }, 'warning registry'],
  ['an unreachable source', { artifactProblems: [{ problem: 'no route', remedy: 'set a proxy' }] }, {}, 'error artifacts'],
];

test.for(CASES)('%s', ([, host, cluster, finding]) => {
  expect(found(withHost(host, cluster))).toEqual(finding === undefined ? [] : [finding]);
});

test('all problems of all hosts come at once, and hosts with the same problem share a line', () => {
  const hosts = [
    hostOf(1, { clockOffset: 60, report: CGROUP1 }),
    hostOf(2, { report: { ...CGROUP1, listeningPorts: [2379, 10250] } }),
    hostOf(3),
  ];
  expect(findingLines(preflight(clusterOf(hosts, { pattern: 'podman' }))).map(line => line.replace(/\. Fix: .+/, ''))).toEqual([
    'inventory: kube_pattern is docker, systemd, systemd-docker, static-pods or self-hosted, and not podman [pattern]',
    "h1: the clock of h1 is 60 s off the controller's, which breaks certificates and leases [clock]",
    'h1, h2: the host uses cgroup v1, on which the kubelet of Kubernetes 1.37.3 does not start [cgroups]',
    'h2: port 2379, 10250 is already in use [port-in-use]',
  ]);
});

test('an ignored check only warns', () => {
  const findings = preflight(withHost({ clockOffset: 9, report: { freeMb: 1 } }), ['disk']);
  expect(findings.map(({ check, severity }) => [check, severity])).toEqual([
    ['clock', 'error'],
    ['disk', 'warning'],
  ]);
});

test('a single control plane node serves the API on its own address', () => {
  expect(found(clusterOf([hostOf(1), hostOf(4)], { vip: addressOf(1) }))).toEqual([]);
});

describe('a cluster that runs', () => {
  test('is not refused for what only new hosts must have', () => {
    const report = { isMember: true, hasSystemd: false, modules: [], isSelinuxEnforcing: true, kernel: '4.19.0' };
    const hosts = hostsUpTo(4, { report, address: 'same.example.test', settings: { nodeInterface: 'eno1', etcdInterface: 'eth0' } });
    const findings = preflight(clusterOf(hosts, { ...OLD, registry: '', etcdTls: false, podCidr: '10.0.0.0/8' }));
    expect(findings.length).toBeGreaterThan(20);
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('gets no warning and no probe in the usual case', () => {
    const report = { isMember: true, containerdVersion: '1.6.20', ...CGROUP1 };
    const cluster = clusterOf(hostsUpTo(6, { report, network: nic('docker0', '172.17.0.1', 16) }), { ...OLD, isRegistryPlainHttp: true });
    expect(preflight(cluster)).toEqual([]);
    expect(planProbes(cluster).size).toBe(0);
  });

  test.for([
    ['1.34.3', { ...CGROUP1, containerdVersion: '1.6.20' }, []],
    ['1.35.4', CGROUP1, ['error cgroups']],
    ['1.35.4', { containerdVersion: '1.7.24' }, ['warning containerd']],
    ['1.38.0', { containerdVersion: '1.7.28' }, ['error containerd']],
    ['1.38.0', { containerdVersion: '2.3.0' }, []],
  ] as const)('is checked before an upgrade to %s with %j', ([kubeVersion, report, findings]) => {
    const hosts = hostsUpTo(3, { report: { isMember: true, ...report } });
    expect(found(clusterOf(hosts, { ...OLD, operation: 'upgrade', kubeVersion }))).toEqual(findings);
  });
});

describe('connectivity', () => {
  test('the probes grow linearly, and reach every kubelet and every etcd peer', () => {
    const hosts = hostsUpTo(300);
    const plans = [...planProbes(clusterOf(hosts)).values()];
    const targets = plans.flatMap(plan => plan.targets);
    expect(targets.length).toBeLessThan(8 * hosts.length);
    expect(targets.filter(target => target.endsWith(':10250')).toSorted()).toEqual(
      hosts.map(({ address }) => `${address}:10250`).toSorted(),
    );
    expect(targets.filter(target => target.endsWith(':2380'))).toHaveLength(6);
    expect(plans.flatMap(({ vip }) => vip ?? [])).toEqual(['10.0.0.100:8443']);
  });

  test("nothing is sent to an address that is not the host's, or to a VIP behind a router", () => {
    const plans = planProbes(withHost({ address: '198.51.100.7' }, { vip: '198.51.100.8' }));
    expect(plans.size).toBe(4);
    expect(JSON.stringify([...plans.values()])).not.toContain('198.51.100');
  });

  test('with --limit the VIP is not probed, and a silent host outside the run is a warning', () => {
    const cluster = clusterOf([hostOf(3, blocked(1))], { inventory: hostsUpTo(4) });
    expect(planProbes(cluster).get('h3')).toEqual({ targets: expect.arrayContaining(['10.0.0.11:2380']) });
    expect(found(cluster)).toEqual(['warning port-blocked']);
  });

  test.for([
    [true, []],
    [false, ['error port-blocked']],
  ] as const)('a port behind ufw, where kplay opens the firewall: %s', ([opensFirewall, findings]) => {
    const target = hostOf(2, { report: { firewall: 'ufw' }, settings: { opensFirewall } });
    expect(found(clusterOf([hostOf(1, blocked(2)), target, hostOf(3)]))).toEqual(findings);
  });
});

test('a slow host is not a wrong clock, and a wrong clock is seen to within the delay', () => {
  const delayMs = fc.integer({ min: 0, max: 60_000 });
  fc.assert(
    fc.property(
      fc.integer({ min: 1e12, max: 2e12 }),
      delayMs,
      delayMs,
      fc.integer({ min: -500, max: 500 }),
      (start, there, back, error) => {
        const offsetWith = (seconds: number): number =>
          clockOffset(Math.floor((start + there) / 1000) + seconds, new Date(start), new Date(start + there + back));
        expect(offsetWith(0)).toBe(0);
        expect(Math.abs(offsetWith(error))).toBeLessThanOrEqual(Math.abs(error));
        expect(Math.abs(offsetWith(error) - error)).toBeLessThanOrEqual((there + back) / 1000 + 1);
      },
    ),
  );
});

test('docs/getting-started/requirements.md has a row for each check', () => {
  const [, section = ''] = readFileSync('docs/getting-started/requirements.md', 'utf8').split('## Preflight checks');
  expect([...section.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, name]) => name).toSorted()).toEqual(CHECKS.toSorted());
});

test.for([
  ['fd00:0:0::11', 'ipv6 fd00::11 eno1', []],
  ['', 'ipv6 fd00::11 eno1', ['error dual-stack']],
  ['fd00::11', 'ipv6 fd00::11 eno2', ['error dual-stack']],
  ['fd00::11', 'ipv6 fd00::11 eno1\nfirewall ufw', ['warning dual-stack']],
] as const)('dual stack with node_address_ipv6=%s on a host with %s', ([addressIpv6, network, expected]) => {
  const cluster = { podCidrIpv6: 'fd00:244::/56', serviceCidrIpv6: 'fd00:96::/112' };
  expect(found(clusterOf([hostOf(1, { network, settings: { addressIpv6 } })], cluster))).toEqual(expected);
});
