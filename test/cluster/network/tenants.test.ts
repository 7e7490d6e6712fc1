import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tenantLines, tenantReport } from '../../../src/cluster/network/tenant-report.ts';
import { type Tenant, type TenantCluster, tenantPolicies } from '../../../src/cluster/network/tenants.ts';

const CLUSTER: TenantCluster = {
  trusted: ['kube-system'],
  podCidrs: ['10.244.0.0/16'],
  nodeCidrs: ['10.244.1.0/24'],
  hasCilium: false,
  kubeVersion: '1.37.3',
};
const READY = [{ status: { desiredNumberScheduled: 3, numberReady: 3 } }];

const policiesOf = (tenants: Readonly<Record<string, Partial<Tenant>>>, cluster: Partial<TenantCluster> = {}) =>
  tenantPolicies(new Map(Object.entries(tenants).map(([name, tenant]) => [name, { joined: [], public: false, ...tenant }])), {
    ...CLUSTER,
    ...cluster,
  });
const networkPoliciesOf = (tenants: Parameters<typeof policiesOf>[0]) => policiesOf(tenants).filter(({ kind }) => kind === 'NetworkPolicy');

describe('the policies of tenants', () => {
  test('connect two tenants exactly if they are joined, from either side, or if one is public', () => {
    const names = ['a', 'b', 'c', 'd'];
    const tenant = fc.record({ joined: fc.subarray(names), public: fc.boolean() });
    fc.assert(
      fc.property(fc.record({ a: tenant, b: tenant, c: tenant, d: tenant }), (tenants: Readonly<Record<string, Tenant>>) => {
        for (const { name: to, reached_by: sources } of tenantReport(names, networkPoliciesOf(tenants), READY).tenants) {
          const opens = (one: string, other: string): boolean => tenants[one]!.public || tenants[one]!.joined.includes(other);
          const reaches = (from: string): boolean => sources?.includes(from) ?? true;
          expect(names.filter(reaches)).toEqual(names.filter(from => from === to || opens(from, to) || opens(to, from)));
          expect([reaches('kube-system'), reaches('default')]).toEqual([true, tenants[to]!.public]);
        }
      }),
    );
  });

  test('admit the nodes by identity under Cilium, and only there', () => {
    const ciliumPolicies = (hasCilium: boolean) =>
      policiesOf({ a: {} }, { hasCilium }).filter(({ kind }) => kind === 'CiliumNetworkPolicy');
    expect(ciliumPolicies(true)).toMatchObject([
      { metadata: { namespace: 'a' }, spec: { ingress: [{ fromEntities: ['host', 'remote-node'] }] } },
    ]);
    expect(ciliumPolicies(false)).toEqual([]);
  });

  test('admit the nodes and external clients, but no pod, by address', () => {
    const cluster = { podCidrs: ['10.244.0.0/16', 'fd00:244::/56'], nodeCidrs: ['10.244.1.0/24', 'fd00:244:0:1::/64'] };
    const blocks = [
      { cidr: '0.0.0.0/0', except: ['10.244.0.0/16'] },
      { cidr: '::/0', except: ['fd00:244::/56'] },
      { cidr: '10.244.1.0/31' },
      { cidr: 'fd00:244:0:1::/127' },
    ];
    expect(policiesOf({ a: {} }, cluster)).toMatchObject([
      { spec: { ingress: [{ from: [{ namespaceSelector: {} }, ...blocks.map(ipBlock => ({ ipBlock }))] }] } },
    ]);
  });

  test.for([
    [{ shop: { joined: ['biling'] }, billing: {} }, {}, 'shop is joined to biling, which is not a tenant'],
    [{ 'kube-system': {} }, { trusted: [] }, 'kube-system is a namespace of the cluster itself'],
    [{ a: { bandwidth: '10M' } }, { kubeVersion: '1.35.2' }, 'needs Kubernetes 1.36 or later, not 1.35.2'],
  ] as const)('refuse %j', ([tenants, cluster, message]) => {
    expect(() => policiesOf(tenants, cluster)).toThrow(message);
  });
});

describe('the table of tenants', () => {
  const policies = networkPoliciesOf({ billing: {}, gateway: { public: true }, lab: { bandwidth: '10M' }, shop: { joined: ['billing'] } });
  const declared = ['billing', 'gateway', 'lab', 'shop'];

  test('has a row for each source and a column for each destination', () => {
    expect(tenantLines(tenantReport(declared, policies, READY))).toEqual([
      String.raw`from \ to  billing  gateway  lab  shop  bandwidth`,
      'billing    yes      yes      -    yes',
      'gateway    yes      yes      yes  yes',
      'lab        -        yes      yes  -     10M',
      'shop       yes      yes      -    yes',
      '(others)   -        yes      -    -',
    ]);
  });

  test('shows no isolation in a cluster without a policy controller', () => {
    const { tenants, warnings } = tenantReport(declared, policies, []);
    expect(tenants.map(tenant => tenant.reached_by)).toEqual([null, null, null, null]);
    expect(warnings).toEqual([expect.stringContaining('No policy is enforced')]);
  });

  test('warns of all that it cannot vouch for', () => {
    const own = { metadata: { name: 'allow-all', namespace: 'shop' }, spec: { ingress: [{}] } };
    const controller = [{ status: { desiredNumberScheduled: 3, numberReady: 2 } }];
    expect(tenantReport(['billing', 'gateway', 'new', 'shop'], [...policies, own], controller).warnings).toEqual([
      'The NetworkPolicy controller is ready on only 2 of 3 nodes.',
      expect.stringContaining('lab is not in kube_tenants'),
      expect.stringContaining('new is not isolated'),
      'shop has NetworkPolicies that this table does not evaluate: allow-all.',
    ]);
  });
});
