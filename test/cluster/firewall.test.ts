import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { addressNumber, parseCidr, sizeOf } from '../../src/cluster/ipv4.ts';
import { blockText, exactBlocks } from '../../src/cluster/firewall/blocks.ts';
import { firewallCommands } from '../../src/cluster/firewall/commands.ts';
import { type ClusterNetwork, openingsOf } from '../../src/cluster/firewall/ports.ts';
import { type Rule, rulesFor } from '../../src/cluster/firewall/rules.ts';

const CLUSTER: ClusterNetwork = {
  addresses: { e1: '10.0.0.5', m1: '10.0.0.11', m2: '10.0.0.12', n1: '10.0.0.13' },
  etcds: ['e1'],
  masters: ['m1', 'm2'],
  nodes: ['n1'],
  layers: ['loadbalancer', 'proxy', 'network', 'dns'],
  apiPort: '6443',
  vipPort: '8443',
  kubeletPort: '10250',
  vxlanPort: '8472',
  hasCilium: false,
  hasMetallb: false,
  nodePorts: '30000-32767',
  podCidr: '10.244.0.0/16',
  serviceCidr: '10.96.0.0/16',
  platform: {
    cephs: [],
    registries: [],
    ingresses: [],
    monitored: [],
    metricsServers: [],
    registryPort: '10500',
    registryPeerPort: '10501',
    ingressPorts: ['80', '443'],
    metricsPorts: ['9090', '9093'],
    gossipPort: '9094',
    exporterPort: '9100',
  },
};
const rulesOf = (host: string, cluster = CLUSTER): readonly string[] =>
  rulesFor(openingsOf(host, cluster), []).map(({ protocol, ports, source }) => `${ports}/${protocol} ${source}`);

describe('ports', () => {
  test('etcd admits members as peers, and control plane nodes as clients', () => {
    expect(rulesOf('e1')).toEqual(['2379/tcp 10.0.0.5', '2379/tcp 10.0.0.11', '2379/tcp 10.0.0.12', '2380/tcp 10.0.0.5']);
  });

  test('a worker opens NodePorts to all, and the kubelet and VXLAN to the cluster', () => {
    expect(rulesOf('n1')).toEqual([
      '10250/tcp 10.0.0.11',
      '10250/tcp 10.0.0.12/31',
      '30000-32767/tcp 0.0.0.0/0',
      '30000-32767/udp 0.0.0.0/0',
      '8472/udp 10.0.0.11',
      '8472/udp 10.0.0.12/31',
    ]);
  });

  test("Cilium adds its agents' health port on the nodes", () => {
    const cluster = { ...CLUSTER, hasCilium: true };
    expect(rulesOf('n1', cluster)).toEqual([...rulesOf('n1'), '4240/tcp 10.0.0.11', '4240/tcp 10.0.0.12/31']);
    expect(rulesOf('e1', cluster)).toEqual(rulesOf('e1'));
  });

  test('a control plane node adds the API, and VRRP from its peers', () => {
    expect(rulesOf('m1')).toEqual(['6443/tcp 0.0.0.0/0', '8443/tcp 0.0.0.0/0', '/vrrp 10.0.0.11', '/vrrp 10.0.0.12', ...rulesOf('n1')]);
    expect(rulesOf('m1', { ...CLUSTER, masters: ['m1'] }).join()).not.toContain('vrrp');
  });

  test('a host with several VIPs admits VRRP from the peers of each, once', () => {
    const platform = { ...CLUSTER.platform, ingresses: ['m1', 'm2'], registries: ['m2', 'n1'] };
    const vrrp = (host: string): readonly string[] => rulesOf(host, { ...CLUSTER, platform }).filter(rule => rule.includes('vrrp'));
    expect(vrrp('m1')).toEqual(['/vrrp 10.0.0.11', '/vrrp 10.0.0.12']);
    expect(vrrp('m2')).toEqual(['/vrrp 10.0.0.11', '/vrrp 10.0.0.12/31']);
  });

  test("layers that are not kplay's open nothing", () => {
    expect(rulesOf('m1', { ...CLUSTER, layers: [] }).join()).not.toMatch(/8443|8472|vrrp/);
  });

  test('a name in place of an address is refused, but only where a firewall is active', () => {
    const named = { ...CLUSTER, addresses: { ...CLUSTER.addresses, m2: 'm2.example.net' } };
    expect(() => firewallCommands('== ufw', 'n1', named)).toThrow(/m2, which is "m2.example.net": set node_address/);
    expect(firewallCommands('', 'n1', named)).toEqual([]);
  });
});

