import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { updateObject } from '../../../src/cluster/kubernetes/update.ts';
import { Kubernetes, NODES, PODS } from '../../../src/cluster/kubernetes/client.ts';
import { pollUntil } from '../../../src/cluster/kubernetes/poll.ts';
import { type Answer, apiServer, type ApiServer } from './_server.ts';
import { clockOf, lineHere, type TaskOptions } from './_task.ts';

const dir = mkdtempSync(join(tmpdir(), 'kplay-requests-'));
const node = { resource: NODES, name: 'n' };
const [NODE, CHANGE, LIST] = ['GET /api/v1/nodes/n', 'PATCH /api/v1/nodes/n', 'GET /api/v1/pods'] as const;
const is = { body: { metadata: { name: 'n' } } };
const later = (retryAfter: string | number, status = 429): Answer => ({ status, headers: { 'retry-after': String(retryAfter) } });

/** How long was waited, each time. */
const counting = (): { readonly waits: number[]; readonly options: TaskOptions } => {
  const waits: number[] = [];
  return { waits, options: { clock: clockOf(durationMs => waits.push(durationMs)) } };
};
const through = (server: ApiServer, options: TaskOptions): Promise<Kubernetes> =>
  Kubernetes.connect(lineHere(options), { kubeconfig: server.kubeconfig(dir) });

describe('what a server puts off is asked again when it says', () => {
  test.for([
    ['too many requests', [later(3), later(0), is], [3_000]],
    ['no server behind the load balancer', [later(2, 503), is], [2_000]],
    ['a failure that passes', [later(1, 500), is], [1_000]],
    ['a broken connection, and a second one', ['hangs up', 'hangs up', is], [1_000]],
  ] as const)('%s', async ([, answers, expected]) => {
    await using server = await apiServer({ [NODE]: answers });
    const { waits, options } = counting();
    using api = await through(server, options);
    expect(await api.get(node)).toEqual(is.body);
    expect(waits).toEqual(expected);
  });

  test('changes too, which are not repeated otherwise', async () => {
    await using server = await apiServer({ [CHANGE]: [later(2), later(2, 503), is, 'hangs up'] });
    const { waits, options } = counting();
    using api = await through(server, options);
    expect(await api.patch(node, {}, 'kplay')).toEqual(is.body);
    await expect(api.patch(node, {}, 'kplay')).rejects.toMatchObject({ status: 0 });
    expect([waits, server.asked.length]).toEqual([[2_000, 2_000], 4]);
  });

  test.for([
    ['without a time', { status: 429, body: 'busy' }, 1, /HTTP status 429, too many requests/],
    ['for an hour', later(3_600, 503), 1, /HTTP status 503/],
    ['for good', later(1, 503), 11, /HTTP status 503/],
    ['of what will not pass', later(1, 400), 1, /HTTP status 400/],
  ] as const)('but not %s', async ([, answer, tries, message]) => {
    await using server = await apiServer({ [NODE]: [answer] });
    using api = await through(server, counting().options);
    await expect(api.get(node)).rejects.toMatchObject({ message: expect.stringMatching(message) });
    expect(server.asked).toHaveLength(tries);
  });

  test('and not once the run is interrupted', async () => {
    await using server = await apiServer({ [NODE]: [later(5)] });
    const stop = new AbortController();
    using api = await through(server, { signal: stop.signal, clock: clockOf(() => stop.abort(new Error('stopped'))) });
    await expect(api.get(node)).rejects.toThrow('stopped');
    expect(server.asked).toHaveLength(1);
  });
});

test('the time that is left need not be whole milliseconds', async () => {
  await using server = await apiServer({ [NODE]: [is] });
  using api = await through(server, {});
  expect(await api.withLimits({ end: 10_000.5 }).get(node)).toEqual(is.body);
});

