import { expect, test } from 'vitest';
import type { Event, Untimed } from '../../../../src/model/event.ts';
import { NotableLines } from '../../../../src/app/report/terminal/notable-lines.ts';
import { counts, ended, feed, fleet, item, play, started, task } from '../_events.ts';

const printed = (events: readonly Untimed<Event>[], columns = 80): { lines: NotableLines; text: () => string } => {
  let text = '';
  const lines = new NotableLines(part => (text += part), { verbosity: 0, diff: true, color: false, columns });
  feed({ handle: event => lines.handle(event), close: () => Promise.resolve() }, events);
  return { lines, text: () => text };
};
const [t1, t2, say] = [task(1), task(2), task(3, { action: 'debug' })];
const twelve = Array.from({ length: 12 }, (_, i) => `h${i + 1}`);

test('the first of the hosts that say the same stands for them, and failures come last', () => {
  const outcomes = twelve
    .toReversed()
    .map((host, i) => (i < 3 ? ended(t1, host, 'unreachable', { message: `${host} at 10.0.0.${i} is down` }) : ended(t1, host, 'changed')));
  expect(printed([play('p', twelve), started(t1, ...twelve), ...outcomes, started(t2, 'h1')]).text()).toMatch(
    /\nchanged: \[h1\]\n {2}same on 8 more hosts: h\[2:9\]\nfatal: \[h10\].*\n {2}h10: h10 at 10.0.0.2 is down\n[^]*\n {2}same on 2 more hosts: h11, h12\n$/,
  );
});

test('other messages, differences, items and exit codes are not the same', () => {
  const changes = (after: string) => ({ changes: [{ key: 'content', before: '', after }] });
  const { lines, text } = printed([
    play('p', twelve),
    ...['h1', 'h2'].flatMap((host, i) => [
      ended(say, host, 'ok', { result: { msg: `I am ${host}` } }),
      ended(t1, host, 'changed', changes(`${i}\n`)),
      item(`i${i}`, t2, host, 'changed'),
      ended(t2, host, 'changed', { result: { results: [] } }),
      ended(task(4), host, 'failed', { message: 'non-zero return code', result: { rc: i + 1 } }),
    ]),
  ]);
  lines.endPlay();
  expect(text()).not.toContain('same on');
  for (const part of ['I am h2', '+1', '(item=i1)', '"rc": 2']) expect(text()).toContain(part);
});

test('a host that hangs holds the lines of the others back for ten seconds', () => {
  const { lines, text } = printed([play('p', twelve), started(t1, ...twelve), ended(t1, 'h2', 'failed')]);
  lines.release(Date.UTC(2026, 0, 1, 0, 0, 9));
  expect(text()).toBe('');
  lines.release(Date.UTC(2026, 0, 1, 0, 0, 11));
  expect(text()).toContain('fatal: [h2]');
});

test('items of a loop that was interrupted are printed', () => {
  const { lines, text } = printed([play('p', twelve), started(t1, ...twelve), item('x', t1, 'h2', 'changed')]);
  lines.endPlay();
  expect(text()).toContain('changed: [h2] => (item=x)');
});

test('failed items that are ignored say so', () => {
  const loop = [item('x', t1, 'a', 'failed'), ended(t1, 'a', 'ignored', { result: { results: [] } })];
  expect(printed([play('p', ['a']), started(t1, 'a'), ...loop]).text()).toMatch(/failed: \[a\] \(item=x\).*\n\.\.\.ignoring\n$/);
});

test.each([3, 50, 5000].flatMap(count => [80, 200].map(columns => [count, columns] as const)))(
  '%i hosts at %i columns: changes and the recap take a screen, and no line is too long',
  (count, columns) => {
    const hosts = fleet(count);
    const recap = Object.fromEntries(
      hosts.map((host, i) => [host, counts({ ok: 100 + (i % 7), changed: 12, failed: Number(i % 10 === 1) })]),
    );
    const changed = hosts.map(host => ended(t1, host, 'changed'));
    const { text } = printed([play('p', hosts), started(t1, ...hosts), ...changed, started(t2), { type: 'recap', hosts: recap }], columns);
    const lines = text().split('\n');
    expect(lines.length).toBeLessThan(24);
    expect(lines.filter(line => line.length > columns)).toEqual([]);
    expect(text()).toMatch(
      count === 3 ? /0002.* : ok=101 .*failed=1/ : new RegExp(`\n${count / 10} hosts failed : ok=10.–10. .*\n  worker-0002`),
    );
  },
);

test('of 5,000 different messages fifty are printed, a failure behind them too, and the rest is counted', () => {
  const hosts = fleet(5000);
  const said = hosts.map((host, i) => ended(say, host, i === 4999 ? 'failed' : 'ok', { result: { msg: `m${i}` } }));
  const text = printed([play('p', hosts), started(say, ...hosts), ...said, started(t2)], 200).text();
  expect(text.match(/^ok: /gm)).toHaveLength(50);
  expect(text).toContain('m4999');
  expect(text).toContain('ok with other results (use -v to show them) on 4949 more hosts: worker-[0051:4999].fra1.example.net');
});
