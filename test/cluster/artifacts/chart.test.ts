import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { chartPath, findInIndex } from '../../../src/cluster/artifacts/chart.ts';
import { digestOf } from '../../../src/cluster/artifacts/reference.ts';
import type { Ran } from '../../cli/_kplay.ts';
import { Project } from './_project.ts';

const hexOf = (bytes: Buffer): string => digestOf(bytes).slice('sha256:'.length);

describe('a repository index', () => {
  const chart = { repository: 'https://charts.example.test/stable', chart: 'web', version: '1.2.0' };
  const index = (entry: object): string => JSON.stringify({ entries: { web: [{ broken: true }, { version: '1.2.0', ...entry }] } });

  test.for([
    ['web-1.2.0.tgz', 'https://charts.example.test/stable/web-1.2.0.tgz'],
    ['/all/web.tgz', 'https://charts.example.test/all/web.tgz'],
    ['https://other.example.test/web.tgz', 'https://other.example.test/web.tgz'],
    ['oci://registry.example.test/web:1.2.0', 'oci://registry.example.test/web:1.2.0'],
  ])('may name %s', ([written, url]) => {
    expect(findInIndex(index({ urls: [written] }), chart)).toEqual({ url, digest: undefined });
  });

  test('may write the version with a v, and a digest of digits only', () => {
    const text = `entries:\n  web:\n  - version: v1.2.0\n    urls: [a.tgz]\n    digest: ${'1'.repeat(64)}\n`;
    expect(findInIndex(text, chart).digest).toBe(`sha256:${'1'.repeat(64)}`);
  });

  test.for([
    ['<html>Log in</html>', 'is not the index', 'helm repo add'],
    ['entries: {webs: []}', 'has no chart web', 'webs'],
    [index({ version: '2.0.0', urls: ['a.tgz'] }), 'has no version 1.2.0', '2.0.0'],
    [index({ urls: ['http://charts.example.test/a.tgz'] }), 'without TLS', 'index'],
  ] as const)('is refused: %s', ([text, message, hint]) => {
    const error = { message: expect.stringContaining(message), hint: expect.stringContaining(hint) };
    expect(() => findInIndex(text, chart)).toThrow(expect.objectContaining(error));
  });
});

describe('artifact_chart', () => {
  const [FIRST, SECOND] = [gzipSync('first'), gzipSync('second')];
  const RELEASES = [
    { name: 'a', namespace: 'a', repository: 'https://charts.example.test/', chart: 'web', version: '1.0.0' },
    { name: 'b', namespace: 'b', repository: 'oci://registry.example.test/charts', chart: 'db', version: '2.0.0+x' },
  ];
  const LOCKED = {
    'https://charts.example.test/web:1.0.0': digestOf(FIRST),
    'oci://registry.example.test/charts/db:2.0.0+x': digestOf(SECOND),
  };

  const publishFile = ({ mirror }: Project, bytes: Buffer, digest = hexOf(bytes)): void => {
    const index = { entries: { web: [{ version: '1.0.0', urls: ['web.tgz'], digest }] } };
    mirror.content.set('/cache/charts/index.yaml', Buffer.from(JSON.stringify(index))).set('/cache/charts/web.tgz', bytes);
  };
  const push = ({ mirror }: Project, bytes: Buffer, mediaType = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip'): void => {
    const layer = { mediaType, digest: digestOf(bytes), size: bytes.length };
    mirror.content.set(`/v2/cache/charts/db/blobs/${layer.digest}`, bytes);
    mirror.content.set('/v2/cache/charts/db/manifests/2.0.0_x', Buffer.from(JSON.stringify({ config: layer, layers: [layer] })));
  };
  const start = async (): Promise<Project> => {
    const project = await Project.start([]);
    publishFile(project, FIRST);
    push(project, SECOND);
    return project;
  };
  const cacheOf = (project: Project): string => join(project.directory, 'cache');
  const download = (project: Project, more: { dest?: string; bundle?: string } = {}, ...args: readonly string[]): Promise<Ran> => {
    const { dest, bundle } = more;
    const { sources: shared } = project.mirror;
    const mirrors = { 'charts.example.test': `${shared.mirror}/charts`, 'registry.example.test': shared.mirror };
    const sources = { ...shared, mirrors, bundle, lock: project.lockPath };
    const task = { artifact_chart: { releases: RELEASES, cache: cacheOf(project), dest, sources }, register: 'out' };
    return project.run([task, { debug: { var: 'out.archives' } }], {}, '--limit', 'a', ...args);
  };

  test('locks charts from a repository and a registry behind logins, and then needs no server', async () => {
    const project = await start();
    expect((await download(project, {}, '--check')).stdout).toContain('changed=1');
    expect(existsSync(project.lockPath)).toBe(false);
    const { stdout } = await download(project);
    expect(project.lock.files).toEqual(LOCKED);
    for (const bytes of [FIRST, SECOND]) {
      expect(stdout).toContain(chartPath('cache', digestOf(bytes)));
      expect(readFileSync(chartPath(cacheOf(project), digestOf(bytes)))).toEqual(bytes);
    }
    project.mirror.front.requests.length = 0;
    expect((await download(project)).stdout).toContain('changed=0');
    expect(project.mirror.front.requests).toEqual([]);
  });

  test('keeps the locked content when a version is published again, and replaces a damaged copy', async () => {
    const project = await start();
    await download(project);
    push(project, gzipSync('moved'));
    writeFileSync(chartPath(cacheOf(project), digestOf(SECOND)), 'damaged');
    expect((await download(project)).code).toBe(0);
    expect(readFileSync(chartPath(cacheOf(project), digestOf(SECOND)))).toEqual(SECOND);

    publishFile(project, gzipSync('moved'));
    rmSync(cacheOf(project), { recursive: true });
    expect((await download(project)).stdout).toContain('checksum mismatch: https://charts.example.test/web.tgz');
    expect(project.lock.files).toEqual(LOCKED);
  });

  test('locks nothing that contradicts the index or is not a chart', async () => {
    const project = await start();
    publishFile(project, FIRST, hexOf(SECOND));
    expect((await download(project)).stdout).toContain('checksum mismatch');
    publishFile(project, Buffer.from('<html>'), '');
    expect((await download(project)).stdout).toContain('is not a chart archive');
    publishFile(project, FIRST);
    push(project, SECOND, 'application/vnd.oci.image.layer.v1.tar+gzip');
    expect((await download(project)).stdout).toContain('is not a Helm chart');
    expect(existsSync(project.lockPath)).toBe(false);
  });

  test('writes a bundle, and reads it without any request', async () => {
    const project = await start();
    const bundle = join(project.directory, 'bundle');
    await download(project, { dest: bundle });
    expect(readdirSync(join(bundle, 'charts'))).toHaveLength(2);
    rmSync(project.lockPath);
    project.mirror.front.requests.length = 0;
    expect((await download(project, { bundle })).stdout).toContain(chartPath('bundle', digestOf(FIRST)));
    expect([project.lock.files, project.mirror.front.requests]).toEqual([LOCKED, []]);

    writeFileSync(chartPath(bundle, digestOf(FIRST)), 'damaged');
    expect((await download(project, { bundle })).stdout).toContain('lacks the chart https://charts.example.test/web:1.0.0');
  });
});
