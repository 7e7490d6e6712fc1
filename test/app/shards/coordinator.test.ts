import { expect, test } from 'vitest';
import type { Event } from '../../../src/model/event.ts';
import { partitionHosts, requireShardable } from '../../../src/app/shards/partition.ts';
import { World } from '../../engine/_fake.ts';
import { membersOn } from '../../engine/_members.ts';
import { type Options, runOn } from '../../engine/_run.ts';
import { inShards } from './_shards.ts';

type Data = Readonly<Record<string, unknown>>;
const HOSTS = { a: 'm1', b: 'm2', c: 'm3', d: 'm4' };
const plays = (tasks: readonly Data[], more: Data = {}): readonly Data[] => [{ hosts: 'all', gather_facts: false, tasks, ...more }];
const set = (value: string): Data => ({ set_cell: { cell: 'x', value } });
const cellsOf = (world: World): readonly unknown[] => Object.values(HOSTS).map(id => world.machine(id).cells.get('x'));

/** Also of a run that throws. */
const go = async (world: World, tasks: readonly Data[], options: Options, included: Data = {}) => {
  const events: Event[] = [];
  const run: Options['run'] = given => options.run!({ ...given, emit: event => events.push(event as Event) });
  const ended = await runOn(world, plays(tasks), { hosts: HOSTS, ...options, run }, included).catch((error: unknown) => error);
  return { ended, events };
};
const before = (world: World, word: string, happen: () => void): void => {
  const { push } = world.trace;
  world.trace.push = (...lines) => (lines.some(line => line.includes(word)) && happen(), push.apply(world.trace, lines));
};

test('where a shard is lost, the others end their task and begin no other, and its hosts are named', async () => {
  const world = new World(1);
  const run = inShards(2, (index, breakLink) => index === 1 && before(world, 'x two', breakLink));
  const { ended, events } = await go(world, [set('one'), set('two'), set('three')], { run });
  expect(ended).toMatchObject({ code: 'E_LINK_LOST', detail: expect.stringContaining('c, d') });
  expect(cellsOf(world).slice(0, 2)).toEqual(['two', 'two']);
  expect(cellsOf(world)).not.toContain('three');
  expect(events.slice(-2)).toMatchObject([{ hosts: { a: { changed: 2 }, b: { changed: 2 } } }, { type: 'run-end', exitCode: 1 }]);
});

test('an interruption reaches all shards, and there is one recap', async () => {
  const [world, stop] = [new World(1), new AbortController()];
  before(world, 'x two', () => stop.abort());
  const { ended, events } = await go(world, [set('one'), set('two'), set('three')], { run: inShards(3), signal: stop.signal });
  expect(ended).toMatchObject({ exitCode: 130 });
  expect(cellsOf(world)).not.toContain('three');
  expect(events.flatMap(event => (event.type === 'recap' ? [Object.keys(event.hosts)] : []))).toEqual([['a', 'b', 'c', 'd']]);
});

test.for<[string, Data]>([
  ['throttle', { ...set('two'), throttle: 1 }],
  ['meta: end_play', { meta: 'end_play' }],
  ['run_once with a result', { look: { cell: 'x' }, register: 'r', run_once: true }],
])('%s that an include brings to one shard ends the run of all', async ([what, task]) => {
  const world = new World(1);
  const tasks = [set('one'), { include_tasks: '/other.yml', when: "inventory_hostname == 'd'" }, set('three')];
  const { ended } = await go(world, tasks, { run: inShards(2) }, { '/other.yml': [task] });
  expect(ended).toMatchObject({ code: 'E_USAGE', message: expect.stringContaining(what) });
  expect(cellsOf(world)).toEqual(['one', 'one', 'one', 'one']);
});

test("what another shard's host has registered is refused, not undefined; its inventory variables are there", async () => {
  const tasks = [
    { look: { cell: 'x' }, register: 'r', when: "inventory_hostname == 'd'" },
    { debug: { msg: '{{ hostvars.d.ansible_host }}' } },
    { debug: { msg: '{{ hostvars.d.r | default(0) }}' } },
  ];
  const { outcomes } = await runOn(new World(1), plays(tasks), { hosts: HOSTS, run: inShards(2) });
  const of = (host: string): readonly string[] => outcomes.filter(line => line.startsWith(`${host} debug`));
  expect(of('a')).toEqual([expect.stringContaining('m4'), expect.stringMatching(/failed.*reading r of another host/)]);
  expect(of('c')).toEqual([expect.stringContaining('m4'), expect.stringContaining(' ok ')]);
});

