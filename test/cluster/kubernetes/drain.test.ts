import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { k8sDrain } from '../../../src/tasks/kubernetes/k8s_drain.ts';
import { type Answer, apiServer } from './_server.ts';
import { clockOf, type Done, runTask, type TaskOptions } from './_task.ts';

const dir = mkdtempSync(join(tmpdir(), 'kplay-drain-'));
const NODE = 'GET /api/v1/nodes/n';
const CORDON = 'PATCH /api/v1/nodes/n';
const BUDGETS = 'GET /apis/policy/v1/poddisruptionbudgets';
const POD = 'GET /api/v1/namespaces/a/pods/web';
const EVICT = 'POST /api/v1/namespaces/a/pods/web/eviction';

const node = { body: { metadata: { name: 'n', resourceVersion: '1' }, spec: {} } };
const prior = { 'kplay.dev/cordon-prior': 'schedulable' };
const cordoned = { body: { metadata: { name: 'n', resourceVersion: '2', annotations: prior }, spec: { unschedulable: true } } };
const pod = (uid: string): Answer & { readonly body: object } => ({
  body: { metadata: { name: 'web', namespace: 'a', uid, ownerReferences: [{ kind: 'ReplicaSet', controller: true }] }, spec: {} },
});
const there = pod('1');
const gone = { status: 404, body: { kind: 'Status', status: 'Failure', reason: 'NotFound', message: 'not found', code: 404 } };
const evicted = { status: 201, body: { kind: 'Status', status: 'Success' } };
const refused = (code: number, message: string, cause?: string, retryAfter?: string): Answer => ({
  status: code,
  body: {
    kind: 'Status',
    status: 'Failure',
    message,
    code,
    details: { causes: cause ? [{ reason: cause, message: 'budget web' }] : null },
  },
  ...(retryAfter !== undefined && { headers: { 'retry-after': retryAfter } }),
});
const budget = refused(429, 'Cannot evict.', 'DisruptionBudget');
const busy: Answer = { status: 429, body: 'Too many requests, please try again later.', headers: { 'retry-after': '1' } };

/** Drains node n, on which one pod runs, with these answers about it. */
const drain = async (
  answers: Readonly<Record<string, readonly (Answer | 'hangs up')[]>>,
  given: object = {},
  options: TaskOptions = {},
) => {
  await using server = await apiServer({
    [NODE]: [node, node, cordoned],
    [CORDON]: [node],
    'GET /api/v1/pods': [{ body: { items: [pod('1').body] } }],
    [POD]: [there, gone],
    [BUDGETS]: [{ body: { items: [] } }],
    ...answers,
  });
  const waits: number[] = [];
  const told: string[] = [];
  const clock = clockOf(durationMs => waits.push(durationMs));
  const args = { kubeconfig: server.kubeconfig(dir), name: 'n', delete_options: given };
  const done = await runTask(k8sDrain, args, { clock, waiting: reason => told.push(reason), ...options }).catch((error: unknown) => error);
  const bodies = (wanted: string): readonly unknown[] => server.asked.filter(({ what }) => what.startsWith(wanted)).map(({ body }) => body);
  return { done: done as Done | Error, waits, told, evictions: bodies(EVICT), changes: bodies(CORDON) };
};

describe('a drain survives', () => {
  test.for([
    ['a disruption budget that frees something later', { [EVICT]: [budget, evicted] }, [5_000]],
    ['one that is still being counted', { [EVICT]: [refused(429, 'x', 'DisruptionBudget', '10'), evicted] }, [5_000]],
    ['a server that has too much to do', { [EVICT]: [busy, evicted], [POD]: [busy, there, busy, gone] }, [1_000, 1_000, 1_000]],
    ['an answer that was lost', { [EVICT]: ['hangs up'], [POD]: [gone] }, [5_000]],
    [
      'a load balancer without a server',
      { [EVICT]: [{ status: 503 }, evicted], [POD]: [{ status: 502 }, { status: 502 }, gone] },
      [5_000, 1_000],
    ],
    ['budgets that change all the time', { [EVICT]: [refused(504, 'x', '', '10'), evicted] }, [10_000]],
    ['another pod of the same name, whose budget refuses', { [EVICT]: ['hangs up', budget], [POD]: [there, pod('2')] }, [5_000, 5_000]],
    ['a change of the pod itself', { [EVICT]: [{ status: 409 }, evicted] }, [5_000]],
    ['a namespace that ends', { [EVICT]: [refused(403, 'x', 'NamespaceTerminating')] }, [1_000]],
  ] as const)('%s', async ([, answers, expected]) => {
    const { done, waits, evictions } = await drain(answers);
    expect(done).toMatchObject({ result: { pods: ['a/web'] } });
    expect(waits).toEqual(expected);
    for (const each of evictions) expect(each).toMatchObject({ deleteOptions: { preconditions: { uid: '1' } } });
  });
});

