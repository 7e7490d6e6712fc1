import { readFileSync, writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Entry } from '../../../src/engine/journal/entry.ts';
import { runOn } from '../_run.ts';
import { Machines } from '../remote/_machines.ts';
import { journalOf } from './_journal.ts';

const numRuns = Number(process.env['KPLAY_KILLED_CHAINS'] ?? 60);

const replace = (regexp: string, by: string): object => ({ replace: { path: 'f', regexp, replace: by }, notify: 'handler' });
const line = (text: string, state = 'present'): object => ({ lineinfile: { path: 'f', line: text, state }, notify: 'handler' });
const letter = fc.constantFrom('x', 'x', 'y');
const edit = fc.oneof(
  fc.tuple(letter, fc.constantFrom('x', 'y', 'xx', 'xy', 'yy')).map(([from, to]) => replace(from, to)),
  fc.tuple(letter, fc.constantFrom('present', 'absent')).map(([text, state]) => line(text, state)),
);

const run = async (tasks: readonly object[], content: string, before?: readonly Entry[]) => {
  const machines = new Machines();
  const file = `${machines.folder}/m1/f`;
  writeFileSync(file, content);
  const entries: Entry[] = [];
  /** The journal and the file at each request. */
  const moments: { readonly entries: readonly Entry[]; readonly content: string }[] = [];
  machines.onRequest = () => void moments.push({ entries: [...entries], content: readFileSync(file, 'utf8') });
  const plays = [{ hosts: 'all', gather_facts: false, handlers: [{ name: 'handler', debug: {} }], tasks }];
  const options = { isReal: true, hosts: { a: 'm1' }, journal: journalOf(entries, before) };
  const { exitCode, outcomes } = await runOn(machines, plays, options);
  const end = { exitCode, content: readFileSync(file, 'utf8'), isHandled: outcomes.some(one => one.startsWith('a handler')) };
  return { end, moments, chains: machines.chains };
};

/** Kills the run at each request that carries an edit, before and after the host has made it, and resumes it. Returns how often it asked. */
const killEverywhere = async (tasks: readonly object[]): Promise<number> => {
  const calm = await run(tasks, 'x\n');
  let asked = 0;
  for (const [index, { entries, content }] of calm.moments.entries()) {
    const sent = entries.slice(calm.moments[index - 1]?.entries.length);
    if (!sent.some(({ type }) => type === 'act')) continue;
    expect((await run(tasks, content, entries)).end).toEqual(calm.end);
    const { end } = await run(tasks, calm.moments[index + 1]?.content ?? calm.end.content, entries);
    if (end.exitCode === 6) asked += 1;
    else expect(end).toEqual(calm.end);
  }
  return asked;
};

test('after a kill inside a chain, a resumed run leaves what an undisturbed one does, or asks', async () => {
  // The first edit always acts, so the others travel as links.
  const chains = fc.array(edit, { minLength: 1, maxLength: 4 }).map(edits => [line('first'), ...edits]);
  const property = fc.asyncProperty(chains, async tasks => void (await killEverywhere(tasks)));
  await fc.assert(property, { numRuns });
}, 3_600_000);

test.for<readonly [string, readonly object[], number]>([
  ['idempotent edits are not asked about', [line('y'), line('z'), replace('x', 'w')], 0],
  ['an edit that is not idempotent is', [line('y'), replace('x', 'xx')], 1],
  ['so is one that had nothing to do before a later one was made', [line('z'), replace('y', 'yy'), replace('x', 'y')], 1],
])('%s', async ([, tasks, asked]) => {
  expect((await run(tasks, 'x\n')).chains).not.toEqual([]);
  expect(await killEverywhere(tasks)).toBe(asked);
});
