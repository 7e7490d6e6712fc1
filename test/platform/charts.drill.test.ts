import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { DEFAULT_VERSIONS, imageOf } from '../../src/cluster/artifacts/table.ts';
import { labFromEnv } from '../../src/lab/index.ts';
import { stopServingMirror } from '../../src/lab/mirror/mirror.ts';
import { helm, pathOf } from '../../src/lab/mirror/programs.ts';
import { filesRootOf, MIRROR_REGISTRY, mirrorUrlOf } from '../../src/lab/mirror/server.ts';
import { changedBy, LAB, lab, NETWORK, NEW, on, SCRATCH, told, typed } from '../cluster/_cluster.ts';
import { addressOf, init, INVENTORY, kubectl, MINUTES, mirror, run, succeeds } from '../cluster/_servers.ts';

const ownLab = labFromEnv({ ...process.env, KPLAY_LAB_DIR: LAB, KPLAY_LAB_NETWORK: `${NETWORK}.0/24` });
const HELM = `/opt/kplay/helm-${DEFAULT_VERSIONS.helm}/helm --kubeconfig /etc/kubernetes/admin.conf`;
const IMAGE = imageOf('agnhost', DEFAULT_VERSIONS);
/** An image of the mirror that the cluster does not use. */
const EXTRA_IMAGE = 'gcr.io/etcd-development/etcd:v3.5.35';
const VARIABLES = join(dirname(INVENTORY), 'group_vars/all/charts.yml');
const VAULT = ['--vault-password-file', join(SCRATCH, 'vault-password')];
const PASSWORDS = ['correct-horse', 'battery-staple'];
const PASSWORD_IN_CONTEXT = new RegExp(`.{0,80}(${PASSWORDS.flatMap(text => [text, btoa(text)]).join('|')})`, 'g');
const expectNoPassword = (text: string): void => expect(text.match(PASSWORD_IN_CONTEXT)).toBeNull();

const web = (more: object = {}): object => ({
  name: 'web',
  namespace: 'shop',
  repository: `${mirrorUrlOf(ownLab)}/charts`,
  chart: 'greeter',
  version: '1.0.0',
  values: { image: IMAGE },
  secret_values: { password: '{{ first_password }}' },
  ...more,
});
const plain = (more: object = {}): object => ({
  name: 'plain',
  namespace: 'default',
  repository: `oci://${new URL(mirrorUrlOf(ownLab)).host}/charts`,
  chart: 'greeter',
  version: '1.0.0',
  values: { greeting: 'hi', optional: null, unused: { big: 12_345_678, ratio: 0.5, text: 'no' } },
  ...more,
});
const list = (releases: readonly object[] | null): void => writeFileSync(VARIABLES, JSON.stringify({ platform_charts: releases }));

const publishCharts = async (): Promise<void> => {
  const program = await pathOf(ownLab, helm, console.log);
  const [source, repository] = [join(SCRATCH, 'greeter'), join(filesRootOf(ownLab), 'charts')];
  const helmHere = (...args: readonly string[]): unknown => execFileSync(program, args, { env: { HOME: SCRATCH }, stdio: 'pipe' });
  cpSync('test/platform/charts/greeter', source, { recursive: true });
  // As large as the charts of big projects.
  writeFileSync(join(source, 'ballast'), randomBytes(400_000));
  for (const version of ['1.0.0', '1.1.0+build']) {
    helmHere('package', source, '--version', version, '--destination', repository);
    helmHere('push', join(repository, `greeter-${version}.tgz`), `oci://${ownLab.gateway}:${MIRROR_REGISTRY.port}/charts`, '--plain-http');
  }
  helmHere('repo', 'index', repository);
};

const writePasswords = async (): Promise<void> => {
  const file = join(dirname(VARIABLES), 'vault.yml');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(VAULT[1]!, 'vault\n', { mode: 0o600 });
  writeFileSync(file, JSON.stringify({ first_password: PASSWORDS[0], second_password: PASSWORDS[1] }));
  expect(await typed('vault', 'encrypt', ...VAULT, file)).toMatchObject({ rc: 0 });
};

