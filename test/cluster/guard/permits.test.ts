import { expect, test } from 'vitest';
import { etcdQuorum } from '../../../src/cluster/guard/etcd.ts';
import { cleanUpLocks } from '../../../src/cluster/guard/stale-locks.ts';
import type { Act, PermitOptions } from '../../../src/cluster/guard/permit-types.ts';
import { Permits } from '../../../src/cluster/guard/permits.ts';
import type { IntendedAct, WrittenGuard } from '../../../src/cluster/guard/required-permits.ts';
import { catalog } from '../../../src/tasks/index.ts';
import { still } from './_still.ts';
import type { State, World } from './_world.ts';

const at = { file: 'p.yml', line: 1, col: 1 };
const written: WrittenGuard = { value: 'etcd_quorum', at };
const THREE = { h1: 'up', h2: 'up', h3: 'up' } as const;

/** `told` records who left the others and came back, what was waited for, and what was overridden. */
const setUp = (members: Readonly<Record<string, State>> = THREE, more: Partial<PermitOptions> = {}) => {
  const { world, time, ask } = still('etcd_quorum', members);
  const told: string[] = [];
  const groups: Readonly<Record<string, readonly string[]>> = { etcds: ask.hostsOf('etcds'), masters: ask.hostsOf('masters') };
  const permits = new Permits({
    byGroup: new Map([['etcds', 'etcd_quorum']]),
    nameIn: (group, host) => groups[group]?.find(name => name === host || name === `${host.replace('alias-', '')}`),
    guardsUsed: new Map(),
    overrides: new Set(),
    onOverride: message => told.push(message),
    clock: time,
    signal: new AbortController().signal,
    alone: { detach: host => told.push(`${host} leaves`), attach: host => told.push(`${host} joins`) },
    ...more,
  });
  const act = (host: string, given: Partial<Act> = {}): Act => ({
    host,
    written,
    disruptive: false,
    ask,
    waiting: why => told.push(`${host}: ${why}`),
    ...given,
  });
  return {
    world,
    time,
    permits,
    told,
    act,
    needed: (intended: IntendedAct) => permits.needed(intended, () => ask),
    acquire: (host: string, given?: Partial<Act>) => permits.acquire(act(host, given)),
  };
};
const fall = (world: World, host: string, state: State = 'down'): void => void (world.part(host)!.state = state);
const silent = (): void => undefined;

test('units, containers, packages and reboots of a guarded group need a permit without being asked, and so do commands that say that they end them', () => {
  const { needed } = setUp();
  const modules = catalog();
  const needs = (host: string, module: string, value?: WrittenGuard): boolean =>
    needed({ host, disruptive: modules.get(module)?.disruptive === true, written: value });
  for (const module of ['systemd', 'systemd_service', 'service', 'docker_run', 'docker_container', 'apt', 'package', 'reboot'])
    expect(needs('h1', module)).toBe(true);
  expect(needs('other', 'systemd')).toBe(false);
  expect(needs('h1', 'command')).toBe(false);
  expect(needed({ host: 'h1', disruptive: false, command: 'docker restart etcd', written: undefined })).toBe(true);
  expect(needs('h1', 'command', written)).toBe(true);
  expect(needs('h1', 'systemd', { value: 'none', at })).toBe(false);
  expect(() => needs('h1', 'systemd', { value: 'etcd_qourum', at })).toThrow(expect.objectContaining({ code: 'E_SYNTAX' }));
});

test("so do files from which a kubelet starts the host's own pods", () => {
  const { needed } = setUp();
  const needs = (path: string): boolean => needed({ host: 'h1', disruptive: false, path, written: undefined });
  for (const path of [
    '/etc/kubernetes/manifests/etcd.yaml',
    '/etc/kubernetes/manifests/',
    '/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml',
  ])
    expect([path, needs(path)]).toEqual([path, true]);
  for (const path of ['/etc/kubernetes/etcd.yaml', '/srv/manifests/site.yaml', '/var/lib/rancher/k3s/server/manifests/web.yaml'])
    expect([path, needs(path)]).toEqual([path, false]);
});

test('an act is guarded for the machine that it is on: by whatever name, and where it was delegated', () => {
  const { needed } = setUp();
  expect(needed({ host: 'alias-h1', disruptive: true, written: undefined })).toBe(true);
  expect(needed({ host: 'other', delegate: 'h1', disruptive: true, written: undefined })).toBe(true);
  expect(needed({ host: 'other', delegate: 'another', disruptive: true, written: undefined })).toBe(false);
});

