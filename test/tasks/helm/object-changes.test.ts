import { expect, test } from 'vitest';
import { objectChanges } from '../../../src/tasks/helm/object-changes.ts';
import type { Definition } from '../../../src/tasks/kubernetes/definitions.ts';

const object = (kind: string, name: string, text: string): Definition => {
  const metadata = { name, namespace: 'shop' };
  return { apiVersion: 'v1', kind, ...metadata, manifest: { apiVersion: 'v1', kind, metadata, data: { text } } };
};
const SAME = object('ConfigMap', 'same', 'text');
const OLD = [SAME, object('ConfigMap', 'web', 'one'), object('Secret', 'web', 'hunter1'), object('ConfigMap', 'old', 'one')];
const NEW = [SAME, object('ConfigMap', 'web', 'two'), object('Secret', 'web', 'hunter2'), object('ConfigMap', 'new', 'two')];

test('the diff of a release without secret values hides only the data of Secrets', () => {
  const changes = objectChanges(OLD, NEW, true);
  expect(changes.map(({ path }) => path)).toEqual(['ConfigMap shop/web', 'Secret shop/web', 'ConfigMap shop/old', 'ConfigMap shop/new']);
  expect(changes[0]).toMatchObject({ before: expect.stringContaining('text: one'), after: expect.stringContaining('text: two') });
  expect(JSON.stringify(changes)).not.toContain('hunter');
});

test('the diff of a release with secret values has only names', () => {
  expect(objectChanges(OLD, NEW, false)).toEqual([
    { path: 'ConfigMap shop/web', key: 'changed fields', before: null, after: ['data.text'] },
    { path: 'Secret shop/web', key: 'changed fields', before: null, after: ['data.text'] },
    { path: 'ConfigMap shop/old', key: 'state', before: 'present', after: 'absent' },
    { path: 'ConfigMap shop/new', key: 'state', before: 'absent', after: 'present' },
  ]);
});
