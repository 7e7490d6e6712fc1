import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Plain } from '../../../src/model/module.ts';
import type { Container, Inspected } from '../../../src/hosts/probes/docker.ts';
import { differences } from '../../../src/tasks/docker/compare.ts';
import { parseLine } from '../../../src/tasks/docker/run-line.ts';
import { dockerRun } from '../../../src/tasks/docker/docker_run.ts';

/** Lines as they were run by Docker 20.10.24, with what docker inspect and docker info said then. */
const recorded = JSON.parse(readFileSync(new URL('recorded.json', import.meta.url), 'utf8')) as Record<
  string,
  { line: string; seen: Container }
>;
const of = (name: string): { line: string; seen: Container } => {
  const found = recorded[name];
  if (found === undefined) throw new Error(`${name} was not recorded`);
  return found;
};
const compare = (name: string, change: (line: string) => string = line => line) => {
  const { line, seen } = of(name);
  return differences(parseLine(change(line)), `recorded-${name}`, seen);
};

describe('a container that docker run made', () => {
  test.for(Object.keys(recorded))('%s is as its line says', name => {
    expect(compare(name)).toEqual([]);
  });

  test('an option more, fewer or other is told by its name', () => {
    expect(compare('etcd', line => line.replace('--restart=always', '--restart=no'))).toEqual([
      { key: '--restart', before: 'always', after: 'no' },
    ]);
    expect(compare('etcd', line => line.replace('new', 'existing'))).toEqual([
      { key: 'command', before: expect.arrayContaining(['new']), after: expect.arrayContaining(['existing']) },
    ]);
    expect(compare('etcd', line => line.replace('-p 4001:4001 ', '--privileged ')).map(({ key }) => key)).toEqual([
      '--expose',
      '--privileged',
      '--publish',
    ]);
  });

  test('every option of a rich line shows when it is gone', () => {
    const keys = new Set(compare('rich', () => 'docker run --name recorded-rich 10.89.0.1:10500/root/busybox:1').map(({ key }) => key));
    const stated = [...parseLine(of('rich').line).options.keys()];
    // The daemon's own defaults hide these: they are compared only where the line says them.
    const unseen = ['--name', '--detach', '--ulimit', '--log-opt', '--shm-size'];
    expect(stated.filter(option => !keys.has(option))).toEqual(expect.arrayContaining(unseen));
    expect(stated.filter(option => !keys.has(option) && !unseen.includes(option))).toEqual([]);
  });

  test('other spellings are the same', () => {
    const respell = (line: string): string =>
      line
        .replace('-dit', '--interactive --tty')
        .replace('--cpus 0.5', '--cpus=.5')
        .replace('-m 64m', '--memory 65536k')
        .replace('NET_ADMIN', 'cap_net_admin')
        .replace('10998-10999:81-82', '10998:81')
        .replace('-p 8001', '-p 8001/tcp -p 127.0.0.1:10999:82')
        .replace('5s', '5000ms');
    expect(compare('rich', respell)).toEqual([]);
  });

  test('what the kernel cannot keep is not compared', () => {
    const { seen } = of('plain');
    const keys = (options: string, now: Container): readonly string[] =>
      differences(
        parseLine(`docker run --name recorded-plain ${options} 10.89.0.1:10500/root/busybox:1 sleep 1000`),
        'recorded-plain',
        now,
      ).map(({ key }) => key);
    expect(keys('--blkio-weight 100 --memory 1g', seen)).toEqual(['--memory']);
    expect(keys('--blkio-weight 100 --memory 1g', { ...seen, engine: { ...seen.engine, MemoryLimit: false } })).toEqual([]);
  });
});

test.for([
  ['max-size=50m', 'max-size=10m', '--log-opt'],
  ['max-file=3', 'max-file=3 --log-opt compress=true', '--log-opt'],
  ['json-file', 'local', '--log-driver'],
  ['-p 10.89.0.11:2379', '-p 2379', '--publish'],
  ['-p 127.0.0.1:2379:2379', '', '--publish'],
  ['--user=0', '', '--user'],
  ['--entrypoint=etcd', '', '--entrypoint'],
] as const)('an image with its own user and entrypoint: %s changed to "%s" shows as %s', ([from, to, key]) => {
  expect(compare('distroless', line => line.replace(from, to)).map(change => change.key)).toEqual([key]);
});