describe('pages', () => {
  const page = (names: readonly string[], next = ''): Answer => ({
    body: { metadata: { continue: next }, items: names.map(name => ({ metadata: { name } })) },
  });
  const gone = { status: 410, body: { kind: 'Status', status: 'Failure', reason: 'Expired', message: 'too old', code: 410 } };
  const names = async (api: Kubernetes): Promise<unknown> =>
    (await api.list(PODS)).map(({ metadata }) => (metadata as { name: string }).name);

  test('whose state is forgotten halfway are asked for all at once', async () => {
    const pages = { [`${LIST}?limit=500`]: [page(['a', 'b'], 'x')], [`${LIST}?limit=500&continue=x`]: [gone], [LIST]: [page(['b', 'c'])] };
    await using server = await apiServer(pages);
    using api = await through(server, {});
    expect(await names(api)).toEqual(['b', 'c']);
  });
  test('a list that is refused from the start, and one that is none', async () => {
    await using server = await apiServer({ [LIST]: [gone, { body: { metadata: {}, items: null } }] });
    using api = await through(server, {});
    await expect(names(api)).rejects.toMatchObject({ status: 410 });
    expect(await names(api)).toEqual([]);
  });
});

test('that something is not there is believed of an API server only', async () => {
  const answers = [
    { status: 404, body: '<html>' },
    { status: 404, body: '404 page not found\n' },
    { status: 404, body: { kind: 'Status' } },
  ];
  await using server = await apiServer({ [NODE]: answers, [LIST]: [{ body: {} }] });
  using api = await through(server, {});
  await expect(api.get(node)).rejects.toMatchObject({ status: 404, message: 'get Node n: HTTP status 404' });
  expect([await api.get(node), await api.get(node)]).toEqual([undefined, undefined]);
  await expect(api.list(PODS)).rejects.toMatchObject({ code: 'E_PROBE', message: 'list pods: the response is not a list' });
});

test('a success that says it is a failure, and one that says nothing', async () => {
  const failure = { kind: 'Status', status: 'Failure', message: 'no', code: 500 };
  await using server = await apiServer({ [NODE]: [{ status: 201, body: failure }, { body: '<html>' }] });
  using api = await through(server, {});
  await expect(api.get(node)).rejects.toMatchObject({ status: 500, message: 'get Node n: no' });
  await expect(api.get(node)).rejects.toMatchObject({ message: expect.stringMatching(/not JSON/) });
});

test('an amendment survives a conflict, a lost answer and a load balancer without a server, and is not made twice', async () => {
  const version = (resourceVersion: string, done?: boolean): Answer => ({ body: { metadata: { resourceVersion }, ...(done && { done }) } });
  await using server = await apiServer({
    [NODE]: [version('1'), version('2'), version('3'), version('4', true)],
    [CHANGE]: [{ status: 409 }, { status: 503 }, 'hangs up'],
  });
  const { waits, options } = counting();
  using api = await through(server, options);
  const amended = await updateObject(api, node, ({ done }) => (done === true ? undefined : { done: true }));
  expect(amended).toEqual({ metadata: { resourceVersion: '4' }, done: true });
  expect(server.asked.flatMap(({ body }) => body ?? [])).toEqual(
    ['1', '2', '3'].map(resourceVersion => ({ done: true, metadata: { resourceVersion } })),
  );
  expect(waits).toEqual([1_000, 1_000]);
});

describe('a wait', () => {
  test('survives whatever passes', async () => {
    await using server = await apiServer({ [NODE]: [{ status: 429 }, { status: 500 }, { status: 504 }, later(600), 'hangs up', is] });
    const { waits, options } = counting();
    using api = await through(server, options);
    expect(await pollUntil(api, { timeoutMs: 60_000, pauseMs: 5_000 }, limited => limited.get(node))).toEqual(is.body);
    expect(waits).toEqual([5_000, 5_000, 5_000, 5_000]);
  });
  test('ends in time, whatever the server asks for', async () => {
    await using server = await apiServer({ [NODE]: [later(20)] });
    const { waits, options } = counting();
    using api = await through(server, options);
    await expect(pollUntil(api, { timeoutMs: 50_000, pauseMs: 5_000 }, limited => limited.get(node))).rejects.toMatchObject({
      status: 429,
    });
    expect(waits.reduce((sum, each) => sum + each)).toBe(50_000);
  });
});