test('one host at a time: the next is let in when the first has left in health', async () => {
  const { time, permits, acquire, told } = setUp();
  await time.until(acquire('h1'));
  const second = acquire('h2');
  await time.until(permits.leave('h1', written, silent));
  await time.until(second);
  expect(told).toEqual(['h1 leaves', 'h2: waiting for the etcd_quorum permit', 'h1 joins', 'h2 leaves']);
});

test('a permit is held to the end of what carries its guard, and no longer', async () => {
  const { time, permits, acquire, told } = setUp();
  await time.until(acquire('h1'));
  await time.until(permits.leave('h1', 'play', silent));
  await time.until(permits.leave('h1', { ...written }, silent));
  expect(told).toEqual(['h1 leaves']);
  await time.until(permits.leave('h1', written, silent));
  expect(told).toEqual(['h1 leaves', 'h1 joins']);
});

test('it is asked for again before each act', async () => {
  const { world, time, acquire, told } = setUp();
  await time.until(acquire('h1'));
  fall(world, 'h2');
  await expect(time.until(acquire('h1'))).rejects.toMatchObject({ code: 'E_GUARD', message: expect.stringContaining('h2 is down') });
  expect(told).toEqual(['h1 leaves']);
});

test('what was taken down with the permit may be worked on, and must be healthy at its end', async () => {
  const { world, time, permits, acquire } = setUp();
  await time.until(acquire('h1'));
  fall(world, 'h1');
  await time.until(acquire('h1'));
  await expect(time.until(permits.leave('h1', written, silent))).rejects.toThrow('h1 did not recover within 120 s');
  // It is down now, and the next one would be the second.
  await expect(time.until(acquire('h2'))).rejects.toThrow('h1 is down');
});

test('a refusal names who is down and the way past it, and lets the next one ask', async () => {
  const { time, acquire } = setUp({ ...THREE, h3: 'down' });
  await expect(time.until(acquire('h1'))).rejects.toMatchObject({
    code: 'E_GUARD',
    message: expect.stringContaining('h3 is down'),
    hint: expect.stringContaining('--override etcd_quorum@h1'),
  });
  await expect(time.until(acquire('h2'))).rejects.toMatchObject({ code: 'E_GUARD' });
  await time.until(acquire('h3'));
});

test('an override is for one guard and one host, and says what it is for', async () => {
  const { time, acquire, told } = setUp({ ...THREE, h3: 'down' }, { overrides: new Set(['etcd_quorum@h1']) });
  await expect(time.until(acquire('h2'))).rejects.toMatchObject({ code: 'E_GUARD' });
  await time.until(acquire('h1'));
  expect(told).toEqual([
    expect.stringMatching(/^--override etcd_quorum@h1: stopping etcd on h1 would leave 1 of 3 .* h3 is down$/),
    'h1 leaves',
  ]);
});

test('what would be refused can be foreseen; nothing is held for that', async () => {
  const { time, permits, act, told } = setUp({ ...THREE, h3: 'down' });
  await expect(time.until(permits.wouldAcquire(act('h1')))).rejects.toMatchObject({ code: 'E_GUARD' });
  await time.until(permits.wouldAcquire(act('h3')));
  expect(told).toEqual([]);
});

test('a task that goes from host to host ends with one before it begins with the next', async () => {
  const { world, time, acquire } = setUp();
  await time.until(acquire('h1', { delegate: 'h2' }));
  fall(world, 'h2', 'starting');
  const next = acquire('h1', { delegate: 'h3' });
  time.at(time.tick() + 3_000, () => fall(world, 'h2', 'up'));
  const began = time.tick();
  await time.until(next);
  expect(time.tick() - began).toBeGreaterThanOrEqual(3_000);
});

