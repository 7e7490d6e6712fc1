import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { digestOf } from '../../../src/cluster/artifacts/reference.ts';
import {
  DEFAULT_VERSIONS,
  FILE_NAMES,
  fileVersionOf,
  IMAGE_NAMES,
  imageOf,
  isOptional,
  releaseFileOf,
} from '../../../src/cluster/artifacts/table.ts';
import { KUBERNETES, OTHER, OWN, PAUSE, Project, role } from './_project.ts';
import { LOGIN, startProxy } from './_servers.ts';

/** The cluster needs every artifact of the table but Cilium's. */
const EVERYTHING = {
  kube_network: 'flannel',
  metallb_addresses: ['10.0.0.200'],
  kube_needs_helm: true,
  platform_parts: ['addons', 'ingress', 'metrics', 'storage', 'registry', 'logs', 'delivery'],
  logs_brokers: ['a'],
  logs_stores: ['a'],
};

describe('the lock file', () => {
  test('records each artifact once for all hosts, and a moved tag does not change it', async () => {
    const project = await Project.start();
    const { mirror } = project;
    const digest = mirror.addImage(PAUSE);
    const kubelet = mirror.content.get(mirror.addFile('kubelet', KUBERNETES, OTHER))!;

    expect((await project.run([role('lock')], {}, '--check')).stdout).toMatch(/a +: ok=\d+ +changed=1/);
    expect(existsSync(project.lockPath)).toBe(false);
    mirror.front.requests.length = 0;
    expect(await project.run([role('lock')], EVERYTHING)).toMatchObject({ code: 0, stderr: '' });
    const { lock } = project;
    const manifest = releaseFileOf('metallb-manifest', DEFAULT_VERSIONS.metallb, OWN).url;
    expect(lock.files[manifest]).toBe(digestOf(mirror.content.get(manifest.replace('https:/', '/cache'))!));
    expect([Object.keys(lock.images).length, Object.keys(lock.files).length]).toEqual([
      IMAGE_NAMES.length - 2,
      (FILE_NAMES.length - 1) * 2 - 2,
    ]);
    expect(lock.images[PAUSE]).toBe(digest);
    expect(lock.files[releaseFileOf('kubelet', KUBERNETES, OTHER).url]).toBe(digestOf(kubelet));
    expect(mirror.front.requests.filter(({ url }) => url?.startsWith('/token'))).toHaveLength(IMAGE_NAMES.length - 2);

    mirror.addImage(PAUSE);
    mirror.front.requests.length = 0;
    const again = await project.run([role('lock')], EVERYTHING);
    expect(again.stdout).toMatch(/a +: ok=\d+ +changed=0/);
    expect([again.stderr, mirror.front.requests, project.lock]).toEqual(['', [], lock]);

    const newer = mirror.addImage('registry.k8s.io/pause:9');
    await project.run([role('lock')], { artifact_versions: { pause: '9' } });
    expect(project.lock).toEqual({ ...lock, images: { ...lock.images, 'registry.k8s.io/pause:9': newer } });
  });

  test("has Cilium's images, its chart and Helm in place of flannel, all from the mirror", async () => {
    const project = await Project.start([OWN]);
    expect(await project.run([role('lock')], { kube_network: 'cilium' })).toMatchObject({ code: 0, stderr: '' });
    const locked = Object.keys({ ...project.lock.images, ...project.lock.files });
    expect(locked.filter(name => /cilium|helm|flannel|policies/.test(name)).toSorted()).toEqual([
      releaseFileOf('helm', DEFAULT_VERSIONS.helm, OWN).url,
      releaseFileOf('cilium-chart', DEFAULT_VERSIONS.cilium, OWN).url,
      imageOf('cilium', DEFAULT_VERSIONS),
      imageOf('cilium-operator', DEFAULT_VERSIONS),
    ]);
  });

  test('needs only the architectures of the hosts', async () => {
    const project = await Project.start([OWN]);
    expect((await project.run([role('lock')])).code).toBe(0);
    expect(Object.keys(project.lock.files)).toHaveLength(FILE_NAMES.filter(name => !isOptional(name)).length);
    project.mirror.front.requests.length = 0;
    expect((await project.run([role('lock')])).code).toBe(0);
    expect(project.mirror.front.requests).toEqual([]);
  });

  test('is left as it is when it is damaged or a version does not exist', async () => {
    const project = await Project.start();
    const missing = await project.run([role('lock')], { kube_version: '1.99.0' });
    expect(missing.stdout).toContain('kube-apiserver/manifests/v1.99.0 returned HTTP 404');
    expect(existsSync(project.lockPath)).toBe(false);
    writeFileSync(project.lockPath, '<<<<<<< HEAD');
    expect((await project.run([role('lock')])).stdout).toContain('is not a valid lock file');
    expect(readFileSync(project.lockPath, 'utf8')).toBe('<<<<<<< HEAD');
  });
});

