import { expect, test } from 'vitest';
import { isInPool, metallbObjects, parseRange, poolOf } from '../../../src/cluster/network/metallb.ts';

test.for(['', '10.0.0', '10.0.0.9-10.0.0.1', '10.0.0.1-fd00::1', '10.0.0.0/33', 'fd00::/129', '10.0.0.1-', 'host.example.test'])(
  '%j is no entry of a pool',
  entry => expect(parseRange(entry)).toBeUndefined(),
);

test('a pool has single addresses, ranges and CIDRs of both families', () => {
  const pool = ['10.0.0.5', '10.0.0.250-10.0.1.1', 'fd00::/126'];
  const addresses = ['10.0.0.5', '10.0.0.6', '10.0.1.1', '10.0.1.2', 'fd00:0::3', 'fd00::4', 'a-name'];
  expect(addresses.filter(address => isInPool(address, pool))).toEqual(['10.0.0.5', '10.0.1.1', 'fd00:0::3']);
  expect(poolOf(pool)).toEqual(['10.0.0.5-10.0.0.5', '10.0.0.250-10.0.1.1', 'fd00::/126']);
});

test("upstream's objects get the inventory's images, and leave caBundle to the controller", () => {
  const objects = [
    { containers: [{ image: 'quay.io/metallb/speaker:v0.16.2', args: ['--port=9120'], port: 7946 }] },
    { clientConfig: { caBundle: 'placeholder', service: null } },
  ];
  expect(metallbObjects(objects, { controller: 'own/controller:1', speaker: 'own/speaker:1' })).toEqual([
    { containers: [{ image: 'own/speaker:1', args: ['--port=9120'], port: 7946 }] },
    { clientConfig: { service: null } },
  ]);
});
