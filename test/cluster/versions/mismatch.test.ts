import { expect, test } from 'vitest';
import { versionMismatch } from '../../../src/cluster/versions/mismatch.ts';

test("hosts may join API servers that all run the inventory's version", () => {
  expect(versionMismatch(['1.34.3', '1.34.3'], '1.34.3')).toBeUndefined();
});

test.for([
  [['1.34.10', '1.34.10'], '1.34.9', 'the inventory is behind the cluster. Set kube_version=1.34.10'],
  [['1.34.3'], '1.35.0', 'upgrade the cluster first'],
  [['1.34.3', '1.33.4'], '1.34.3', 'run 1.33.4, 1.34.3, and kube_version is 1.34.3: finish the upgrade first'],
  [[], '1.34.3', 'kplay status'],
] as const)('%j with kube_version %s: %s', ([running, wanted, advice]) => {
  expect(versionMismatch(running, wanted)).toContain(advice);
});
