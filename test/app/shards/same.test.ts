import fc from 'fast-check';
import { expect, test } from 'vitest';
import { World } from '../../engine/_fake.ts';
import { type Options, runOn } from '../../engine/_run.ts';
import { inShards } from './_shards.ts';

/* The proof of docs/guides/shards.md: a run in shards tells and leaves what a run in one process does. */

type Data = Readonly<Record<string, unknown>>;
const HOSTS = { a: 'm1', b: 'm2', c: 'm3', d: 'm4', e: 'm5' };

const cell = fc.constantFrom('x', 'y');
const value = fc.constantFrom('1', '{{ v }}{{ inventory_hostname }}', '{{ ansible_play_hosts | join }}', '{{ ansible_play_batch | join }}');
const some = fc.subarray(Object.keys(HOSTS), { minLength: 1, maxLength: 3 }).map(names => `inventory_hostname in ${JSON.stringify(names)}`);
const own: fc.Arbitrary<Data> = fc.oneof(
  { weight: 3, arbitrary: fc.record({ set_cell: fc.record({ cell, value }), notify: fc.constantFrom('one', 'two') }) },
  { weight: 4, arbitrary: fc.record({ look: fc.record({ cell }), register: fc.constant('r') }) },
  fc.record({ look: fc.record({ cell }), delegate_to: fc.constantFrom('a', 'e') }),
  fc.record({ bump: fc.record({ cell }), when: some }),
  fc.constant({ set_fact: { v: '{{ r.value | default(7) }}' } }),
  fc.record({ fail: fc.constant({}), when: some, any_errors_fatal: fc.constantFrom(false, false, true) }),
);
/** What reaches other hosts runs once: else the order of one task's hosts would count, which is nobody's promise. */
const once: fc.Arbitrary<Data> = fc
  .oneof(
    fc.record({ spread: fc.record({ cell, value }), notify: fc.constant('one') }),
    fc.record({ set_cell: fc.record({ cell, value }), delegate_to: fc.constantFrom('c', 'e') }),
    fc.record({ fail: fc.constant({}), when: some }),
  )
  .map(task => ({ ...task, run_once: true }));
const stored = fc.constantFrom<Data>(
  { look: { cell: 'x' }, register: 'r', run_once: true },
  { set_fact: { v: '{{ item }}{{ inventory_hostname }}' }, loop: [1, 2], run_once: true },
);
const include = fc.record({
  include_tasks: fc.constantFrom('/one.yml', '/two.yml', "/{{ 'one' if inventory_hostname in 'ad' else 'two' }}.yml"),
  when: fc.oneof(fc.constant(true), some),
});
const leaf = fc.oneof({ weight: 4, arbitrary: own }, once);
const task = fc.oneof({ weight: 6, arbitrary: leaf }, include, fc.constant({ meta: 'flush_handlers' }));
const tasks = (maxLength: number, minLength = 0): fc.Arbitrary<Data[]> => fc.array(task, { minLength, maxLength });
const block = fc.record({ block: tasks(4, 1), rescue: tasks(2), always: tasks(1) });
const play = fc.record({
  hosts: fc.constantFrom('all', 'all', 'all', 'a,b', 'e,b'),
  gather_facts: fc.constant(false),
  vars: fc.constant({ v: '0' }),
  serial: fc.constantFrom(0, 0, 2, 3),
  max_fail_percentage: fc.constantFrom(undefined, undefined, 30),
  tasks: fc
    .array(fc.oneof({ weight: 5, arbitrary: task }, block, stored), { minLength: 2, maxLength: 9, size: 'max' })
    // Which hosts of one task see that another is unreachable is a matter of time.
    .map(all => [{ look: { cell: 'x' } }, ...all]),
  handlers: fc.tuple(own, leaf).map(both => both.map(({ notify: _notify, ...one }, at) => ({ ...one, name: ['one', 'two'][at] }))),
});
const leaves = fc.array(leaf, { minLength: 1, maxLength: 3 });
const scenario = fc.record({
  plays: fc.array(play, { minLength: 1, maxLength: 2 }),
  one: leaves,
  two: leaves,
  down: fc.constantFrom<Record<string, string>>({}, {}, {}, { a: 'down' }, { e: 'down' }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer T> ? T : never;

const go = async ({ plays, one, two, down }: Scenario, options: Options = {}): Promise<unknown> => {
  const world = new World(1);
  for (const machine of Object.values(HOSTS)) world.machine(machine);
  const { exitCode, events, outcomes } = await runOn(
    world,
    plays,
    { hosts: { ...HOSTS, ...down }, ...options },
    { '/one.yml': one, '/two.yml': two },
  );
  return {
    exitCode,
    world: world.snapshot(),
    byHost: Object.groupBy(outcomes, line => line[0]!),
    sequence: events.flatMap(event => {
      if (event.type === 'task-start') return [`${event.task.name} ${event.hosts.join()}`];
      return /^(run|play|no)-|recap/.test(event.type) ? [event.type] : [];
    }),
    strays: events.filter(
      event =>
        event.type === 'outcome' &&
        event.outcome.task.id !== events.slice(0, events.indexOf(event)).findLast(before => before.type === 'task-start')?.task.id,
    ).length,
  };
};

test('a run in shards equals one in one process', { timeout: 3_600_000 }, async () => {
  await fc.assert(
    fc.asyncProperty(scenario, fc.integer({ min: 2, max: 5 }), async (made, shards) => {
      expect(await go(made, { run: inShards(shards) })).toEqual(await go(made));
    }),
    { numRuns: Number(process.env['KPLAY_SHARD_RUNS'] ?? 200) },
  );
});
