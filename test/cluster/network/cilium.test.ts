import { expect, test } from 'vitest';
import { ciliumObjects } from '../../../src/cluster/network/cilium.ts';

const secret = (name: string, labels?: Readonly<Record<string, string>>) => ({
  kind: 'Secret',
  metadata: { name, labels: labels ?? null },
});
const STABLE = [secret('unlabelled'), secret('labelled', { 'app.kubernetes.io/part-of': 'cilium' })];

test("the chart's objects are applied as they are", () => {
  expect(ciliumObjects(STABLE)).toEqual(STABLE);
});

test('Secrets that the chart generates at random are refused by name', () => {
  const random = ['cilium-ca', 'hubble-server-certs'].map(name => secret(name, { 'cilium.io/helm-template-non-idempotent': 'true' }));
  expect(() => ciliumObjects([...STABLE, ...random])).toThrow('new keys for the Secrets cilium-ca, hubble-server-certs');
});