describe('the check of sources', () => {
  const problems = async (project: Project, vars: object): Promise<unknown> => {
    const save = { copy: { content: '{{ artifacts_problems | to_json }}', dest: join(project.directory, 'problems') } };
    expect((await project.run([role('check'), save], vars, '--limit', 'a')).code).toBe(0);
    return JSON.parse(readFileSync(join(project.directory, 'problems'), 'utf8'));
  };
  const problem = (text: string, remedy: string) => ({ problem: expect.stringContaining(text), remedy: expect.stringContaining(remedy) });

  test('reports problems with their remedies, and does not fail', async () => {
    const project = await Project.start();
    expect(await problems(project, {})).toEqual([]);
    expect(await problems(project, { artifact_ca: '' })).toEqual([problem('certificate', 'artifact_ca')]);
    expect(await problems(project, { artifact_logins: {} })).toContainEqual(problem('HTTP 401', 'artifact_logins'));
    expect(await problems(project, { artifact_ca: 'nowhere.pem' })).toEqual([problem('cannot read artifact_ca', 'PEM')]);
    expect(await problems(project, { artifact_bundle: 'inventories' })).toEqual([problem('is not a bundle', 'kplay bundle')]);
    expect(existsSync(project.lockPath)).toBe(false);
  });
});

describe('release files', () => {
  const install = (project: Project, name: string, version: string, sources: object = project.mirror.sources): object => ({
    artifact_file: { name, version, directory: join(project.directory, 'opt'), sources: { ...sources, lock: project.lockPath } },
  });

  test('are unpacked into a directory of programs, once, and the login does not follow the redirect', async () => {
    const project = await Project.start();
    const releases = FILE_NAMES.filter(name => !['cilium-chart', 'metallb-manifest', 'contour-crds'].includes(name)).map(
      name => [name, fileVersionOf(name, DEFAULT_VERSIONS)] as const,
    );
    const tasks = [
      { ...role('lock'), vars: { kube_needs_helm: true } },
      ...releases.map(([name, version]) => install(project, name, version)),
    ];
    expect((await project.run(tasks, {}, '--check')).code).toBe(0);
    expect(existsSync(join(project.directory, 'opt'))).toBe(false);
    expect((await project.run(tasks)).code).toBe(0);
    for (const [name, version] of releases) {
      const directory = join(project.directory, 'opt', `${name}-${version}`);
      expect(readdirSync(directory)).toEqual([name]);
      expect([directory, join(directory, name)].map(path => statSync(path).mode & 0o7777)).toEqual([0o755, 0o755]);
      expect(execFileSync(join(directory, name)).toString()).toBe(`${name} ${version} ${OWN}\n`);
    }
    expect(readdirSync(join(project.directory, 'opt'))).toHaveLength(releases.length);
    expect(new Set(project.mirror.storage.requests.map(({ headers }) => headers.authorization))).toEqual(new Set([undefined]));
    expect((await project.run(tasks)).stdout).toMatch(/a +: ok=\d+ +changed=0/);
  });

  test('are refused if they differ from the locked checksum, even when the published one was replaced too', async () => {
    const project = await Project.start();
    await project.run([role('lock')]);
    const path = project.mirror.addFile('kubelet', KUBERNETES, OWN);
    const replaced = Buffer.from('another program');
    project.mirror.content.set(path, replaced).set(`${path}.sha256`, Buffer.from(digestOf(replaced).slice(7)));
    const { stdout } = await project.run([role('lock'), install(project, 'kubelet', KUBERNETES)]);
    expect(stdout).toContain(`checksum mismatch: ${project.mirror.front.url}${path} is ${digestOf(replaced)}`);
    expect(readdirSync(join(project.directory, 'opt'))).toEqual([]);
    expect((await project.run([install(project, 'kubelet', '1.2.3')])).stdout).toContain('has no checksum for');
  });

  test('are not downloaded from a server with an unknown CA', async () => {
    const project = await Project.start();
    const { stdout } = await project.run([role('lock'), install(project, 'kubelet', KUBERNETES, { ...project.mirror.sources, ca: '' })]);
    expect(stdout).toMatch(/cannot download .*kubelet: curl: \(60\)/);
  });

  test('are locked and downloaded through a proxy, and no password is printed', async () => {
    const [project, proxy] = [await Project.start(), await startProxy()];
    const host = project.mirror.front.host.replace('127.0.0.1', 'mirror.example.test');
    const sources = { ...project.mirror.sources, mirror: `https://${host}/cache`, logins: { [host]: LOGIN }, proxy: proxy.url };
    const vars = Object.fromEntries(Object.entries(sources).map(([name, value]) => [`artifact_${name}`, value]));
    const { code, stdout } = await project.run([role('lock'), install(project, 'kubelet', KUBERNETES, sources)], vars, '--diff', '-v');
    expect(code, stdout).toBe(0);
    expect(stdout).not.toMatch(/wörd|w%C3%B6rd/);
    expect(readdirSync(join(project.directory, 'opt'))).toEqual([`kubelet-${KUBERNETES}`]);
    expect(proxy.targets).toContain(host);
  });
});
