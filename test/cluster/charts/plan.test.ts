import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { helmError } from '../../../src/cluster/charts/helm.ts';
import {
  changedPaths,
  checkManaged,
  commandFor,
  labelsOf,
  mayShowObjects,
  releaseChanges,
  unlisted,
} from '../../../src/cluster/charts/plan.ts';
import { contentOf, failedPatch, isUnfinished, type Revision, revisionsIn } from '../../../src/cluster/charts/revisions.ts';
import { settingProblems } from '../../../src/cluster/platform/settings.ts';
import { releaseSchema } from '../../../src/cluster/variables/charts.ts';
import { mergedFields } from '../../../src/model/json.ts';

const DIGEST = `sha256:${'a'.repeat(64)}`;
const ENTRY = { name: 'web', namespace: 'shop', repository: 'oci://registry.example.test/charts', chart: 'nginx', version: '1.2.3' };
const PLAIN = releaseSchema().parse(ENTRY);
const RELEASE = releaseSchema().parse({ ...ENTRY, values: { db: { user: 'app' } }, secret_values: { db: { password: 'hunter2' } } });

const revision = (status: string, labels: object = {}, content: object = {}): Revision => {
  const config = { db: { password: 'hunter2', user: 'app' } };
  const stored = { info: { status }, chart: { metadata: { name: 'nginx', version: 'v1.2.3' } }, config, ...content };
  const metadata = {
    namespace: 'shop',
    creationTimestamp: '2026-01-01T00:00:00Z',
    resourceVersion: '7',
    labels: { name: 'web', version: '1', status, ...labelsOf(RELEASE, DIGEST), ...labels },
  };
  return revisionsIn([{ metadata, data: { release: btoa(gzipSync(JSON.stringify(stored)).toString('base64')) } }])[0]!;
};
const THIRD_PARTY = { 'kplay.dev/managed': '' };

describe('a release', () => {
  test('that is deployed as listed has no changes', () => {
    expect(releaseChanges(RELEASE, DIGEST, [revision('deployed')])).toEqual([]);
  });

  test.for([
    ['chart', []],
    ['chart', [revision('deployed', {}, { chart: { metadata: { name: 'nginx', version: '1.0.0' } } })]],
    ['checksum', [revision('deployed', { 'kplay.dev/chart': 'b' })]],
    ['status', [revision('failed'), revision('deployed')]],
  ] as const)('differs in its %s', ([key, history]) => {
    expect(releaseChanges(RELEASE, DIGEST, history).map(change => change.key)).toEqual([key]);
  });

  test('shows which values change, and none of them', () => {
    const history = [revision('deployed', {}, { config: { db: { user: 'app', password: 'old' }, token: 'removed' } })];
    expect(releaseChanges(RELEASE, DIGEST, history)).toEqual([
      { path: 'release shop/web', key: 'changed values', before: null, after: ['db.password', 'token'] },
    ]);
    expect(changedPaths({ a: [1, 2], b: {} }, { a: [1, 3], b: [] })).toEqual(['a.1', 'b']);
  });

  test('shows its objects only if no revision may have had secret values', () => {
    const plain = revision('failed', labelsOf(PLAIN, DIGEST));
    expect(mayShowObjects(PLAIN, [plain])).toBe(true);
    expect(mayShowObjects(RELEASE, [plain])).toBe(false);
    expect(mayShowObjects(PLAIN, [plain, revision('deployed')])).toBe(false);
  });

  test('is installed again only while its installation hooks may not have run', () => {
    const failed = revision('failed', {}, { hooks: [{ events: ['post-install'] }] });
    const histories = [[], [revision('uninstalled')], [failed], [failed, revision('deployed')], [revision('failed')]];
    expect(histories.map(commandFor)).toEqual(['install', 'install', 'install', 'upgrade', 'upgrade']);
  });

  test('that kplay did not install is neither taken over nor uninstalled', () => {
    expect(() => checkManaged([revision('deployed', THIRD_PARTY)])).toThrow('kplay did not install it');
    const revisions = [
      revision('deployed'),
      revision('deployed', { name: 'manual', ...THIRD_PARTY }),
      revision('deployed', { name: 'older', modifiedAt: '100' }),
      revision('failed', { name: 'newer', modifiedAt: '200' }),
    ];
    expect(unlisted(revisions, [RELEASE]).map(({ name }) => name)).toEqual(['newer', 'older']);
  });

  test('that was interrupted is marked as failed, with its content', () => {
    const pending = revision('pending-upgrade');
    const patch = failedPatch(pending);
    const failed = revisionsIn([mergedFields(pending.secret, patch)])[0]!;
    expect([isUnfinished(pending), failed.status, contentOf(failed)]).toEqual([true, 'failed', contentOf(pending)]);
    expect(patch).toMatchObject({ metadata: { resourceVersion: '7' } });
  });

  test('whose Secret is damaged is named', () => {
    expect(() => contentOf({ ...revision('deployed'), secret: {} })).toThrow('revision 1 of the release shop/web');
  });
});

test("Helm's errors have no secret value", () => {
  const stderr = `level=WARN msg=x\nError: invalid:\n- 'a"b' or "a\\"b" or ${btoa('a"b')} or 4711 is not true\n`;
  expect(helmError(stderr, { a: ['a"b'], pin: 4711, on: true, empty: '' })).toBe(
    `invalid: - '(hidden)' or "(hidden)" or (hidden) or (hidden) is not true`,
  );
});

test.for([
  [{ ...ENTRY, version: '^1.2.3' }],
  [{ ...ENTRY, repository: 'https://user:password@charts.example.test' }],
  [{ ...ENTRY, name: '--debug' }],
  [{ ...ENTRY, value: {} }],
  [ENTRY, ENTRY],
])('platform_charts refuses %j', releases => {
  expect(settingProblems({ platform_charts: releases })).toHaveLength(1);
  expect(settingProblems({ platform_charts: [ENTRY] })).toEqual([]);
});
