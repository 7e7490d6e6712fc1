import { expect, test } from 'vitest';
import type { Inspected } from '../../../src/hosts/probes/docker.ts';
import { args } from '../../../src/tasks/docker/container-arguments.ts';
import { NO_REFERENCES, type References, requestOf } from '../../../src/tasks/docker/container-request.ts';
import { dockerContainer } from '../../../src/tasks/docker/docker_container.ts';

const CHECK = { check: true, diff: false };
const request = (given: object, references: Partial<References> = {}) =>
  requestOf(args.parse({ name: 'a', ...given }), { ...NO_REFERENCES, ...references });

/** What the module would do to a running container with these fields. */
const planned = async (
  given: object,
  { Config = {}, HostConfig = {} }: Partial<Record<'Config' | 'HostConfig', Inspected>>,
  digest?: string,
) => {
  const wanted = await dockerContainer.prepare(args.parse({ name: 'a', image: 'b', ...given }), CHECK as never);
  const container = { Id: 'c', Name: '/a', Image: 'i', State: { Running: true }, Config: { Image: 'b', ...Config }, HostConfig };
  const seen = { current: { container, wanted: { Id: 'i' }, engine: {} }, leftover: { engine: {} }, digest, references: NO_REFERENCES };
  const plan = dockerContainer.analyze(wanted, seen, CHECK);
  return {
    keys: plan.changes.map(({ key }) => key),
    result: dockerContainer.result(wanted, seen, plan, undefined),
    script: () =>
      dockerContainer
        .act(wanted, seen, plan)
        .map(({ script }) => script)
        .join('\n'),
  };
};

test.for([
  [{}, []],
  [{ comparisons: { '*': 'strict' } }, ['stop_timeout']],
  [{ comparisons: { stop_timeout: 'strict' } }, ['stop_timeout']],
] as const)('a new container keeps its stop_timeout, one that is there is compared as %o says', async ([given, keys]) => {
  expect(request({ stop_timeout: 3 }).Config['StopTimeout']).toBe(3);
  expect((await planned({ stop_timeout: 3, ...given }, { Config: { StopTimeout: 4 } })).keys).toEqual(keys);
});

test('stop_timeout is used as given, 0 included', async () => {
  expect((await planned({ stop_timeout: 0, state: 'stopped' }, {})).script()).toContain('docker stop -t 0 c');
  expect((await planned({ restart: true }, {})).script()).toMatch(/docker restart +c/);
});

test('numbers and booleans in env are taken as text', () => {
  expect(request({ env: { A: 1, B: true }, labels: { c: 1.5 } }).Config).toMatchObject({ Env: ['A=1', 'B=true'], Labels: { c: '1.5' } });
});

test('another spelling of the same value is no change', async () => {
  const given = {
    volumes: ['/a:/b'],
    capabilities: ['net_admin'],
    working_dir: '/w/',
    init: false,
    network_mode: 'bridge',
    pids_limit: -1,
  };
  const HostConfig = { Binds: ['/a:/b'], CapAdd: ['CAP_NET_ADMIN'], NetworkMode: 'default', PidsLimit: null };
  expect((await planned(given, { Config: { WorkingDir: '/w' }, HostConfig })).keys).toEqual([]);
});

test('a port on all addresses is not one on 0.0.0.0', async () => {
  const found = { Config: { ExposedPorts: { '80/tcp': {} } }, HostConfig: { PortBindings: { '80/tcp': [{ HostIp: '', HostPort: '8' }] } } };
  expect((await planned({ published_ports: ['8:80'] }, found)).keys).toEqual(['published_ports']);
});

test('forms of the docker command line are accepted too', () => {
  const given = {
    published_ports: ['all'],
    networks: ['n'],
    security_opts: ['seccomp=/p.json', 'systempaths=unconfined'],
    log_options: { a: 'b' },
  };
  expect(request(given, { profiles: [Buffer.from('{}\n')] }).HostConfig).toMatchObject({
    PublishAllPorts: true,
    NetworkMode: 'n',
    SecurityOpt: ['seccomp={}'],
    MaskedPaths: [],
    LogConfig: { Config: { a: 'b' } },
  });
});

test('arguments without an effect get a warning', async () => {
  const { result } = await planned({ restart_retries: 2, comparisons: { evn: 'strict', mounts: 'strict' } }, {});
  expect(result['warnings']).toEqual([expect.stringContaining("'evn'"), expect.stringContaining('restart_retries')]);
});

test('swap grows with the memory limit', async () => {
  const { script } = await planned({ memory: '1K' }, { HostConfig: { Memory: 100, MemorySwap: 200 } });
  expect(script()).toContain('{"Memory":1024,"MemorySwap":2048}');
});

test('check mode reports a new image in the registry, and needs no network to exist', async () => {
  expect((await planned({ pull: 'always' }, {}, 'sha256:new')).result['changed']).toBe(true);
  expect((await planned({ pull: 'always' }, {})).result['changed']).toBe(false);
  expect((await planned({ networks: ['missing'] }, {})).keys).toContain('network.missing');
});

test.for([{}, { name: 'n', color: 'red' }])('the network %o is refused', network => {
  expect(args.safeParse({ name: 'a', networks: [network] }).success).toBe(false);
});
