import { expect, test } from 'vitest';
import type { GuardClient, Reply, HostView } from '../../../src/cluster/guard/guard.ts';
import { nodeDrained } from '../../../src/cluster/guard/node_drained.ts';

const DRAINED = { 'kplay.dev/cordon-owner': 'root@c', 'kplay.dev/cordon-run': 'r', 'kplay.dev/cordon-prior': 'schedulable' };
const node = (annotations: object, unschedulable: boolean, ready = 'True', name = 'node-1', address = '10.0.0.5'): object => ({
  metadata: { name, annotations },
  spec: unschedulable ? { unschedulable } : {},
  status: {
    conditions: [{ type: 'Ready', status: ready }],
    addresses: [
      { type: 'Hostname', address: 'n1' },
      { type: 'InternalIP', address },
    ],
  },
});
const pod = (name: string, metadata: object = {}, phase = 'Running'): object => ({
  metadata: { name, namespace: 'web', ...metadata },
  status: { phase },
});
const owned = (kind: string): object => ({ ownerReferences: [{ kind, controller: true }] });
/** What a drain leaves where it is. */
const STAYING = [
  pod('flannel', owned('DaemonSet')),
  pod('etcd', { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
  pod('job', owned('Job'), 'Succeeded'),
];

interface Cluster {
  readonly nodes?: readonly object[];
  readonly pods?: readonly object[];
  /** Masters whose API server answers; all others give this. */
  readonly up?: readonly string[];
  readonly else?: Reply;
  /** The only client that may see anything. */
  readonly client?: string;
  /** What the host shows of its kubelet; undefined: nothing at all. */
  readonly sight?: Partial<HostView> | undefined;
}
const KUBELET = { pid: 1, words: ['kubelet'], environment: new Map<string, string>(), config: '' };
const cluster = (given: Cluster) => {
  const { nodes = [], pods = STAYING, up = ['m1', 'm2'], else: otherwise = { status: 'silent', why: '' }, client = 'scheduler' } = given;
  const asked: string[] = [];
  const nothing = { processes: [], ports: new Set<number>(), addresses: new Set(['10.0.0.5']), returning: [], stopped: [], pods: false };
  const sight = 'sight' in given ? given.sight : { processes: [KUBELET] };
  const ask: GuardClient = {
    hostsOf: group => (group === 'masters' ? ['m1', 'm2'] : []),
    variable: (host, name) =>
      name === 'node_name' && host === 'n1' ? 'node-1' : name === 'node_address' ? `10.0.0.${host[1]}` : undefined,
    hasFiles: () => Promise.reject(new Error('no files are checked')),
    view: async (host, program) => {
      expect([host, program]).toEqual(['n1', 'kubelet']);
      return sight ? { ...nothing, ...sight } : { cause: 'the host is unreachable', hint: 'check it' };
    },
    lock: () => Promise.reject(new Error('several may hold this permit')),
    isLocked: () => Promise.reject(new Error('several may hold this permit')),
    unlock: () => Promise.reject(new Error('several may hold this permit')),
    async http(host, { url, login }): Promise<Reply> {
      const { origin, pathname, searchParams } = new URL(url);
      expect(origin).toBe(`https://10.0.0.${host[1]}:6443`);
      expect(login?.ca).toBe('/etc/kubernetes/pki/ca.crt');
      if (!up.includes(host)) return otherwise;
      if (login?.cert !== `/etc/kubernetes/pki/${client}.crt`) return { status: 403, body: '{"kind": "Status", "code": 403}' };
      const selector = searchParams.get('fieldSelector');
      asked.push(`${pathname} ${selector}`);
      const named = selector?.startsWith('metadata.name=') ? selector.slice('metadata.name='.length) : undefined;
      const found = nodes.filter(one => named === undefined || (one as { metadata: { name: string } }).metadata.name === named);
      const body = pathname.endsWith('nodes') ? { kind: 'NodeList', items: found } : { kind: 'PodList', items: pods };
      return { status: 200, body: JSON.stringify(body) };
    },
  };
  const before = { permit: 'granted', down: [] } as const;
  return { asked, assess: () => nodeDrained.assess('n1', 'nodes', ask), health: () => nodeDrained.health('n1', 'nodes', ask, before) };
};
const refusedFor = (why: string): object => ({
  permit: 'refused',
  why: expect.stringContaining(why),
  hint: 'kplay run drain.yaml --limit n1',
});
const GRANTED = { permit: 'granted', down: [] };

test('a node that was drained may go down; what comes back by itself may be on it', async () => {
  const { assess, asked } = cluster({ nodes: [node(DRAINED, true)] });
  expect(await assess()).toEqual(GRANTED);
  expect(asked).toEqual(['/api/v1/nodes metadata.name=node-1', '/api/v1/pods spec.nodeName=node-1']);
});

test.for<[name: string, given: Cluster, why: string]>([
  ['nobody cordoned it', { nodes: [node({}, false)] }, 'not drained: Node node-1 is not cordoned'],
  ['the cordon was lifted', { nodes: [node(DRAINED, false)] }, 'not cordoned'],
  ['somebody else cordoned it', { nodes: [node({}, true)] }, 'cordoned, but not by kplay'],
  ['pods are left', { nodes: [node(DRAINED, true)], pods: [...STAYING, pod('a', owned('ReplicaSet')), pod('b')] }, 'web/a, web/b'],
  ['many are left', { nodes: [node(DRAINED, true)], pods: [...'abcdefg'].map(name => pod(name)) }, 'web/e and 2 more'],
  ['it is lost, and its pods may run on', { nodes: [node({}, false, 'Unknown')], pods: [pod('a')] }, 'not cordoned'],
  ['its name is another one', { nodes: [node({}, false, 'True', 'n1.example.org')] }, 'Node n1.example.org is not cordoned'],
])('not where %s', async ([, given, why]) => {
  expect(await cluster(given).assess()).toEqual(refusedFor(why));
});

test('a host without a kubelet and without its pods has nothing to lose, whatever the API says', async () => {
  expect(await cluster({ sight: {}, up: [] }).assess()).toEqual({ permit: 'not needed' });
});

test('a kubelet that no Node belongs to is somebody: say who', async () => {
  for (const sight of [{ processes: [KUBELET] }, { pods: true }, { returning: ['unit kubelet.service'] }, undefined])
    expect(await cluster({ sight, nodes: [node(DRAINED, true, 'True', 'other', '10.0.0.6')] }).assess()).toMatchObject({
      permit: 'refused',
      hint: expect.stringContaining('node_name'),
    });
});

test('a node that is not Ready is given nothing new: without pods it may go down', async () => {
  for (const ready of ['False', 'Unknown']) expect(await cluster({ nodes: [node({}, false, ready)] }).assess()).toEqual(GRANTED);
});

test('the first master that answers counts, with whichever client it lets see', async () => {
  for (const answer of [
    { status: 'refused', why: '' },
    { status: 'silent', why: '' },
    { status: 200, body: '{}' },
  ] as const)
    expect(await cluster({ nodes: [node(DRAINED, true)], up: ['m2'], else: answer }).assess()).toEqual(GRANTED);
  expect(await cluster({ nodes: [node(DRAINED, true)], client: 'apiserver-kubelet-client' }).assess()).toEqual(GRANTED);
});

test('where no master answers it may be passing; then nothing is taken down unseen', async () => {
  expect(await cluster({ up: [] }).assess()).toMatchObject({
    permit: 'unsettled',
    otherwise: {
      permit: 'refused',
      why: expect.stringContaining('no API server'),
      hint: expect.stringContaining('unless its drain can be verified'),
    },
  });
});

test('health is that of the node', async () => {
  expect(await cluster({ nodes: [node(DRAINED, true)] }).health()).toEqual({ healthy: true, why: '' });
  expect(await cluster({ nodes: [node(DRAINED, true, 'Unknown')] }).health()).toMatchObject({
    healthy: false,
    why: 'Node node-1 is not Ready',
  });
  expect(await cluster({ up: [] }).health()).toMatchObject({ healthy: false });
});
