import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { bundledImagePath } from '../../../src/cluster/artifacts/bundle.ts';
import { parseReference } from '../../../src/cluster/artifacts/reference.ts';
import { inventoryText, mirror as labMirror, mirrorCaOf, mirrorUrlOf, stopMirror, up } from '../../../src/lab/index.ts';
import { folder, kplay } from '../../cli/_kplay.ts';
import { ownLab, quiet } from '../../lab/_kinds.ts';
import { OWN, PAUSE } from './_project.ts';
import { LOGIN, Mirror, startProxy } from './_servers.ts';

const { lab, ssh } = ownLab('10.89.63.0/25');
const KUBERNETES = '1.34.3';
const BUILD_MS = 3_600_000;
const RUN_MS = 600_000;

beforeAll(async () => {
  await up({ count: 2, kind: 'debian13' }, quiet, lab);
  await labMirror(quiet, [KUBERNETES], lab);
}, BUILD_MS);

/** An inventory in which all comes from the lab's mirror, but ghcr.io from a private registry behind a proxy. */
const projectOf = async (host: string) => {
  const [registry, proxy] = [await Mirror.start(), await startProxy(undefined, lab.gateway)];
  const named = registry.front.host.replace('127.0.0.1', 'registry.example.test');
  const directory = folder({
    prod: `${await inventoryText(lab)}\n[masters]\n${host}\n`,
    'ca.pem': readFileSync(mirrorCaOf(lab), 'utf8') + registry.certificate.cert,
  });
  const inventory = {
    kube_defaults: 2,
    kube_version: KUBERNETES,
    artifact_mirror: mirrorUrlOf(lab),
    artifact_mirrors: { 'ghcr.io': `https://${named}/cache/ghcr.io` },
    artifact_logins: { [named]: LOGIN },
    artifact_ca: 'ca.pem',
    artifact_proxy: proxy.url,
    artifact_no_proxy: [lab.gateway],
  };
  const command = (words: readonly string[], vars: object) =>
    kplay(directory, [...words, '-i', 'prod', '-e', JSON.stringify({ ...inventory, ...vars })], {
      ANSIBLE_ROLES_PATH: resolve('playbooks/roles'),
    });
  const run = (vars: object) => command(['run', resolve('test/cluster/artifacts/host.yml'), '--limit', host], vars);
  return { registry, proxy, directory, command, run };
};
const imageOn = async (host: string, name: string): Promise<{ repoDigests: string[]; pinned: boolean }> =>
  JSON.parse(await ssh(host, `crictl -r unix:///run/containerd/containerd.sock inspecti ${name} 2>/dev/null`)).status;
const CONVERGED = { code: 0, stdout: expect.stringMatching(/ changed=0 /) };

test('containerd pulls the locked digests through mirror, proxy and login, and keeps its configuration', { timeout: RUN_MS }, async () => {
  const { registry, proxy, run } = await projectOf('h1');
  const digest = registry.addImage('ghcr.io/team/app:1');
  const byDigest = `ghcr.io/team/exact@${registry.addImage('ghcr.io/team/exact:1')}`;
  const other = registry.addImage('ghcr.io/team/other:1');
  await ssh(
    'h1',
    `mkdir /etc/containerd; printf '%s\\n' 'disabled_plugins = ["cri"]' '[debug]' 'level = "warn"' >/etc/containerd/config.toml`,
  );
  const vars = { wanted: [PAUSE, 'ghcr.io/team/app:1', byDigest], unlocked: ['ghcr.io/team/other:1'] };
  const first = await run(vars);
  expect(first.code, first.stdout + first.stderr).toBe(0);
  expect(await imageOn('h1', PAUSE)).toMatchObject({ pinned: true });
  expect(await imageOn('h1', 'ghcr.io/team/app:1')).toMatchObject({ repoDigests: [`ghcr.io/team/app@${digest}`], pinned: false });
  expect(await imageOn('h1', byDigest)).toMatchObject({ repoDigests: [byDigest] });
  expect(await imageOn('h1', 'ghcr.io/team/other:1')).toMatchObject({ repoDigests: [`ghcr.io/team/other@${other}`] });
  expect(new Set(registry.storage.requests.map(({ headers }) => headers.authorization))).toEqual(new Set([undefined]));
  const effective = await ssh('h1', 'containerd config dump');
  for (const line of ["level = 'warn'", 'SystemdCgroup = true', `sandbox = '${PAUSE}'`]) expect(effective).toContain(line);

  proxy.targets.length = 0;
  expect(await run(vars)).toMatchObject(CONVERGED);
  expect(proxy.targets).toEqual([]);

  const moved = registry.addImage('ghcr.io/team/app:1');
  await ssh('h1', 'crictl -r unix:///run/containerd/containerd.sock pull ghcr.io/team/app:1');
  expect(await imageOn('h1', 'ghcr.io/team/app:1')).toMatchObject({ repoDigests: [`ghcr.io/team/app@${moved}`] });
  expect((await run(vars)).code).toBe(0);
  expect(await imageOn('h1', 'ghcr.io/team/app:1')).toMatchObject({ repoDigests: [`ghcr.io/team/app@${digest}`] });
  expect((await run({ ...vars, unlocked: ['ghcr.io/team/none:1'] })).stdout).toMatch(/cannot pull ghcr.io\/team\/none:1: .*not found/);
});

test('a host is installed from a bundle without the mirror, and a damaged archive leaves no image', { timeout: RUN_MS }, async () => {
  const { registry, proxy, directory, command, run } = await projectOf('h2');
  const [app, apiserver] = ['ghcr.io/team/app:1', `registry.k8s.io/kube-apiserver:v${KUBERNETES}`];
  const digest = registry.addImage(app);
  const wanted = [PAUSE, apiserver, app];
  const written = await command(['bundle', '--arch', OWN, 'out'], { kube_needed_images: wanted });
  expect(written.code, written.stdout).toBe(0);
  await stopMirror(lab);
  proxy.targets.length = 0;

  await ssh('h2', 'mkdir /etc/containerd; echo version = 2 >/etc/containerd/config.toml');
  const runtime_containerd_config = { plugins: { 'io.containerd.cri.v1.runtime': { max_container_log_line_size: 65536 } } };
  const vars = { wanted, artifact_bundle: 'out', runtime_containerd_config };
  const archive = bundledImagePath(join(directory, 'out'), parseReference(app), digest, OWN);
  const intact = readFileSync(archive, 'latin1');
  writeFileSync(archive, intact.replace('layer-', 'LAYER-'), 'latin1');
  expect((await run(vars)).stdout).toContain(`cannot import ${archive.replace(directory, '.')}`);
  expect(await ssh('h2', 'ctr -n k8s.io images list --quiet')).not.toContain('ghcr.io');

  writeFileSync(archive, intact, 'latin1');
  expect((await run(vars)).code).toBe(0);
  expect(await imageOn('h2', app)).toMatchObject({ repoDigests: [`ghcr.io/team/app@${digest}`] });
  expect(await imageOn('h2', PAUSE)).toMatchObject({ pinned: true });
  expect(await ssh('h2', `ctr -n k8s.io run --rm ${apiserver} test kube-apiserver --version`)).toContain(KUBERNETES);
  const converted = await ssh('h2', 'containerd config dump');
  for (const line of ['max_container_log_line_size = 65536', 'SystemdCgroup = true', `sandbox = '${PAUSE}'`])
    expect(converted).toContain(line);
  expect(await run(vars)).toMatchObject(CONVERGED);
  expect(proxy.targets).toEqual([]);
});
