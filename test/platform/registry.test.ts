import { execFile, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { folder, kplay, type Ran } from '../cli/_kplay.ts';

const RETAIN = join(import.meta.dirname, '../../playbooks/roles/registry/files/retain.sh');
const OCI = 'application/vnd.oci.image';

/** On a host that no task reaches. */
const run = (group: string, vars: object, ...args: readonly string[]): Promise<Ran> =>
  kplay(folder({ hosts: `[${group}]\nr1 ansible_host=127.0.0.1 ansible_port=1\n` }), [
    'run',
    '-i',
    'hosts',
    '-e',
    JSON.stringify(vars),
    ...args,
  ]);

test('a registry that is off asks no host, and misses no group', async () => {
  const { code, stderr } = await run('masters', {}, 'platform-registry.yaml');
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});

test.for([
  ['masters', {}, ['hosts to [registries]', 'Set registry_address', 'exactly one storage backend']],
  ['registries', { registry_address: '127.0.0.1', registry_volume: '/mnt/../etc' }, ['is already used', 'registry_volume must be']],
  [
    'registries',
    { registry_s3: { endpoint: 'http://store.invalid', bucket: 'b' }, registry_tls: { cert: '/none' } },
    ['registry_s3 needs', 'registry_tls needs'],
  ],
  [
    'registries',
    { registry_users: { 'a b': 'hush' }, registry_keep: { '*': 0 }, registry_mirrors: { far: {} } },
    ['registry_users must be', 'registry_keep must be', 'registry_mirrors must be'],
  ],
] as const)('all mistakes of an inventory are told at once: %s %j', async ([group, vars, mistakes]) => {
  const { code, stdout } = await run(
    group,
    { platform_parts: ['registry'], platform_secret: 'hush'.repeat(5), ...vars },
    'platform-registry.yaml',
  );
  for (const mistake of mistakes) expect(stdout).toContain(mistake);
  expect(stdout).not.toContain('hush');
  expect(code).toBe(2);
});

test.for([{}, { from: '/a', to: '/b' }, { from: 'bundle', to: 'far.invalid' }])('no images are copied with %j', async vars => {
  expect((await run('registries', vars, 'images.yaml')).stdout).toContain('Pass -e from=');
});

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}
const descriptorOf = (mediaType: string, text: string): Descriptor => ({
  mediaType,
  digest: `sha256:${createHash('sha256').update(text).digest('hex')}`,
  size: text.length,
});

/** A real registry with the repository shop/cart, for one test. */
class Registry {
  readonly dir = folder({
    'config.yml':
      'version: 0.1\nstorage: {filesystem: {rootdirectory: store}, delete: {enabled: true}}\nhttp: {net: unix, addr: socket, relativeurls: true}',
  });
  readonly #socket = join(this.dir, 'socket');
  readonly #manifests: string[] = [];

