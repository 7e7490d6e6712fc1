import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { images } from '../../src/lab/index.ts';
import { hostOf, keyOf, knownHostsOf, labFromEnv } from '../../src/lab/lab.ts';
import { changedBy, kplay, REGISTRY, type Run, told } from './etcd/_cluster.ts';
import { execute } from '../tasks/_converge.ts';
import { labShell } from '../tasks/_lab.ts';
import { SCRATCH } from './_cluster.ts';

const lab = labFromEnv();
const address = (host: number): string => hostOf(lab, host).address;
/** The balancers h1 and h2 share it. */
const SHARED = address(60);
const BALANCERS = [1, 2];
const CLUSTERS = { blue: [4, 5, 6], green: [7] };

const INVENTORY = join(SCRATCH, 'traffic.json');
const hostsOf = (cluster: keyof typeof CLUSTERS): string[] => CLUSTERS[cluster].map(address);
const vars = {
  ansible_user: 'root',
  ansible_ssh_private_key_file: keyOf(lab),
  ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHostsOf(lab)}`,
  node_interface: 'host0',
  registry: REGISTRY,
  traffic_address: SHARED,
  traffic_ports: { 80: 30080 },
  traffic_clusters: { blue: { hosts: hostsOf('blue'), weight: 100 }, green: { hosts: hostsOf('green'), weight: 0 } },
  traffic_soak: 3,
};
const hosts = Object.fromEntries(BALANCERS.map(host => [`h${host}`, { ansible_host: address(host) }]));
writeFileSync(INVENTORY, JSON.stringify({ all: { vars, children: { balancers: { hosts } } } }));

const on = (host: number, script: string): string => {
  const { rc, stdout, stderr } = execute(labShell(`h${host}`), script);
  if (rc !== 0) throw new Error(`h${host}: ${script} exits ${rc}: ${stderr.toString()}`);
  return stdout.toString().trim();
};
const traffic = (...args: readonly string[]): Promise<Run> => kplay('-i', INVENTORY, 'traffic.yaml', ...args);

/** Answers each line with its cluster's name. */
const answering = (cluster: string): string => `systemctl stop answers 2>/dev/null; systemd-run --quiet --unit=answers python3 -c '
import socketserver
class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for _ in self.rfile: self.wfile.write(b"${cluster}")
class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    request_queue_size = 100
Server(("", 30080), Handler).serve_forever()'`;

interface Client {
  /** The name of who answers; `nobody` once the connection has ended. */
  readonly ask: () => Promise<string>;
  readonly end: () => void;
}
const client = (): Client => {
  const socket = connect({ host: SHARED, port: 80 });
  const ended = new Promise<string>(resolve => socket.on('error', () => resolve('nobody')).on('close', () => resolve('nobody')));
  const ask = (): Promise<string> => {
    socket.write('who?\n');
    return Promise.race([ended, new Promise<string>(resolve => socket.once('data', data => resolve(data.toString())))]);
  };
  return { ask, end: () => socket.destroy() };
};
const askOnce = async (): Promise<string> => {
  const { ask, end } = client();
  return await ask().finally(end);
};
/** How many of so many new connections each cluster gets. */
const shares = async (connections = 100): Promise<Record<string, number>> => {
  const counts: Record<string, number> = {};
  for (let asked = 0; asked < connections; asked += 50)
    for (const name of await Promise.all(Array.from({ length: 50 }, askOnce))) counts[name] = (counts[name] ?? 0) + 1;
  return counts;
};

vi.setConfig({ testTimeout: 300_000 });

/** In one order: each test takes the balancers as the one before left them. */
describe('traffic over two clusters', () => {
  beforeAll(async () => {
    await images(() => {}, 'kubernetes');
    for (const [cluster, numbers] of Object.entries(CLUSTERS)) for (const host of numbers) on(host, answering(cluster));
  }, 3_600_000);
  afterAll(() => {
    for (const host of Object.values(CLUSTERS).flat()) on(host, 'systemctl stop answers 2>/dev/null || :');
  });

  test('goes where the inventory says, and a second run changes nothing', async () => {
    expect(told(await traffic())).toBe('');
    expect(await shares()).toEqual({ blue: 100 });
    expect(BALANCERS.map(host => on(host, `ip -o address show to ${SHARED}/32 | wc -l`)).toSorted()).toEqual(['0', '1']);
    expect(changedBy(await traffic())).toEqual([]);
  });

  test('is moved by weight, however many hosts a cluster has, and open connections stay', async () => {
    const open = client();
    expect(await open.ask()).toBe('blue');
    const run = await traffic('-e', 'weights=blue:80,green:20');
    expect(told(run)).toBe('');
    // Five standard deviations. By hosts it would be 77.
    const { green = 0, blue = 0 } = await shares(1000);
    expect(blue + green).toBe(1000);
    expect(Math.abs(green - 200), `${green} of 1000`).toBeLessThan(63);
    expect(await open.ask()).toBe('blue');
    open.end();
    for (const host of BALANCERS) on(host, 'docker restart haproxy-traffic');
    expect(changedBy(await traffic('-e', 'weights=green:20,blue:80'))).toEqual([]);
  });

  test('goes to the others when all hosts of a cluster are away, and back', async () => {
    on(7, 'systemctl stop answers');
    await expect.poll(() => shares(), { timeout: 20_000 }).toEqual({ blue: 100 });
    on(7, answering('green'));
    await expect.poll(() => shares(), { timeout: 20_000 }).toHaveProperty('green');
  });

  test('goes back when the cluster that got more fails', async () => {
    const run = traffic('-e', 'weights=green:100', '-e', 'traffic_soak=30');
    await expect.poll(() => shares(), { timeout: 60_000 }).toEqual({ green: 100 });
    on(7, 'systemctl stop answers');
    const ended = await run;
    on(7, answering('green'));
    expect(ended.rc).toBe(2);
    expect(told(ended)).toMatch(/green is unhealthy: .*Rolling back to the weights blue:80,green:20/);
    // haproxy waits for two answers from who was away.
    await expect.poll(async () => Object.keys(await shares()).toSorted(), { timeout: 20_000 }).toEqual(['blue', 'green']);
  });

  test('what cannot be meant is refused before anything is changed', async () => {
    const refused = [
      [{ weights: 'blue:0,green:0' }, 'All weights are 0'],
      [{ weights: 'blue:80,red:20' }, 'traffic_clusters does not declare red. The clusters are blue, green'],
      [{ weights: 'blue' }, 'weights must be a list of integer weights'],
      [{ traffic_ports: { 80: 99999 } }, 'all from 1 to 65535'],
      [{ traffic_ports: { 22: 30080 } }, 'Port 22 on h1 is already in use'],
      [{ traffic_ports: { 80: 30081 }, weights: 'green:100' }, 'No node of green accepts connections on port 30081'],
    ] as const;
    const runs = await Promise.all(refused.map(([extra]) => traffic('-e', JSON.stringify(extra))));
    for (const [index, [, why]] of refused.entries()) expect(told(runs[index]!)).toContain(why);
    expect(runs.flatMap(changedBy)).toEqual([]);
  });

  test('nothing is left of it when it ends', async () => {
    expect(told(await traffic('-e', 'state=absent'))).toBe('');
    for (const host of BALANCERS)
      expect(
        on(
          host,
          `docker ps -aq --filter name=traffic; ls -d /etc/kplay-traffic /opt/kplay-traffic 2>/dev/null; ip -o address show to ${SHARED}/32`,
        ),
      ).toBe('');
    expect(changedBy(await traffic('-e', 'state=absent'))).toEqual([]);
  });
});