const charts = async (...args: readonly string[]): Promise<readonly string[]> => {
  const result = await succeeds('platform.yaml', ...VAULT, '--diff', '-vvv', ...args);
  expectNoPassword(result.stdout + result.stderr);
  return changedBy(result);
};
const failure = async (): Promise<string> => {
  const result = await run('platform.yaml', ...VAULT, '--diff', '-vvv');
  expect(result.rc).toBe(2);
  expectNoPassword(result.stdout + result.stderr);
  return told(result);
};
const preview = async (): Promise<string> => {
  const { rc, stdout, stderr } = await typed('run', '-i', INVENTORY, 'platform.yaml', ...VAULT, '--check', '--diff');
  expect(rc, stdout + stderr).toBe(0);
  expectNoPassword(stdout + stderr);
  return stdout;
};
const releases = async (): Promise<readonly string[]> =>
  (JSON.parse(await on('h1', `${HELM} list -A -o json`)) as Record<string, string>[]).map(
    ({ name, chart, revision, status }) => `${name} ${chart} ${revision} ${status}`,
  );
const setting = (object: string, key: string): Promise<string> => kubectl(`get configmap ${object} -o jsonpath='{.data.${key}}'`);

/** Each test takes the cluster as the one before left it. */
describe.runIf(process.env['KPLAY_LAB'])('Helm releases on a host that kplay init set up', { retry: 0, timeout: 10 * MINUTES }, () => {
  beforeAll(async () => {
    await lab('up', '1', '--kind', 'debian13');
    await init([`root@${addressOf('h1')}`, '--kube-version', NEW], [...(await mirror(NEW, 'helm')), 'etcd_version=3.6.16']);
    await succeeds('site.yaml');
    await publishCharts();
    await writePasswords();
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('are installed from a repository and a registry, once', async () => {
    expect(await charts()).toEqual([]);
    list([web(), plain()]);
    expect(await preview()).toContain('greeter 1.0.0');
    expect(await on('h1', 'ls /opt/kplay')).not.toContain('helm');

    await charts();
    expect(await releases()).toEqual(['plain greeter-1.0.0 1 deployed', 'web greeter-1.0.0 1 deployed']);
    expect(await kubectl(`get deployment web -n shop -o jsonpath='{.status.readyReplicas}'`)).toBe('1');
    expect(await setting('web -n shop', 'url')).toContain(PASSWORDS[0]);
    expect(readFileSync(join(dirname(INVENTORY), '.prod.lock.json'), 'utf8').match(/greeter:1\.0\.0/g)).toHaveLength(2);
    expect(await charts()).toEqual([]);
  });

  test('show an upgrade without secrets, and are upgraded', async () => {
    list([web({ secret_values: { password: '{{ second_password }}' } }), plain({ version: '1.1.0+build', values: {} })]);
    const diff = await preview();
    for (const text of ['-  greeting: hi', '+  greeting: hello', 'greeter 1.1.0+build', 'data.url']) expect(diff).toContain(text);
    expect(await setting('plain', 'greeting')).toBe('hi');

    await charts();
    expect(await releases()).toEqual(['plain greeter-1.1.0+build 2 deployed', 'web greeter-1.0.0 2 deployed']);
    expect([await setting('plain', 'greeting'), await setting('web -n shop', 'url')]).toEqual([
      'hello',
      `postgres://app:${PASSWORDS[1]}@db`,
    ]);
  });

  test('are repaired by converge', async () => {
    await kubectl(`patch configmap plain -p '{"data": {"greeting": "edited"}}'`);
    await kubectl('delete configmap web -n shop');
    const converge = () => typed('converge', 'platform.yaml', '-i', INVENTORY, ...VAULT);
    const repaired = await converge();
    expect(repaired.rc, repaired.stdout + repaired.stderr).toBe(3);
    expect([await setting('plain', 'greeting'), await setting('web -n shop', 'greeting')]).toEqual(['hello', 'hello']);
    expect(await converge()).toMatchObject({ rc: 0, stdout: '' });
  });

  test('report why they fail, stop the releases after them, and recover', async () => {
    list([web({ values: { greeting: 'rude' } }), plain()]);
    expect(await failure()).toMatch(/cannot upgrade the release shop\/web: .*no greeting for \(hidden\)/);
    expect(await setting('plain', 'greeting')).toBe('hello');

    list([web(), plain(), plain({ name: 'slow', values: { image: IMAGE, isReady: false }, timeout: 5 })]);
    expect(await failure()).toMatch(/cannot install the release default\/slow: .*Deployment/);
    list([web(), plain(), plain({ name: 'slow', values: { image: IMAGE } })]);
    await charts();
    expect(await releases()).toContain('slow greeter-1.0.0 2 deployed');
    expect(await kubectl('get configmap slow-installed -o name')).toBe('configmap/slow-installed');
  });

  test('have no secret in arguments, environments or files, and recover after Helm was killed', async () => {
    list([web({ values: { image: IMAGE, isReady: false } }), plain()]);
    const failed = failure();
    await vi.waitFor(async () => expect((await releases()).join()).toContain('pending-upgrade'), { timeout: 3 * MINUTES, interval: 2000 });
    const exposed = await on('h1', 'cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null | tr -c "[:print:]" " "');
    expect(exposed).toContain('--values');
    expectNoPassword(exposed);
    expect(await on('h1', `grep -rls ${PASSWORDS[0]} /tmp /var/tmp /dev/shm /root; true`)).toBe('');
    await on('h1', 'kill -KILL $(pidof helm)');
    expect(await failed).toContain('cannot upgrade the release shop/web');

    list([web({ timeout: 60 }), plain()]);
    await charts();
    expect(await releases()).toEqual([expect.stringMatching(/^plain .* deployed$/), expect.stringMatching(/^web .* deployed$/)]);
    expect(await on('h1', `${HELM} history web -n shop`)).toContain('Interrupted while pending-upgrade');
  });

  test('are uninstalled only if kplay manages them', async () => {
    cpSync(join(filesRootOf(ownLab), 'charts/greeter-1.0.0.tgz'), join(LAB, 'hosts/h1/root/root/greeter.tgz'));
    await on('h1', `${HELM} install manual /root/greeter.tgz`);
    list([plain({ name: 'manual' })]);
    expect(await failure()).toContain('the release default/manual exists, but kplay did not install it');
    list(null);
    expect(await charts()).toEqual([]);
    expect(await releases()).toHaveLength(3);

    list([]);
    await charts();
    expect(await releases()).toEqual(['manual greeter-1.0.0 1 deployed']);
    expect(await kubectl('get deployments,pods -n shop -o name')).toBe('');

    await kubectl('label secret -n default -l owner=helm,name=manual kplay.dev/managed=true');
    list([plain({ name: 'manual' })]);
    await charts();
    expect(await releases()).toEqual(['manual greeter-1.0.0 2 deployed']);
  });

  test('are installed from a bundle, with Helm and their images', async () => {
    const bundle = join(LAB, 'bundle');
    list([web({ version: '1.1.0+build', images: [EXTRA_IMAGE] }), plain()]);
    const { rc, stdout, stderr } = await typed('bundle', '-i', INVENTORY, ...VAULT, bundle);
    expect(rc, stdout + stderr).toBe(0);
    await stopServingMirror(ownLab);
    await on('h1', 'rm -r /opt/kplay/helm-*');

    await charts('-e', `artifact_bundle=${bundle}`);
    expect(await releases()).toEqual(['plain greeter-1.0.0 1 deployed', 'web greeter-1.1.0+build 1 deployed']);
    expect(await on('h1', 'ctr -n k8s.io images ls -q')).toContain(EXTRA_IMAGE);
    expect(changedBy(await succeeds('site.yaml', ...VAULT, '-e', `artifact_bundle=${bundle}`))).toEqual([]);
  });
});
