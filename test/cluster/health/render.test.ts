import { expect, test } from 'vitest';
import { appLines } from '../../../src/cluster/health/apps.ts';
import { diagnose } from '../../../src/cluster/health/diagnose.ts';
import { statusLines } from '../../../src/cluster/health/render.ts';
import { BLANK, type Changes, clusterWith, node, SPEC } from './_cluster.ts';

const report = (changes: Changes, spec = SPEC): readonly string[] => {
  const state = clusterWith(changes);
  return statusLines(state, spec, diagnose(state, spec, '-i prod').grouped);
};

test('the worst finding is first, and hosts with the same problem share a line and a command', () => {
  const cordoned = { node: node({ isCordoned: true }) };
  expect(report({ h2: cordoned, h3: { ...BLANK, probe: 'unreachable' }, h4: cordoned })).toEqual([
    'Desired: Kubernetes 1.34.4, etcd 3.5.35. VIP 192.0.2.1: on h1.',
    'host  etcd           API server  kubelet  node             certificates',
    'h1    3.5.35 leader  1.34.4      1.34.4   Ready            300 days',
    'h2    3.5.35         1.34.4      1.34.4   Ready, cordoned  300 days',
    'h3    ?              ?           1.34.4   Ready            -',
    'h4    -              -           1.34.4   Ready, cordoned  300 days',
    'critical: etcd has 2 of 3 members up: one more failure loses quorum',
    '    kplay exec h3 -m ping -i prod',
    'critical: h3: unreachable over SSH',
    '    kplay exec h3 -m ping -i prod',
    'warning: h2, h4: the Node is cordoned',
    '    kplay run uncordon.yaml -e node=h2,h4 -i prod',
  ]);
});

test('a runbook that takes one host is suggested once for each host', () => {
  expect(report({ h3: BLANK, h4: BLANK }).filter(line => line.includes('lost=h4'))).toEqual([
    '    kplay run replace.yaml -e lost=h4 -i prod',
  ]);
});

test('the migration to current defaults is suggested only for a healthy cluster that kplay installed', () => {
  const old = { ...SPEC, hasUpstreamDefaults: false };
  expect(report({}).at(-1)).toBe('No problems found.');
  expect(report({}, old).join('\n')).toContain('kplay run migrate.yaml');
  expect(report({}, { ...SPEC, etcdTls: false })).toContain('  - TLS for etcd');
  expect(report({}, { ...old, deploymentMode: 'adopted' }).at(-1)).toBe('No problems found.');
  expect(report({ h4: BLANK }, old).join('\n')).not.toContain('migrate');
});

const pod = (image: string, nodeName?: string, readySince?: string, deletionTimestamp?: string): object => ({
  metadata: { namespace: 'sit', deletionTimestamp },
  spec: { containers: [{ image }], nodeName },
  status: { conditions: readySince === undefined ? [] : [{ type: 'Ready', status: 'True', lastTransitionTime: readySince }] },
});

test('--apps has a row for the recorded version, the canary, and any other version that runs', () => {
  const metadata = { namespace: 'sit', labels: { 'kplay.dev/record': 'shop' } };
  const data = { version: 'v1', beside: 'v2', weight: '25', repository: 'r:5000/shop', at: '2026-01-01T03:04:05Z', by: 'ann' };
  const pods = [
    ...['h4', 'h3', 'h2', 'h1'].map(host => pod('r:5000/shop:v1@sha256:12', host, '2026-01-01T21:00:00Z')),
    pod('r:5000/shop:v2'),
    pod('r:5000/shop:manual', 'h1', '2026-01-01T23:58:30Z'),
    pod('r:5000/shop:v0', 'h1', undefined, '2026-01-01T23:00:00Z'),
    pod('r:5000/other:v9', 'h1'),
  ];
  const now = new Date('2026-01-02T00:00:00Z');
  expect(appLines([{ metadata, data }], pods, now)).toEqual([
    'namespace  app   version  requests  ready  up   nodes        deployed',
    'sit        shop  v1       75%       4/4    3h   h1,h2,h3 +1  2026-01-01 03:04 UTC by ann',
    'sit        shop  v2       25%       0/1    -    -',
    'sit        shop  manual   ?         1/1    90s  h1',
  ]);
  expect(appLines([{ metadata, data: {} }], pods, now)).toEqual(['No applications have been deployed with deploy.yaml.']);
});