test('members of a guarded group go down one at a time, and all shards go on behind them', async () => {
  const world = new World(1);
  await membersOn(world);
  const hosts = { n1: 'n1', h1: 'h1', n2: 'n2', h2: 'h2', n3: 'n3', h3: 'h3' };
  const guarded = { guard: 'etcd_quorum', when: "'h' in inventory_hostname", block: [set('down'), set('up')] };
  const run: Options['run'] = options => {
    options.project.inventory.addGroup('etcds');
    for (const name of ['h1', 'h2', 'h3']) options.project.inventory.addHost(name, { group: 'etcds' });
    options.project.inventory.reconcile();
    expect(partitionHosts(options, 3).map(part => part.hosts)).toEqual([['h1', 'h2', 'h3'], ['n1'], ['n2', 'n3']]);
    return inShards(3)(options);
  };
  const guards = new Map([['etcds', 'etcd_quorum']]);
  const { exitCode } = await runOn(world, plays([guarded, set('after')]), { hosts, guards, run, forks: 5 });
  const acts = world.trace.flatMap(line => /x (down|up)/.exec(line)?.[1] ?? []);
  expect([exitCode, acts]).toEqual([0, ['down', 'up', 'down', 'up', 'down', 'up']]);
  expect(Object.keys(hosts).map(id => world.machine(id).cells.get('x'))).toEqual(Array(6).fill('after'));
});

test.for<[string, Data, Data?]>([
  ['rolling', { ping: {} }, { rolling: { batch: 1 } }],
  ['strategy: free', { ping: {} }, { strategy: 'free' }],
  ['order: shuffle', { ping: {} }, { order: 'shuffle' }],
  ['vars_prompt', { ping: {} }, { vars_prompt: [{ name: 'x' }] }],
  ['a task on the controller', { ping: {} }, { hosts: 'localhost' }],
  ['a task on the controller', { block: [{ ping: {} }], delegate_to: 'localhost' }],
  ['group_by', { 'ansible.builtin.group_by': { key: 'x' } }],
  ['fetch', { fetch: { src: '/x', dest: 'y' } }],
  ['pause with a prompt', { pause: { prompt: 'sure?' } }],
  ['delegate_facts', { setup: {}, delegate_to: 'b', delegate_facts: true }],
])('%s is refused before anything runs', async ([what, task, more]) => {
  const run: Options['run'] = async options => (requireShardable(options), { exitCode: 0 });
  const ran = runOn(new World(1), plays([task], more), { isReal: true, run });
  await expect(ran).rejects.toMatchObject({ code: 'E_USAGE', message: expect.stringContaining(what), at: { file: '/play.yml' } });
});

test('a localhost among the hosts of a play ends the run, and is not left out', async () => {
  const ran = runOn(new World(1), plays([set('one')], { hosts: 'all,localhost' }), { hosts: HOSTS, run: inShards(2) });
  await expect(ran).rejects.toMatchObject({ code: 'E_USAGE', message: expect.stringContaining('on the controller') });
});

test('any text comes through, however many shards are asked for', async () => {
  const msg = 'a\u2028b\u2029c\rd\ne\u0085';
  const { outcomes } = await runOn(new World(1), plays([{ debug: { msg: '{{ text }}' } }]), {
    hosts: HOSTS,
    run: options => inShards(2 ** 40)({ ...options, project: { ...options.project, extraVars: new Map([['text', msg]]) } }),
  });
  expect(outcomes.filter(line => line.includes(JSON.stringify(msg)))).toHaveLength(4);
});

test('what tags leave out is not refused', async () => {
  const run: Options['run'] = async options => (requireShardable(options), { exitCode: 0 });
  const tasks = [{ ping: {}, tags: 'mine' }, { group_by: { key: 'x' } }];
  expect((await runOn(new World(1), plays(tasks), { isReal: true, tags: ['mine'], run })).exitCode).toBe(0);
});
