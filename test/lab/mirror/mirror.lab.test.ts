import { createHash } from 'node:crypto';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { Parser } from 'tar';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Architecture, FileName, ImageName } from '../../../src/cluster/artifacts/table.ts';
import { IMAGE_NAMES, fileVersionOf, imageOf, isOptional, releaseFileOf, versionsWith } from '../../../src/cluster/artifacts/table.ts';
import { condaPrograms } from '../../../src/lab/images/conda.ts';
import { labFromEnv, mirror, mirrorCaOf, mirrorUrlOf, sshCommand, stopMirror } from '../../../src/lab/index.ts';
import { KUBERNETES } from '../../../src/lab/kubernetes/programs.ts';
import { hostOf } from '../../../src/lab/lab.ts';
import { run } from '../../../src/lab/run.ts';
import { sh } from '../../../src/hosts/shell/sh.ts';

const lab = labFromEnv();
const versions = versionsWith({ kubernetes: '1.34.3', etcd: '3.6.16' });
const { host: mirrorHost } = new URL(mirrorUrlOf(lab));
const quiet = (): void => {};

const ask = async (path: string, method = 'GET') => {
  const headers = { accept: 'application/vnd.docker.distribution.manifest.list.v2+json' };
  const sent = request(new URL(path, mirrorUrlOf(lab)), { method, headers, agent: false, ca: await readFile(mirrorCaOf(lab)) }).end();
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return { status: response.statusCode, location: response.headers.location, body: await buffer(response) };
};
const download = async (url: string): Promise<Buffer> => {
  const redirect = await ask(url.replace('https:/', ''));
  expect(redirect.status).toBe(302);
  const { status, body } = await ask(redirect.location ?? '');
  expect(status).toBe(200);
  return body;
};
const onHost = async (command: string): Promise<string> => {
  const [file = '', ...args] = await sshCommand('h1', [command]);
  return run(file, args);
};
const resolve = (name: string): Promise<readonly string[]> => {
  const resolver = new Resolver();
  resolver.setServers([lab.gateway]);
  return resolver.resolve4(name);
};

// A cold cache has to compile.
beforeAll(() => mirror(quiet, [versions.kubernetes]).then(quiet), 3_600_000);

test.for(KUBERNETES)('the table names the images that kubeadm $version lists', async ({ version, node }) => {
  const kubeadm = join(await condaPrograms(lab, node, quiet), 'kubeadm');
  const listed = (await run(kubeadm, ['config', 'images', 'list', `--kubernetes-version=${version}`])).trim().split('\n');
  const ours = IMAGE_NAMES.map(name => imageOf(name, versionsWith({ kubernetes: version })));
  // Each kubeadm has its own versions of CoreDNS and pause. etcd comes from the etcd project's registry.
  const comparable = (reference: string): string => (reference.includes('/kube-') ? reference : reference.replace(/:.*/, ''));
  const kubeadms = listed.map(comparable);
  expect(kubeadms).toHaveLength(7);
  expect(kubeadms.filter(name => !ours.map(comparable).includes(name))).toEqual(['registry.k8s.io/etcd']);
});

describe('release files', () => {
  const fileOf = (name: FileName, architecture: Architecture = 'amd64') => releaseFileOf(name, fileVersionOf(name, versions), architecture);

  test.for([
    ['kubelet', /^DIGEST$/],
    ['kubectl', /^DIGEST$/],
    ['crictl', /^DIGEST\n$/],
    ['containerd', /^DIGEST {2}containerd-static-[\d.]+-linux-a\w+64\.tar\.gz\n$/],
    ['cni-plugins', /^DIGEST {2}cni-plugins-linux-a\w+64-v[\d.]+\.tgz\n$/],
    ['runc', /^-----BEGIN PGP SIGNED MESSAGE-----\n[^]*\nDIGEST {2}runc\.a\w+64\n[^]*-----END PGP SIGNATURE-----\n$/],
  ] as const)("%s has a checksum file in upstream's format", async ([name, format]) => {
    for (const { url, checksumUrl = '' } of [fileOf(name), fileOf(name, 'arm64')]) {
      const digest = createHash('sha256').update(await download(url));
      expect(String(await download(checksumUrl)).replace(digest.digest('hex'), 'DIGEST')).toMatch(format);
    }
  });
  test.for([
    ['crictl', 'crictl'],
    ['containerd', 'bin/containerd-shim-runc-v2'],
    ['cni-plugins', './bridge'],
  ] as const)('the archive of %s has %s', async ([name, member]) => {
    const members: string[] = [];
    const parser = new Parser({
      onReadEntry: entry => {
        members.push(entry.path);
        entry.resume();
      },
    });
    const ended = once(parser, 'end');
    parser.end(await download(fileOf(name).url));
    await ended;
    expect(members).toContain(member);
  });
  test('of another version are not found', async () => {
    expect(await ask('/dl.k8s.io/release/v1.34.99/bin/linux/amd64/kubelet')).toMatchObject({ status: 404 });
  });
});