/** Not recorded: made from the recordings, after the changelog of Engine API 1.50 to 1.52 and the sources of Docker 29. */
describe('Docker 29', () => {
  const isEmpty = (plain: Plain): boolean => !plain || (typeof plain === 'object' && Object.keys(plain).length === 0);
  /** It omits many empty fields. This omits all, but for the keys of sets and maps. */
  const lean = (fields: Inspected = {}): Inspected =>
    Object.fromEntries(
      Object.entries(fields)
        .filter(([, field]) => !isEmpty(field))
        .map(([key, field]) => [key, ['Config', 'HostConfig', 'NetworkSettings'].includes(key) ? lean(field as Inspected) : field]),
    );
  test.for(Object.keys(recorded))('omits empty fields: %s still matches its line', name => {
    const { line, seen } = of(name);
    expect(differences(parseLine(line), `recorded-${name}`, { ...seen, container: lean(seen.container), image: lean(seen.image) })).toEqual(
      [],
    );
  });

  const changed = (options: string, container: Inspected, image: Inspected = {}): readonly string[] =>
    differences(parseLine(`docker run --name a ${options} busybox`), 'a', { container, image, engine: {} }).map(({ key }) => key);

  test('reports addresses in their canonical spelling', () => {
    const options = '--dns 2001:DB8:0:0::53 --ip6 2001:db8::0:2 -p [2001:DB8::1]:80:80 --mac-address 02-42-AC-11-00-02';
    const container = {
      Config: { ExposedPorts: { '80/tcp': {} } },
      HostConfig: { Dns: ['2001:db8::53'], PortBindings: { '80/tcp': [{ HostIp: '2001:db8::1', HostPort: '80' }] } },
      NetworkSettings: { Networks: { bridge: { MacAddress: '02:42:ac:11:00:02', IPAMConfig: { IPv6Address: '2001:db8::2' } } } },
    };
    expect(changed(options, container)).toEqual([]);
    expect(changed(options.replaceAll('2001', '2002').replace('AC', 'AD'), container)).toEqual([
      '--dns',
      '--ip6',
      '--mac-address',
      '--publish',
    ]);
  });

  test("adds the protocol to an image's ports", () => {
    const container = { Config: { ExposedPorts: { '80/tcp': {}, '53/udp': {} } } };
    expect(changed('', container, { Config: { ExposedPorts: { '80': {}, '53/UDP': {} } } })).toEqual([]);
  });

  test('does not show the MAC address of a stopped container', () => {
    const options = '--mac-address 02:42:ac:11:00:02';
    expect(changed(options, { State: { Running: false } })).toEqual([]);
    expect(changed(options, { State: { Running: true } })).toEqual(['--mac-address']);
  });
});

const prepare = async (args: object): Promise<unknown> => {
  const refuse = (): never => {
    throw new Error('no controller');
  };
  return dockerRun.prepare(dockerRun.args.parse(args), {
    check: false,
    diff: false,
    find: refuse,
    render: refuse,
    decrypt: refuse,
    once: (_key, make) => make(),
    shared: (bytes, make) => make(bytes),
  });
};
test.for([
  'docker run busybox',
  'docker run --name a --rm --restart always busybox',
  'docker run --name a --detach=false busybox',
  'docker run --name a -e NAME busybox',
  'docker run --name a --memory lots busybox',
  'docker run --name a --env-file /x busybox',
])('%s is refused', async command => {
  await expect(prepare({ command })).rejects.toMatchObject({ code: 'E_ARGS' });
});
test('a name of the task must be that of the line', async () => {
  await expect(prepare({ command: 'docker run --name a busybox', name: 'b' })).rejects.toMatchObject({ code: 'E_ARGS' });
  await expect(prepare({ command: 'docker run busybox', name: 'b' })).resolves.toMatchObject({ name: 'b' });
});