describe('before it cordons, a drain', () => {
  const running = { ...there.body, status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } };
  const budgets = (...statuses: readonly object[]): Answer => ({
    body: { items: statuses.map((status, at) => ({ metadata: { name: `b${at}`, namespace: 'a' }, spec: { selector: {} }, status })) },
  });
  const starting = { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 2 };
  const drainUnder = (...answers: readonly Answer[]) =>
    drain(
      { [NODE]: [node], 'GET /api/v1/pods': [{ body: { items: [running] } }], [BUDGETS]: answers, [EVICT]: [evicted], [POD]: [gone] },
      { wait_timeout: 12 },
    );

  test('waits for the pods that a budget lacks', async () => {
    const { done, waits, told } = await drainUnder(budgets(starting), budgets(starting), budgets({ disruptionsAllowed: 1 }));
    expect(done).toMatchObject({ result: { pods: ['a/web'] } });
    expect([waits, told[0]]).toEqual([[5_000, 5_000], 'the pods of PodDisruptionBudget a/b0 are not all ready']);
  });

  test.for([
    ['after its timeout if they never get ready', [starting], [5_000, 5_000, 2_000]],
    ['at once if another budget allows no eviction even with all pods ready', [starting, { ...starting, expectedPods: 1 }], []],
  ] as const)('is refused %s', async ([, statuses, expected]) => {
    const { done, waits, changes, evictions } = await drainUnder(budgets(...statuses));
    expect(done).toMatchObject({ code: 'E_STATE', message: expect.stringContaining('PodDisruptionBudget a/b0 protects a/web') });
    expect([waits, changes, evictions]).toEqual([expected, [], []]);
  });
});

describe('a drain ends, and the node is what it was', () => {
  const back = { spec: { unschedulable: null } };
  test.for([
    ['that may not be', refused(403, 'not you'), [], /not you/],
    [
      'that is not supported',
      { ...refused(500, 'more than one PodDisruptionBudget'), status: 201 },
      [],
      /more than one PodDisruptionBudget/,
    ],
    ['that a budget refuses to the end', budget, [5_000, 5_000, 2_000], /not gone after 12 s: .*Cannot evict\. budget web/],
    [
      'that a busy server refuses to the end',
      { ...busy, headers: { 'retry-after': '9' } },
      [9_000, 3_000],
      /after 12 s: .*too many requests/,
    ],
  ] as const)('after an eviction %s', async ([, answer, expected, message]) => {
    const { done, waits, changes } = await drain({ [EVICT]: [answer], [POD]: [there] }, { wait_timeout: 12 });
    expect(done).toMatchObject({ message: expect.stringMatching(message) });
    expect(done).toMatchObject({ message: expect.stringMatching(/Node n was restored to its previous state$/) });
    expect(waits).toEqual(expected);
    expect(changes.at(-1)).toMatchObject(back);
  });

  test('also where the API is away for a while just then', async () => {
    const away = { status: 503 };
    const { done, changes } = await drain({ [EVICT]: [refused(403, 'not you')], [NODE]: [node, node, away, away, 'hangs up', cordoned] });
    expect(done).toMatchObject({ message: expect.stringMatching(/was restored to its previous state$/) });
    expect(changes.at(-1)).toMatchObject(back);
  });

  test('also where it is interrupted while it waits', async () => {
    const stop = new AbortController();
    const clock = clockOf(() => stop.abort(new Error('stopped')));
    const { done, evictions, changes } = await drain({ [EVICT]: [budget] }, {}, { clock, signal: stop.signal });
    expect([String(done), evictions.length]).toEqual(['Error: stopped', 1]);
    expect(changes.at(-1)).toMatchObject(back);
  });
});
