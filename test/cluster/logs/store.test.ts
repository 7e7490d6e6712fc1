import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { timeAt } from '../../../src/cluster/logs/line.ts';
import { storeAt } from '../../../src/cluster/logs/store-access.ts';
import { StoredLines } from '../../../src/cluster/logs/store.ts';

const TIME = '2026-05-01T05:00:00.123456789+02:00';
const page = (messages: readonly string[]): object => ({
  hits: { hits: messages.map((message, id) => ({ _source: { '@timestamp': TIME, id: `${id}`, indexed: 1, message } })) },
});

test("a user's own store is asked page by page until the very text is found; its refusal is told", async () => {
  const answers = [page(Array.from({ length: 500 }, () => 'bcd abc')), page(['abcd', 'older abcd'])];
  const asked: unknown[] = [];
  await using server = createServer(async (request, response) => {
    asked.push([request.url, request.headers.authorization, await json(request)]);
    response.writeHead(answers.length > 0 ? 200 : 503).end(JSON.stringify(answers.shift() ?? { reason: 'all shards failed' }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/os/`;
  using access = storeAt(
    { connect: async (host, port) => connect(port, host), signal: new AbortController().signal },
    { url, name: 'logs', inCluster: false, hasPulse: false, user: 'a', password: 'b' },
  );
  const store = new StoredLines(access, { grep: 'abcd', since: timeAt(0), tail: 1 });
  expect(await store.history()).toMatchObject([{ time: '2026-05-01T03:00:00.123456789Z', message: 'abcd' }]);
  expect(asked[1]).toMatchObject([expect.stringContaining('/os/logs-2*/_search'), 'Basic YTpi', { search_after: [TIME, '499'] }]);
  await expect(store.history()).rejects.toThrow('HTTP 503 all shards failed');
});

test('a line that both generations of collectors have stored is shown once, and a repeated line twice', async () => {
  const python = (offset: number): string => `${'a'.repeat(20)}-000000000${offset}-0000abcd-00`;
  const documents = [
    [python(2), 'twice'],
    [python(1), 'twice'],
    [python(0), 'once'],
    ['0123456789abcdef-18a-0000000002', 'twice'],
    ['0123456789abcdef-18a-0000000001', 'twice'],
    ['0123456789abcdef-18a-0000000000', 'once'],
  ].map(([id, message]) => ({ _source: { '@timestamp': TIME, id, indexed: 1, message } }));
  const access = { hasPulse: false, search: async () => ({ hits: { hits: documents } }), [Symbol.dispose]: () => undefined };
  const lines = await new StoredLines(access, { grep: '', since: timeAt(0), tail: 10 }).history();
  expect(lines.map(({ message }) => message)).toEqual(['once', 'twice', 'twice']);
});