  async start(): Promise<this> {
    const child = spawn('docker-registry', ['serve', 'config.yml'], { cwd: this.dir, stdio: 'ignore' });
    onTestFinished(() => void child.kill('SIGKILL'));
    await expect.poll(() => existsSync(this.#socket), { timeout: 30_000 }).toBe(true);
    return this;
  }

  async image(created: string, ...tags: readonly string[]): Promise<Descriptor> {
    const text = JSON.stringify({ created, author: tags.join() });
    const config = descriptorOf(`${OCI}.config.v1+json`, text);
    const { headers } = await this.#ask('POST', '/v2/shop/cart/blobs/uploads/');
    await this.#ask('PUT', `${headers.location}&digest=${config.digest}`, text);
    return this.manifest('manifest', { config, layers: [] }, ...tags);
  }

  async manifest(kind: 'manifest' | 'index', fields: object, ...tags: readonly string[]): Promise<Descriptor> {
    const mediaType = `${OCI}.${kind}.v1+json`;
    const text = JSON.stringify({ schemaVersion: 2, mediaType, ...fields }, null, 2);
    const descriptor = descriptorOf(mediaType, text);
    for (const name of [descriptor.digest, ...tags])
      expect((await this.#ask('PUT', `/v2/shop/cart/manifests/${name}`, text, mediaType)).statusCode).toBe(201);
    this.#manifests.push(`manifest shop/cart ${descriptor.digest}`);
    return descriptor;
  }

  async has(name: string): Promise<boolean> {
    return (await this.#ask('GET', `/v2/shop/cart/manifests/${name}`)).statusCode === 200;
  }

  /** The tags and digests that go. */
  async retain(shell: string, act: 'look' | 'delete', ...lines: readonly string[]): Promise<string[]> {
    const running = promisify(execFile)('env', [...shell.split(' '), RETAIN, act, this.#socket]);
    running.child.stdin?.end([...lines, ...this.#manifests, ''].join('\n'));
    return (await running).stdout.match(/(?<=^shop\/cart.).*/gm) ?? [];
  }

  async #ask(method: string, path: string, body = '', type = 'application/octet-stream'): Promise<IncomingMessage> {
    const headers = { 'content-type': type, accept: `${OCI}.manifest.v1+json` };
    const [response] = (await once(request({ socketPath: this.#socket, method, path, headers }).end(body), 'response')) as [
      IncomingMessage,
    ];
    return response.resume();
  }
}
const day = (number: number): string => `2025-01-0${number}T12:00:00Z`;

describe.each(['dash', 'busybox sh'])('retention, in %s', shell => {
  test('keeps the newest images, whatever their tags and time zones, by the first pattern that fits', async () => {
    const registry = await new Registry().start();
    await registry.image('2025-01-02T13:00:00.5+09:00', 'z');
    await registry.image(day(2), 'b');
    await registry.image(day(3), 'a', 'latest');
    await registry.image('1970-01-01T00:00:00Z', 'ageless');
    expect(await registry.retain(shell, 'delete', 'keep other/* 1')).toEqual([]);
    expect(await registry.retain(shell, 'look', 'keep * 1')).toEqual(['b', 'z']);
    expect(await registry.retain(shell, 'delete', 'keep shop/* 2', 'keep * 1')).toEqual(['z']);
    expect([await registry.has('b'), await registry.has('z')]).toEqual([true, false]);
  });

  test('keeps what is used, by any of its tags or by a digest that has lost its tag', async () => {
    const registry = await new Registry().start();
    await registry.image(day(1), '1', 'stable');
    await registry.image(day(2), 'latest');
    const running = await registry.image(day(3), 'main');
    const overwritten = await registry.image(day(4), 'main');
    await registry.image(day(5), '5');
    await registry.image(day(6), 'main');
    const used = ['shop/cart:stable', 'r:1/shop/cart', `r:1/shop/cart:main@${running.digest}`, 'r:1/workshop/cart:5'];
    expect(await registry.retain(shell, 'delete', 'keep * 1', ...used.map(name => `used ${name}`))).toEqual(['5', overwritten.digest]);
  });

  test('keeps the platforms of an index that stays', async () => {
    const registry = await new Registry().start();
    const [old, both, fresh] = [await registry.image(day(1)), await registry.image(day(2)), await registry.image(day(3))];
    await registry.manifest('index', { manifests: [old, both] }, '1');
    await registry.manifest('index', { manifests: [fresh, both] }, '2');
    expect(await registry.retain(shell, 'delete', 'keep * 1')).toEqual(['1', old.digest]);
  });

  test('deletes nothing of a repository that it cannot read whole', async () => {
    const registry = await new Registry().start();
    await registry.image(day(1), '1');
    await registry.image(day(2), '2');
    rmSync(join(registry.dir, 'store/docker/registry/v2/repositories/shop/cart/_layers'), { recursive: true });
    await expect(registry.retain(shell, 'delete', 'keep * 1')).rejects.toThrow('BLOB_UNKNOWN');
    expect(await registry.has('1')).toBe(true);
  });
});
