import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { down, images, inventoryOf, labFromEnv, packages, registryOf, sshCommand, up } from '../../src/lab/index.ts';
import { folder, kplay } from '../cli/_kplay.ts';

// A lab of its own: one host that has neither Python nor Docker, with all that it lacks on its bridge.
const scratch = mkdtempSync(join(tmpdir(), 'kplay-bare-'));
const network = (process.env['KPLAY_LAB_NETWORK'] ?? '10.89.0.0/24').replace(/0\/24$/, '128/25');
const lab = labFromEnv({ ...process.env, KPLAY_LAB_DIR: join(scratch, 'lab'), KPLAY_LAB_NETWORK: network });
const quiet = (): void => {};
let repository = '';

beforeAll(async () => {
  await up({ count: 1, bare: true, registry: true }, quiet, lab);
  repository = await packages(quiet, lab);
  await images(quiet, 'etcd', lab);
});
afterAll(async () => {
  await down(quiet, lab);
  rmSync(scratch, { recursive: true });
});

const h1 = async (script: string): Promise<string> => {
  const [file = '', ...args] = await sshCommand('h1', [script], lab);
  const { stdout, stderr } = spawnSync(file, args, { encoding: 'utf8' });
  return `${stdout}${stderr}`.trim();
};

let said = '';
/** How many tasks did something; what was said instead if one failed. */
const changed = async (): Promise<number | string> => {
  const vars = [`registry=${registryOf(lab)}`, `runtime_repository=${repository}`, 'runtime_repository_trusted=true'].flatMap(one => [
    '-e',
    one,
  ]);
  const { code, stdout, stderr } = await kplay(folder({}), ['run', '-i', inventoryOf(lab), 'k8s.yaml', '--tags', 'runtime', ...vars]);
  said = stdout;
  return code === 0 ? Number(/^h1 .*changed=(\d+)/m.exec(stdout)?.[1]) : `${stdout}${stderr}`;
};

// Unpacking Docker takes a busy machine minutes.
vi.setConfig({ testTimeout: 400_000 });

const PROGRAMS = 'command -v python3 docker curl; echo .';

test('a host with nothing but sshd gets what runs containers, and no Python', async () => {
  expect(await h1(PROGRAMS)).toBe('.');
  expect(await changed()).toBeGreaterThan(0);
  expect(await h1(PROGRAMS)).toBe('/usr/bin/docker\n/usr/bin/curl\n.');
  expect(await h1('systemctl is-active docker containerd; systemctl is-enabled docker containerd')).toBe(
    'active\nactive\nenabled\nenabled',
  );
  expect(
    await h1(
      `docker run -d --privileged --name box ${registryOf(lab)}/root/busybox:1 sleep 1d >/dev/null; docker ps --format '{{.Names}}'`,
    ),
  ).toContain('box');
  expect(await changed()).toBe(0);
});

test('no upgrade that nobody asked for restarts containers', async () => {
  const held = 'containerd\ndocker.io\nrunc';
  const word = /held from now on.*: containerd, docker\.io, runc\./;
  expect(await h1('apt-mark showhold')).toBe(held);
  expect(said).not.toMatch(word);
  // needrestart came, and somebody upgraded Docker and forgot to hold it again.
  await h1('mkdir -p /etc/needrestart/conf.d; apt-mark unhold docker.io containerd runc');
  expect(await changed()).toBe(2);
  expect(said).toMatch(word);
  expect(await h1('apt-mark showhold')).toBe(held);
  expect(await h1('cat /etc/needrestart/conf.d/kplay.conf')).toContain('containerd');
  expect(await changed()).toBe(0);
});

test('Docker that runs is told of the registry beside what it was told before, and no container notices', async () => {
  const started = await h1("docker inspect --format '{{.State.StartedAt}}' box");
  await h1(`echo '{"log-level": "warn"}' >/etc/docker/daemon.json; systemctl reload docker`);
  expect(await changed()).toBe(2);
  expect(JSON.parse(await h1('cat /etc/docker/daemon.json'))).toEqual({ 'insecure-registries': [registryOf(lab)], 'log-level': 'warn' });
  await expect.poll(() => h1("docker info --format '{{json .RegistryConfig.IndexConfigs}}'")).toContain(registryOf(lab));
  expect(await h1("docker inspect --format '{{.State.StartedAt}}' box")).toBe(started);
});

test('Docker reads what a run has written that was cut off before it could say so', async () => {
  await h1('sleep 1; touch /etc/docker/daemon.json');
  expect(await changed()).toBe(1);
  expect(await changed()).toBe(0);
});

test('Docker that is killed again and again is started again', async () => {
  // Its package's own limit is three starts a minute.
  await h1('docker rm -f box; for _ in 1 2 3 4; do systemctl kill --signal=KILL docker; sleep 1; docker info; done');
  expect(await h1('timeout 60 docker info >/dev/null && systemctl is-active docker')).toBe('active');
});