describe('rules', () => {
  const addresses = fc
    .tuple(fc.constantFrom('10.0.0.230', '192.168.255.240'), fc.uniqueArray(fc.nat(40), { size: 'max', maxLength: 41 }))
    .map(([base, offsets]) => offsets.map(offset => addressNumber(base) + offset));
  const rules = (peers: readonly number[], present: readonly Rule[] = []): readonly Rule[] =>
    rulesFor([{ protocol: 'tcp', ports: '1', peers }], present);
  const admitted = (all: readonly Rule[]): readonly number[] =>
    all
      .flatMap(({ source }) => parseCidr(source) ?? [])
      .flatMap(({ first, prefix }) => Array.from({ length: sizeOf(prefix) }, (_, i) => first + i));

  test('admit each peer once and no other address, whatever was there before', () => {
    fc.assert(
      fc.property(addresses, addresses, (before, after) => {
        const now = rules(after, rules(before));
        expect(admitted(now).toSorted()).toEqual(after.toSorted());
        expect(rules(after, now)).toEqual(now);
      }),
    );
  });

  test('are only added to when hosts join', () => {
    fc.assert(
      fc.property(addresses, addresses, (before, joined) => {
        expect(rules([...before, ...joined], rules(before))).toEqual(expect.arrayContaining([...rules(before)]));
      }),
    );
  });

  test('are few for 300 neighbours', () => {
    const blocks = exactBlocks(Array.from({ length: 300 }, (_, i) => addressNumber('10.0.0.11') + i)).map(blockText);
    expect(blocks).toHaveLength(11);
    expect(blocks).toContain('10.0.0.128/25');
  });
});

describe('ufw', () => {
  const OURS = 'in comment=6b706c6179';
  const ufw = (host: string, tuples: readonly string[], version = '0.36.2-1'): readonly string[] =>
    firewallCommands(['== ufw', ...tuples, '== ufw version', version].join('\n'), host, CLUSTER);

  test("adds before it deletes, and neither deletes nor replaces the administrator's rules", () => {
    expect(
      ufw('e1', [
        'allow tcp 22 0.0.0.0/0 any 0.0.0.0/0 in',
        'allow tcp 2379 0.0.0.0/0 any 10.0.0.99 in',
        'deny tcp 2379 0.0.0.0/0 any 10.0.0.11 in',
        `allow tcp 2379 0.0.0.0/0 any 10.0.0.5 ${OURS}`,
        `allow tcp 2380 0.0.0.0/0 any 10.0.0.4/31 ${OURS}`,
      ]),
    ).toEqual([
      'ufw allow proto tcp from 10.0.0.12 to 0.0.0.0/0 port 2379 comment kplay',
      'ufw allow proto tcp from 10.0.0.5 to 0.0.0.0/0 port 2380 comment kplay',
      'ufw delete allow proto tcp from 10.0.0.4/31 to 0.0.0.0/0 port 2380 comment kplay',
    ]);
  });

  test('admits other control plane nodes altogether where it does not support VRRP', () => {
    expect(ufw('m1', [])).toContain('ufw allow proto vrrp from 10.0.0.12 to 0.0.0.0/0 comment kplay');
    expect(ufw('m1', [], '0.36.1-4ubuntu0.1')).toContain('ufw allow from 10.0.0.12 to 0.0.0.0/0 comment kplay');
  });
});

describe('firewalld', () => {
  const zone = (name: string, interfaces = '', sources = ''): string =>
    `${name}\n  target: default\n  interfaces: ${interfaces}\n  sources: ${sources}\n  rich rules: \n`;
  const changedZones = (host: string, ...zones: readonly string[]): readonly string[] =>
    firewallCommands(
      [
        ...['runtime', 'permanent'].flatMap(scope => [`== firewalld ${scope}`, ...zones]),
        '== firewalld default zone\npublic',
        `== addresses\n2: eno1    inet 192.0.2.1/24 scope global eno1\n3: eno2    inet ${CLUSTER.addresses[host]}/24 scope global eno2`,
      ].join('\n'),
      host,
      CLUSTER,
    ).flatMap(command => /--permanent --zone=(\S+)/.exec(command)?.[1] ?? []);

  test("opens the zone of the cluster's interface, else the default zone", () => {
    expect(changedZones('e1', zone('internal (active)', 'eno2'), zone('public (default, active)', 'eno1'))).toEqual(['internal']);
    expect(changedZones('e1', zone('internal (active)', 'eno1'), zone('public'))).toEqual(['public']);
  });

  test('opens a zone that claims peers by their address too', () => {
    expect(changedZones('e1', zone('dmz', '', '10.1.0.0/16 ipset:x'), zone('public'), zone('work', '', '10.0.0.0/24'))).toEqual([
      'public',
      'work',
    ]);
  });

  test('trusts the pod and service networks unless they have a zone', () => {
    expect(changedZones('n1', zone('public'), zone('trusted'))).toEqual(['trusted', 'public']);
    expect(changedZones('n1', zone('public'), zone('work', '', '10.244.0.0/16 10.96.0.0/16'))).toEqual(['public']);
  });
});