test('a host of two guarded groups asks both guards, and gives each permit back on its own', async () => {
  const both: WrittenGuard = { value: 'apiserver, etcd_quorum', at };
  const one: WrittenGuard = { value: 'etcd_quorum', at };
  const { time, permits, acquire, told } = setUp(THREE, {
    byGroup: new Map([
      ['etcds', 'etcd_quorum'],
      ['masters', 'apiserver'],
    ]),
  });
  await time.until(acquire('h1', { written: undefined, disruptive: true }));
  const waiting = [acquire('h2', { written: one }), acquire('h3', { written: { value: 'apiserver', at } })];
  await time.until(permits.leave('h1', 'play', silent));
  await time.until(Promise.all(waiting));
  expect(told.filter(line => line.startsWith('h1'))).toEqual(['h1 leaves', 'h1 joins']);
  expect(told).toContain('h2: waiting for the etcd_quorum permit');
  expect(told).toContain('h3: waiting for the apiserver permit');
  await time.until(permits.drop('h2'));
  await time.until(permits.drop('h3'));
  await time.until(acquire('h2', { written: both }));
});

test('another run, from wherever, is waited for; it is told who', async () => {
  const first = setUp();
  const { world, time } = first;
  const told: string[] = [];
  const second = new Permits({
    byGroup: new Map(),
    nameIn: (_group, host) => host,
    guardsUsed: new Map(),
    overrides: new Set(),
    onOverride: silent,
    clock: time,
    signal: new AbortController().signal,
    alone: { detach: silent, attach: silent },
  });
  await time.until(first.acquire('h1'));
  // Its inventory knows no more than this run needs to meet the other one.
  const ask = world.senses('nightly', ['h2', 'h3'], () => 0);
  const other = second.acquire({ host: 'h2', written, disruptive: false, ask, waiting: why => told.push(why) });
  time.at(time.tick() + 5_000, () => void first.permits.leave('h1', written, silent));
  await time.until(other);
  expect(told[0]).toBe('waiting for the etcd_quorum permit: run is working on h1');
  expect(time.tick()).toBeGreaterThanOrEqual(5_000);
});

test('where a run was cut off, its last act may go on: until that can be asked there, the member counts as down', async () => {
  const { world, time, permits, acquire } = setUp();
  const cutOff = world.senses('earlier', ['h1', 'h2', 'h3'], () => 0);
  for (const host of ['h1', 'h2', 'h3']) await time.until(cutOff.lock(host, 'etcd_quorum', 'h2'));
  world.killed.add('earlier');
  const ask = world.senses('run', ['h1', 'h3'], () => 0);
  // It is not forgotten by who has asked once.
  for (const host of ['h1', 'h3'])
    await expect(time.until(acquire(host, { ask }))).rejects.toMatchObject({
      message: expect.stringContaining('h2 is down'),
      hint: expect.stringContaining('an interrupted run may still be working on h2: add the host to the inventory'),
    });
  await time.until(acquire('h1'));
  await time.until(permits.leave('h1', written, silent));
  await time.until(acquire('h3', { ask }));
});

test('where most hosts cannot be asked for other runs, nobody is taken down unseen', async () => {
  const { world, time, acquire } = setUp();
  const ask = world.senses('run', ['h1'], () => 0);
  await expect(time.until(acquire('h1', { ask }))).rejects.toMatchObject({
    message: expect.stringContaining('h2 (not in the inventory), h3 (not in the inventory)'),
  });
});

test('an interrupted run waits for no permit, and holds nobody up', async () => {
  const stop = new AbortController();
  const { time, acquire } = setUp(THREE, { signal: stop.signal });
  await time.until(acquire('h1'));
  const waiting = acquire('h2');
  stop.abort(new Error('interrupted'));
  await expect(time.until(waiting)).rejects.toThrow('interrupted');
  await expect(time.until(acquire('h3'))).rejects.toThrow('interrupted');
});

test('what a killed run has left goes at the end of the next one, also where that needed no permit', async () => {
  const { world, time, ask } = still('etcd_quorum', THREE);
  const earlier = world.senses('earlier', ['h1', 'h2', 'h3'], () => 0);
  for (const host of ['h1', 'h2', 'h3']) await time.until(earlier.lock(host, 'etcd_quorum', 'h2'));
  world.killed.add('earlier');
  const left = async (): Promise<readonly boolean[]> =>
    time.until(Promise.all(['h1', 'h2', 'h3'].map(host => ask.isLocked(host, 'etcd_quorum'))));
  const passed = [{ guard: etcdQuorum, group: 'etcds', on: 'h1', ask: () => ask }];
  await time.until(cleanUpLocks(passed, () => false));
  expect(await left()).toEqual([true, true, true]);
  await time.until(cleanUpLocks(passed, () => true));
  expect(await left()).toEqual([false, false, false]);
});
