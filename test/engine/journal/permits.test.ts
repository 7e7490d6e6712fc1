import { expect, test } from 'vitest';
import type { Entry } from '../../../src/engine/journal/entry.ts';
import { World } from '../_fake.ts';
import { membersOn } from '../_members.ts';
import { runOn } from '../_run.ts';
import { journalOf } from './_journal.ts';

const hosts = { h1: 'h1', h2: 'h2', h3: 'h3' };
const restart = { guard: 'etcd_quorum', block: ['stop', 'start'].map(name => ({ name, set_cell: { cell: name, value: '1' } })) };
const plays = [{ hosts: 'all', gather_facts: false, tasks: [restart] }];

/** Resumes a run that was killed when h3, which came first then, had stopped its member. Tells who acted and who was seen healthy, in order. */
const resumed = async (options: { readonly forks: number; readonly limit?: readonly string[] }) => {
  const [before, after]: [Entry[], Entry[]] = [[], []];
  const [first, second] = [new World(1), new World(1)];
  await Promise.all([membersOn(first), membersOn(second)]);
  await runOn(first, plays, { hosts, limit: ['h3'], journal: journalOf(before) });
  const cut = before.slice(0, before.findIndex(({ type }) => type === 'step') + 1);
  const { exitCode } = await runOn(second, plays, { hosts, ...options, journal: journalOf(after, cut) });
  return { exitCode, order: after.flatMap(one => (one.type === 'act' ? [one.host] : one.type === 'healthy' ? [`${one.on} healthy`] : [])) };
};

test.for([1, 5])('the host that had the permit ends its block and is healthy before another one goes, with %i forks', async forks => {
  const { exitCode, order } = await resumed({ forks });
  expect([exitCode, order.slice(0, 2), order.length]).toEqual([0, ['h3', 'h3 healthy'], 8]);
});

test('also where it is left out of the resumed run', async () => {
  expect(await resumed({ forks: 5, limit: ['h1'] })).toEqual({ exitCode: 0, order: ['h3 healthy', 'h1', 'h1', 'h1 healthy'] });
});
