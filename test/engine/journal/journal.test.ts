import { expect, test, vi } from 'vitest';
import type { Entry } from '../../../src/engine/journal/entry.ts';
import { World } from '../_fake.ts';
import { runOn } from '../_run.ts';
import { journalOf } from './_journal.ts';

test('an act that was sent ahead of its turn counts as changed, and no other', async () => {
  const world = new World(1);
  const plays = [{ hosts: 'a', gather_facts: false, tasks: ['x', 'y'].map(cell => ({ set_cell: { cell, value: '1' } })) }];
  const first = journalOf([]);
  const begin = vi.spyOn(first, 'begin');
  await runOn(world, plays, { journal: first });
  const before: Entry[] = [];
  journalOf(before).acting('a', begin.mock.calls[1]![1]);
  const { events } = await runOn(world, plays, { journal: journalOf([], before) });
  expect(events.flatMap(event => (event.type === 'outcome' ? [event.outcome.status] : []))).toEqual(['ok', 'changed']);
});
