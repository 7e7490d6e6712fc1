import { expect, test } from 'vitest';
import { World } from '../_fake.ts';
import { membersOn } from '../_members.ts';
import { runOn } from '../_run.ts';

test.for<[forks: number, most: number]>([
  [1, 1],
  [2, 2],
])('with %i forks %i hosts are worked on at a time', async ([forks, most]) => {
  const world = new World(1);
  const tasks = [{ set_cell: { cell: 'x', value: '1' } }, { bump: { cell: 'y' } }, { look: { cell: 'x' } }];
  await runOn(world, [{ hosts: 'all', gather_facts: false, tasks }], { forks });
  expect(world.mostAtOnce).toBe(most);
});

const SIX = Object.fromEntries(['h1', 'h2', 'h3', 'h4', 'h5', 'h6'].map(name => [name, name]));

test.for<[throttle: unknown, strategy: string, most: number]>([
  [1, 'linear', 1],
  ['{{ 1 + 1 }}', 'linear', 2],
  [0, 'linear', 6],
  [2, 'free', 2],
])('a throttle of %j (%s): %i hosts at a time', async ([throttle, strategy, most]) => {
  const world = new World(1);
  await runOn(world, [{ hosts: 'all', gather_facts: false, strategy, tasks: [{ throttle, bump: { cell: 'y' } }] }], {
    hosts: SIX,
    forks: 6,
  });
  expect(world.mostAtOnce).toBe(most);
});

test.for([{ forks: 1 }, { forks: 6, throttle: 1 }])(
  'who waits for a permit keeps nobody who has it from going on: %j',
  async ({ forks, ...keywords }) => {
    const world = new World(1);
    await membersOn(world);
    const down = { guard: 'etcd_quorum', block: ['x', 'y'].map(cell => ({ ...keywords, set_cell: { cell, value: '1' } })) };
    const hosts = { h1: 'h1', h2: 'h2', h3: 'h3' };
    const { exitCode, outcomes } = await runOn(world, [{ hosts: 'all', gather_facts: false, tasks: [down] }], { hosts, forks });
    expect([exitCode, outcomes.filter(line => line.includes(' changed '))]).toEqual([0, expect.objectContaining({ length: 6 })]);
  },
);

test('what needs a permit is waited for, whatever poll says', async () => {
  const world = new World(1);
  await membersOn(world);
  const task = { guard: 'etcd_quorum', async: 60, poll: 0, set_cell: { cell: 'x', value: '1' } };
  const hosts = { h1: 'h1', h2: 'h2', h3: 'h3' };
  const { exitCode } = await runOn(world, [{ hosts: 'all', gather_facts: false, tasks: [task] }], { hosts });
  expect([exitCode, ...Object.keys(hosts).map(host => world.machine(host).cells.get('x'))]).toEqual([0, '1', '1', '1']);
});

test('what is done whatever is there needs no permit, unless something else differs', async () => {
  const world = new World(1);
  await membersOn(world);
  const hosts = { h1: 'h1', h2: 'h2', h3: 'h3' };
  const tasks = [{ guard: 'etcd_quorum', set_and_signal: { cell: 'x', value: '1' } }];
  const waits = async (): Promise<boolean> => {
    const { events } = await runOn(world, [{ hosts: 'all', gather_facts: false, tasks }], { hosts, profile: true });
    return events.some(event => event.type === 'spent' && event.on === 'wait');
  };
  expect([await waits(), await waits()]).toEqual([true, false]);
});
