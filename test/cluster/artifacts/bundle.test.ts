import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundledFilePath, bundledImagePath } from '../../../src/cluster/artifacts/bundle.ts';
import { digestOf, parseReference } from '../../../src/cluster/artifacts/reference.ts';
import { releaseFileOf } from '../../../src/cluster/artifacts/table.ts';
import { folder } from '../../cli/_kplay.ts';
import { KUBERNETES, OTHER, OWN, PAUSE, Project, role } from './_project.ts';

const KUBELET = releaseFileOf('kubelet', KUBERNETES, OWN).url;
const filesIn = (directory: string): readonly string[] => readdirSync(directory, { recursive: true, encoding: 'utf8' });

test('a bundle has the locked images, and installs without any request', async () => {
  const project = await Project.start();
  const { mirror } = project;
  const bundle = join(project.directory, 'out');
  await project.run([role('lock')]);
  const { lock } = project;
  mirror.addImage(PAUSE);
  const written = await project.kplay('bundle', '--arch', OWN, '-e', 'ansible_become=true', 'out');
  expect(written.code, written.stdout).toBe(0);
  expect(project.lock).toEqual(lock);

  const unpacked = folder({});
  execFileSync('tar', ['-xf', bundledImagePath(bundle, parseReference(PAUSE), lock.images[PAUSE]!, OWN), '-C', unpacked]);
  expect(JSON.parse(readFileSync(join(unpacked, 'index.json'), 'utf8'))).toMatchObject({ manifests: [{ digest: lock.images[PAUSE] }] });
  const blobs = new Map(filesIn(join(unpacked, 'blobs/sha256')).map(hex => [hex, readFileSync(join(unpacked, 'blobs/sha256', hex))]));
  for (const [hex, bytes] of blobs) expect(digestOf(bytes)).toBe(`sha256:${hex}`);
  expect([...blobs.values()].flatMap(bytes => /^layer-\w+/.exec(bytes.toString()) ?? [])).toEqual([`layer-${OWN}`]);
  expect(blobs.size).toBe(4);

  rmSync(project.lockPath);
  mirror.front.requests.length = 0;
  const sources = { ...mirror.sources, bundle, lock: project.lockPath };
  const install = { artifact_file: { name: 'kubelet', version: KUBERNETES, directory: join(project.directory, 'opt'), sources } };
  const noProblems = { assert: { that: 'artifacts_problems == []' } };
  expect((await project.run([role('check'), noProblems, role('lock'), install], { artifact_bundle: bundle })).code).toBe(0);
  expect(execFileSync(join(project.directory, `opt/kubelet-${KUBERNETES}/kubelet`)).toString()).toContain(OWN);
  expect([mirror.front.requests, project.lock.images]).toEqual([[], lock.images]);
});

test('a corrupted download leaves no file, and the next run fetches only what is missing', async () => {
  const project = await Project.start();
  const { content, storage } = project.mirror;
  const bundle = join(project.directory, 'out');
  const write = () => project.kplay('bundle', '--arch', `${OWN},${OTHER}`, 'out');
  for (const path of [[...content.keys()].find(one => one.includes('/pause/blobs/'))!, KUBELET.replace('https:/', '/cache')]) {
    const intact = content.get(path)!;
    content.set(path, Buffer.alloc(intact.length));
    expect(await write()).toMatchObject({ code: 2, stdout: expect.stringContaining('checksum mismatch') });
    expect(filesIn(bundle).filter(name => /partial|kubelet/.test(name))).toEqual([]);
    content.set(path, intact);
  }
  expect((await write()).code).toBe(0);
  rmSync(bundledFilePath(bundle, KUBELET));
  storage.requests.length = 0;
  expect((await write()).code).toBe(0);
  expect(storage.requests.map(({ url }) => url)).toEqual([expect.stringContaining(`/${OWN}/kubelet?`)]);
});

test('a bundle that lacks something, contradicts the lock file or is damaged is refused', async () => {
  const project = await Project.start([OWN]);
  const bundle = join(project.directory, 'out');
  const lock = async (vars: object = {}): Promise<string> =>
    (await project.run([role('lock')], { artifact_bundle: bundle, ...vars })).stdout;
  await project.kplay('bundle', '--arch', OWN, 'out');
  const bundled = project.lock;
  expect(await lock({ kube_version: '1.99.0' })).toMatch(/lacks, for \w+: .*kube-apiserver:v1\.99\.0.*v1\.99\.0\/bin\/linux\/\w+\/kubelet/);
  expect(project.lock).toEqual(bundled);

  writeFileSync(bundledFilePath(bundle, KUBELET), 'damaged');
  const sources = { bundle, lock: project.lockPath };
  const install = { artifact_file: { name: 'kubelet', version: KUBERNETES, directory: join(project.directory, 'opt'), sources } };
  expect((await project.run([install])).stdout).toContain('checksum mismatch');

  writeFileSync(project.lockPath, JSON.stringify({ ...bundled, images: { [PAUSE]: digestOf(Buffer.from('other')) } }));
  expect(await lock()).toContain(`contradicts the lock file: ${PAUSE}`);
  expect((await project.kplay('bundle', '--arch', OWN, 'out')).stdout).toContain(`contradicts the lock file: ${PAUSE}`);
});

test('bad input is refused before anything is written', async () => {
  const project = await Project.start([OWN]);
  const output = async (...args: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await project.kplay('bundle', ...args);
    expect(code).not.toBe(0);
    return stdout + stderr;
  };
  expect(await output('--arch', 'x86', 'out')).toContain("invalid --arch 'x86'");
  expect(await output('--arch', OTHER, 'out')).toMatch(/HTTP 404|has no SHA-256 checksum/);
  expect(await output('-e', 'kube_defaults=1', 'out')).toContain('needs kube_defaults=2');
  expect(await output('inventories')).toContain('neither empty nor a bundle');
  expect([existsSync(join(project.directory, 'out')), existsSync(project.lockPath)]).toEqual([false, false]);
});
