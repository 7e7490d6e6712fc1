import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drainPairs, drainPartitions, type PlacedNode } from '../../../src/cluster/kubernetes/partitions.ts';
import { budgetUses, parsePod } from '../../../src/cluster/kubernetes/pods.ts';

const node = (name: string, zone = '', isControlPlane = false): PlacedNode => ({ host: name, name, zone, isControlPlane });

test('control plane nodes go alone, then the workers zone by zone', () => {
  const nodes = [node('a1', 'a'), node('b1', 'b'), node('m1', 'a', true), node('a2', 'a'), node('m2', 'a', true)];
  expect(drainPartitions(nodes, [])).toEqual([['m1'], ['m2'], ['a1', 'a2'], ['b1']]);
});

test('every host is in one partition, where no two hosts together exceed a budget', () => {
  const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const budget = fc.record({ allowed: fc.nat(3), nodes: fc.array(fc.constantFrom(...names), { maxLength: 6 }) });
  fc.assert(
    fc.property(fc.array(budget, { maxLength: 4 }), budgets => {
      const partitions = drainPartitions(
        names.map(name => node(name)),
        budgets,
      );
      expect(partitions.flat().toSorted()).toEqual(names);
      for (const hosts of partitions)
        for (const { allowed, nodes } of budgets) {
          const evicted = nodes.filter(name => hosts.includes(name));
          expect(new Set(evicted).size <= 1 || evicted.length <= allowed).toBe(true);
        }
    }),
  );
});

test("a budget counts its namespace's selected pods, except those of DaemonSets", () => {
  const pod = (nodeName: string, namespace: string, app: string, kind: string) =>
    parsePod({
      metadata: { name: nodeName, namespace, uid: nodeName, labels: { app }, ownerReferences: [{ kind, controller: true }] },
      spec: { nodeName },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
  const pods = [
    pod('n1', 'a', 'web', 'ReplicaSet'),
    pod('n2', 'b', 'web', 'ReplicaSet'),
    pod('n3', 'a', 'db', 'ReplicaSet'),
    pod('n4', 'a', 'web', 'DaemonSet'),
  ];
  const budget = {
    metadata: { name: 'web', namespace: 'a' },
    spec: { selector: { matchLabels: { app: 'web' } } },
    status: { disruptionsAllowed: 1 },
  };
  expect(budgetUses(pods, [budget])).toEqual([{ allowed: 1, nodes: ['n1'] }]);
});

test('a tainted control plane node is paired with a worker of its zone', () => {
  const nodes = [node('m1', 'a', true), node('m2', 'a', true), node('m3', 'c', true), node('b1', 'b'), node('a1', 'a'), node('a2', 'a')];
  expect(drainPairs(nodes, new Set(['m2', 'm3']))).toEqual([['m1'], ['m2', 'a1'], ['m3'], ['b1'], ['a2']]);
});

test('every host is in one pair, and no pair has two control plane nodes or two nodes that run workloads', () => {
  const kind = fc.record({ zone: fc.constantFrom('', 'a', 'b'), isControlPlane: fc.boolean(), isTainted: fc.boolean() });
  fc.assert(
    fc.property(fc.array(kind), kinds => {
      const nodes = kinds.map(({ zone, isControlPlane }, index) => node(`n${index}`, zone, isControlPlane));
      const tainted = new Set(nodes.filter((_, index) => kinds[index]!.isTainted).map(({ name }) => name));
      const pairs = drainPairs(nodes, tainted).map(hosts => nodes.filter(({ host }) => hosts.includes(host)));
      expect(pairs.flat()).toHaveLength(nodes.length);
      expect(new Set(pairs.flat())).toEqual(new Set(nodes));
      for (const pair of pairs) {
        expect(pair.filter(({ isControlPlane }) => isControlPlane).length).toBeLessThanOrEqual(1);
        expect(pair.filter(({ name, isControlPlane }) => !isControlPlane || !tainted.has(name)).length).toBeLessThanOrEqual(1);
        expect(new Set(pair.map(({ zone }) => zone)).size).toBe(1);
      }
    }),
  );
});