describe('images', () => {
  const certificates = `/etc/docker/certs.d/${mirrorHost}`;
  const mirrored = (name: ImageName): string => `${mirrorHost}/${imageOf(name, versions)}`;
  beforeAll(async () => {
    await onHost(String(sh`mkdir -p ${certificates} && echo ${await readFile(mirrorCaOf(lab), 'utf8')} >${certificates}/ca.crt`));
  });
  afterAll(async () => {
    await onHost(String(sh`rm -r ${certificates} && docker rmi --force ${IMAGE_NAMES.filter(name => !isOptional(name)).map(mirrored)}`));
  });

  test('are indexes of both architectures, and cannot be deleted', async () => {
    const path = `/v2/registry.k8s.io/pause/manifests/${versions.pause}`;
    expect(JSON.parse(String((await ask(path)).body))).toMatchObject({
      manifests: [{ platform: { architecture: 'amd64' } }, { platform: { architecture: 'arm64' } }],
    });
    expect(await ask(path, 'DELETE')).toMatchObject({ status: 403 });
  });
  test.for([
    ['kube-apiserver', ['kube-apiserver', '--version'], 'Kubernetes v1.34.3'],
    ['kube-controller-manager', ['kube-controller-manager', '--version'], 'Kubernetes v1.34.3'],
    ['kube-scheduler', ['kube-scheduler', '--version'], 'Kubernetes v1.34.3'],
    ['kube-proxy', ['sh', '-c', 'iptables-save --version && nft --version && kube-proxy --version'], 'Kubernetes v1.34.3'],
    ['etcd', ['etcdutl', 'version'], 'etcdutl version: 3.6.16'],
    ['pause', ['-v'], 'pause.c'],
    ['coredns', ['-plugins'], 'prometheus'],
    ['flannel', ['--version'], 'v0.26.7'],
    ['haproxy', ['sh', '-c', 'docker-entrypoint.sh -v >/dev/null && id'], 'uid=99(haproxy)'],
    ['agnhost', ['netexec', '--help'], '--http-port'],
  ] as const)('%s runs under Docker', async ([name, command, expected]) => {
    expect(
      await onHost(
        String(sh`docker pull --quiet ${mirrored(name)} >/dev/null && docker run --rm --network=none ${mirrored(name)} ${command} 2>&1`),
      ),
    ).toContain(expected);
  });
  test.for(['kube-apiserver', 'etcd', 'pause', 'coredns'] as const)('%s has no shell', async name => {
    await expect(onHost(String(sh`docker run --rm --network=none --entrypoint=/bin/sh ${mirrored(name)}`))).rejects.toMatchObject({
      detail: expect.stringContaining('stat /bin/sh: no such file'),
    });
  });
  test('CoreDNS does not start without the capability that its file asks for', async () => {
    await expect(onHost(String(sh`docker run --rm --network=none --cap-drop=ALL ${mirrored('coredns')} -version`))).rejects.toMatchObject({
      detail: expect.stringContaining('operation not permitted'),
    });
  });
});

test('DNS knows the external name and the hosts, and nothing else', async () => {
  expect(await resolve('external.example.test')).toEqual([lab.gateway]);
  expect(await resolve('h2.lab.test')).toEqual([hostOf(lab, 2).address]);
  await expect(resolve('other.example.test')).rejects.toMatchObject({ code: 'ENOTFOUND' });
});

test('the mirror stops without DNS, and comes back with the same CA', async () => {
  const ca = await readFile(mirrorCaOf(lab), 'utf8');
  await stopMirror();
  await expect(ask('/v2/')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  expect(await resolve('external.example.test')).toEqual([lab.gateway]);
  expect(await mirror(quiet, [versions.kubernetes])).toBe(`https://${lab.gateway}:10502`);
  expect(await ask('/v2/')).toMatchObject({ status: 200 });
  expect(await readFile(mirrorCaOf(lab), 'utf8')).toBe(ca);
});
