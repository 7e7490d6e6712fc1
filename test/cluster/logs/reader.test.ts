import { expect, test, vi } from 'vitest';
import type { LogHost } from '../../../src/cluster/logs/host.ts';
import { type Line, timeAt } from '../../../src/cluster/logs/line.ts';
import { LogReader } from '../../../src/cluster/logs/reader.ts';

const line = (host: string, second: number): Line => ({ time: timeAt(second * 1000), host, source: 'shop', message: `${host}${second}` });
const hostOf = (name: string, ...seconds: readonly number[]): LogHost => ({
  name,
  folders: { pods: '', docker: '' },
  run: async () => {
    if (seconds.length === 0) throw new Error('no route');
    const lines = seconds.map(second => `${timeAt(second * 1000)} ${name}${second}\n`);
    return { rc: 0, stdout: Buffer.from(`0\n= pod shop\n${lines.join('')}`), stderr: Buffer.of() };
  },
});
const reading = (hosts: readonly LogHost[], stored: readonly Line[], silent: readonly string[]) => {
  const warn = vi.fn<(message: string) => void>();
  const store = { history: async () => stored, silent: async () => silent, news: () => Promise.reject(new Error('refused')) };
  const query = { grep: '', since: timeAt(0), tail: 4 };
  return { warn, reader: new LogReader({ query, hosts, store, signal: new AbortController().signal, warn }) };
};

test('only hosts whose lines do not arrive are asked, and one that does not answer is named', async () => {
  const { reader, warn } = reading([hostOf('a'), hostOf('b', 2, 4), hostOf('c')], [line('b', 1), line('b', 2), line('a', 3)], ['b', 'c']);
  expect(await reader.history()).toEqual([line('b', 1), line('b', 2), line('a', 3), line('b', 4)]);
  expect(warn.mock.calls.join('\n')).toMatch(/from b, c in the last minute: reading them over SSH\ncannot read the logs of c: no route$/);
  expect([...reader.unreached]).toEqual(['c']);
});

test('when the store goes away, each host goes on where the store was', async () => {
  const { reader, warn } = reading([hostOf('a', 3, 4), hostOf('b', 1, 2)], [line('b', 1), line('a', 3)], []);
  await reader.history();
  expect([await reader.news(), await reader.news()]).toEqual([[line('b', 2), line('a', 4)], []]);
  expect(warn.mock.calls).toEqual([['the log store is not responding (refused): reading from the hosts over SSH']]);
});
