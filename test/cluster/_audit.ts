import { expect } from 'vitest';
import type { Audit } from '../../src/cluster/audit/audit.ts';
import { typed } from './_cluster.ts';
import { INVENTORY } from './_servers.ts';

/** The failures of `kplay audit --json`, as the fix by control number, and the controls that do not apply. */
export const audited = async (): Promise<{ readonly fixes: Readonly<Record<string, string>>; readonly skipped: readonly string[] }> => {
  const { rc, stdout, stderr } = await typed('audit', '-i', INVENTORY, '--json');
  const events = stdout
    .trimEnd()
    .split('\n')
    .map(line => JSON.parse(line) as { readonly type: string } & Audit);
  const { controls = [], errors, passed } = events.find(({ type }) => type === 'audit') ?? {};
  expect([errors, rc], stderr).toEqual([[], passed ? 0 : 2]);
  return {
    fixes: Object.fromEntries(
      controls.flatMap(({ id, observations }) => observations.flatMap(({ fix }) => (fix === undefined ? [] : [[id, fix]]))),
    ),
    skipped: controls.filter(({ status }) => status === 'not-applicable').map(({ id }) => id),
  };
};

/** etcd is a unit, not a pod, and kubelets get their certificates from kplay. */
export const CLEAN_AUDIT = { fixes: {}, skipped: ['1.1.7', '1.1.8', '4.2.10'] };
