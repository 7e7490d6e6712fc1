import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Event, Untimed } from '../../../../src/model/event.ts';
import { junitReport } from '../../../../src/app/report/published/junit.ts';
import { ended, fleet, play, runStart, started, task, written } from '../_events.ts';
import { eventfulRun } from '../_run.ts';

interface Element {
  readonly tag: string;
  readonly text: string | null;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly Element[];
}
const READ = `
import json, sys, xml.etree.ElementTree as tree
plain = lambda one: {'tag': one.tag, 'text': one.text, 'attributes': one.attrib, 'children': [plain(child) for child in one]}
json.dump(plain(tree.parse(sys.stdin.buffer).getroot()), sys.stdout)`;
/** As a parser of others reads it. */
const parsed = async (events: readonly Untimed<Event>[]): Promise<Element> =>
  JSON.parse(execFileSync('python3', ['-c', READ], { input: await written(junitReport, events), encoding: 'utf8' })) as Element;
const casesOf = ({ children }: Element): Map<string | undefined, Element | undefined> =>
  new Map(children.flatMap(suite => suite.children.map(one => [one.attributes['name'], one.children[0]])));
const end = (exitCode: number): Untimed<Event> => ({ type: 'run-end', exitCode, durationMs: 1 });

test('what failed is a failure, who was unreachable an error, and what was ignored or rescued passes with its reason', async () => {
  const root = await parsed(eventfulRun());
  const cases = casesOf(root);
  expect(root.attributes).toEqual({ name: 'site.yml', tests: String(cases.size), failures: '1', errors: '1', time: '96.500' });
  expect(root.children[0]?.attributes).toMatchObject({ name: 'Kubelets', skipped: '1', timestamp: '2026-01-01T00:00:00' });
  expect(cases.get('Gathering Facts [worker04]')).toMatchObject({ tag: 'error', attributes: { type: 'unreachable' } });
  expect(cases.get('kubelet : Pull images [cp02]')).toMatchObject({
    tag: 'failure',
    attributes: { message: 'item=etcd:3.5: non-zero return code (rc 1)' },
    text: expect.stringContaining('<script>alert("x")</script>'),
  });
  expect(cases.get('kubelet : Set <b>modes</b> & owners [cp03]')).toMatchObject({
    tag: 'system-out',
    text: expect.stringMatching(/^rescued: [^]*operation not permitted/),
  });
});

test('any text leaves it well-formed, and no two cases have one name', async () => {
  const texts = ['', '', '\0\u001b\ud800\uffff]]>"', ...fc.sample(fc.string({ unit: 'binary' }), 200)];
  const outcomes = texts.map((text, id) => ended(task(id, { name: text }), 'a', 'failed', { message: text, result: { stdout: text } }));
  expect(casesOf(await parsed([runStart(), play(texts[2]!, ['a']), ...outcomes, end(2)])).size).toBe(texts.length);
});

test('of 5,000 hosts those that ended alike are one case', async () => {
  const [hosts, info] = [fleet(5000), task(1)];
  const outcomes = hosts.map((host, i) =>
    i < 4000 ? ended(info, host, 'ok') : ended(info, host, 'failed', { message: `${host} is full` }),
  );
  const cases = casesOf(await parsed([runStart(), play('p', hosts), started(info, ...hosts), ...outcomes, end(2)]));
  expect([...cases.keys()]).toEqual(['task 1 [4000 hosts]', 'task 1 [1000 hosts]']);
  expect(cases.get('task 1 [1000 hosts]')?.text).toContain('hosts: worker-[4001:5000].fra1.example.net');
});

test.each([
  ['interrupted', [runStart(), end(130)]],
  ['cut off', [runStart()]],
  ['never begun', [{ type: 'stopped', message: 'it does not parse', detail: '', hint: '' }]],
] as const)('a run that was %s is an error', async (_how, events) => expect((await parsed(events)).attributes['errors']).toBe('1'));

test('differences are in it only with --diff', async () => {
  const changed = ended(task(1), 'a', 'changed', { changes: [{ key: 'content', before: '', after: 'new line\n' }] });
  const has = async (diff: boolean): Promise<boolean> => (await written(junitReport, [runStart({ diff }), changed])).includes('+new line');
  expect([await has(false), await has(true)]).toEqual([false, true]);
});
