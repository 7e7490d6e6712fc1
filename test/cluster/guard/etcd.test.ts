import { expect, test } from 'vitest';
import { etcdQuorum } from '../../../src/cluster/guard/etcd.ts';
import type { GuardClient, Process, Question, HostView } from '../../../src/cluster/guard/guard.ts';
import { still } from './_still.ts';
import type { Shape, State } from './_world.ts';

type Members = Readonly<Record<string, State>>;
const THREE = { h1: 'up', h2: 'up', h3: 'up' } as const;
const may = (members: Members, host = 'h1', more: Partial<Shape> = {}, seeing: Partial<GuardClient> = {}): Promise<object> =>
  still('etcd_quorum', members, more).assess(etcdQuorum, host, seeing);
const GRANTED = { permit: 'granted' };
const refusedFor = (why: string): object => ({ permit: 'refused', why: expect.stringContaining(why) });
/** It may pass: asked again for a while. */
const later = (otherwise: object): object => ({ permit: 'unsettled', otherwise: expect.objectContaining(otherwise) });

test.for<[what: string, members: Members, more: Partial<Shape>]>([
  ['all are up', THREE, {}],
  ['an alarm refuses writes', THREE, { alarm: true }],
  ['etcd has users', THREE, { auth: true }],
  ['etcd has users, and an alarm', THREE, { auth: true, alarm: true }],
  ['there is no gateway', THREE, { gateway: false }],
  ['a learner has not started', { ...THREE, 'h4+': 'down' }, {}],
  ['a member is down that five can do without', { ...THREE, h4: 'up', h5: 'down' }, {}],
  ['it answers nobody, and the others do', { ...THREE, h1: 'frozen' }, {}],
  ['another one is corrupt that five can do without', { ...THREE, h4: 'up', 'h5!': 'up' }, {}],
])('one of three may go down where %s', async ([, members, more]) => {
  expect(await may(members, 'h1', more)).toMatchObject(GRANTED);
});

test.for<[what: string, members: Members, why: string]>([
  ['another one is down', { ...THREE, h3: 'down' }, '1 of 3 members, and quorum needs 2: h3 is down'],
  ['another one ends again and again', { ...THREE, h3: 'looping' }, 'h3 is down'],
  ['another one says nothing', { ...THREE, h3: 'frozen' }, 'h3 is down'],
  ['half are up', { ...THREE, h4: 'down' }, '2 of 4 members, and quorum needs 3'],
  ['the other one with a vote would be left with a learner', { h1: 'up', h2: 'up', 'h3+': 'up' }, '1 of 2 members'],
  ['an alarm says that another one is corrupt', { h1: 'up', h2: 'up', 'h3!': 'up' }, 'h3 is down'],
  ['it is the only one', { h1: 'up' }, 'there is no other member'],
])('it may not where %s', async ([, members, why]) => {
  expect(await may(members)).toMatchObject(refusedFor(why));
});

test('where no quorum is there to lose, one host at a time may be worked on, once that has lasted', async () => {
  expect(await may({ h1: 'up', h2: 'down', h3: 'down' })).toMatchObject(later({ permit: 'granted', idle: true }));
  expect(await may({ h1: 'looping', h2: 'up', h3: 'down' })).toMatchObject(later({ permit: 'granted', idle: true }));
  expect(await may({ h1: 'frozen', h2: 'up', h3: 'down' })).toMatchObject(later({ permit: 'refused' }));
});

test('a member that is down has nothing to lose; what was never there needs no permit', async () => {
  expect(await may({ ...THREE, h1: 'down' })).toMatchObject({ permit: 'granted', idle: true });
  expect(await may({ h1: 'down', h2: 'down', h3: 'down' })).toMatchObject({ permit: 'granted', idle: true });
  expect(await may({ h2: 'up', h3: 'up' })).toEqual({ permit: 'not needed' });
});

test('a closed port is no proof: a process that runs, or what starts it again, keeps the host up', async () => {
  const http: GuardClient['http'] = async () => ({ status: 'refused', why: 'refused' });
  expect(await may(THREE, 'h1', {}, { http })).toMatchObject(later(refusedFor('is present on h1 (process 1)')));
  const view = async (): Promise<HostView> => ({
    processes: [],
    ports: new Set(),
    addresses: new Set(),
    pods: false,
    returning: ['unit etcd.service'],
    stopped: [],
  });
  expect(await may(THREE, 'h1', {}, { http, view })).toMatchObject(later(refusedFor('unit etcd.service')));
  const noView = { cause: 'listing its processes failed: timed out', hint: 'check the host' };
  expect(await may(THREE, 'h1', {}, { http, view: async () => noView })).toMatchObject(
    later({ ...refusedFor(`cannot determine whether etcd runs on h1: no member responds, and ${noView.cause}`), hint: noView.hint }),
  );
});

test('a member on which a run that is gone was at work counts as down until its host says otherwise', async () => {
  const { assess } = still('etcd_quorum', THREE);
  expect(await assess(etcdQuorum, 'h1', {}, ['h2'])).toMatchObject(refusedFor('h2 is down'));
});

test('a member that others cannot reach is asked from its own host', async () => {
  const { ask, assess } = still('etcd_quorum', THREE);
  const http: GuardClient['http'] = async (from, question) =>
    question.url.includes('127.0.0.1') ? ask.http(from, question) : { status: 'silent', why: 'filtered' };
  expect(await assess(etcdQuorum, 'h1', { http })).toMatchObject(GRANTED);
});

test('after the act it must be healthy, and nobody else may have fallen since', async () => {
  const well = async (members: Members, before = {}): Promise<object> => {
    const { time, ask } = still('etcd_quorum', members);
    return time.until(etcdQuorum.health('h1', 'etcds', ask, { permit: 'granted', down: [], ...before }));
  };
  expect(await well(THREE)).toEqual({ healthy: true, why: '' });
  expect(await well({ ...THREE, 'h4+': 'down' })).toEqual({ healthy: true, why: '' });
  expect(await well({ ...THREE, h3: 'down' })).toEqual({ healthy: false, why: 'h3 not healthy' });
  expect(await well({ ...THREE, h4: 'up', h5: 'down' }, { down: ['h5'] })).toEqual({ healthy: true, why: '' });
  expect(await well({ ...THREE, h1: 'starting' })).toEqual({ healthy: false, why: 'etcd on h1 is not healthy' });
  expect(await well({ ...THREE, h1: 'down' })).toEqual({ healthy: false, why: 'etcd on h1 is not responding' });
});

test('a leader hands over to a healthy member with a vote before it goes down; a follower has nothing to hand over', async () => {
  const asked: unknown[] = [];
  const { time, ask } = still('etcd_quorum', { h1: 'up', 'h2+': 'up', h3: 'down', h4: 'up', h5: 'up' });
  const http: GuardClient['http'] = (from, question) => {
    if (question.url.endsWith('/transfer-leadership')) asked.push([from, question.body]);
    return ask.http(from, question);
  };
  for (const host of ['h1', 'h4']) await time.until(etcdQuorum.handOver!(host, 'etcds', { ...ask, http }));
  expect(asked).toEqual([['h1', { targetID: '4' }]]);
});

/** What a member is asked at, and with what, where its host shows this process. */
const askedAt = async (process: Partial<Process>, variables: Readonly<Record<string, string>> = {}): Promise<readonly string[]> => {
  const asked: Question[] = [];
  const { time, ask } = still('etcd_quorum', THREE);
  const seen = { pid: 7, words: ['etcd'], environment: new Map<string, string>(), config: '', ...process };
  await time.until(
    etcdQuorum.assess('h1', 'etcds', {
      ...ask,
      variable: (_host, name) => variables[name],
      view: async () => ({ processes: [seen], ports: new Set([1]), addresses: new Set(), returning: [], stopped: [], pods: false }),
      http: async (_from, question) => {
        asked.push(question);
        return { status: 'silent', why: '' };
      },
    }),
  );
  return [...new Set(asked.map(({ url, login }) => `${new URL(url).origin} ${login?.cert ?? '-'}`))];
};

test("a member's own flags say where it speaks, and with whom", async () => {
  const tls = ['--cert-file=/pki/server.crt', '--key-file=/pki/server.key', '--trusted-ca-file', '/pki/ca.crt'];
  expect(await askedAt({ words: ['etcd', '--listen-client-urls', 'https://10.0.0.1:2379,https://127.0.0.1:2379', ...tls] })).toEqual([
    'https://10.0.0.1:2379 /proc/7/root/pki/server.crt',
    'https://127.0.0.1:2379 /proc/7/root/pki/server.crt',
    'http://127.0.0.1:2380 -',
  ]);
  const http = new Map([
    ['ETCD_LISTEN_CLIENT_URLS', 'https://0.0.0.0:2379'],
    ['ETCD_LISTEN_CLIENT_HTTP_URLS', 'http://0.0.0.0:2382'],
  ]);
  expect(await askedAt({ environment: http })).toEqual(['http://127.0.0.1:2382 -', 'http://127.0.0.1:2380 -']);
  const config =
    'listen-client-urls: https://0.0.0.0:4001\nclient-transport-security: {cert-file: /a, key-file: /b, trusted-ca-file: /c}\n';
  expect(await askedAt({ config })).toEqual(['https://127.0.0.1:4001 /proc/7/root/a', 'http://127.0.0.1:2380 -']);
});

test('where the inventory says that members speak TLS, the health-check certificate is shown first', async () => {
  const words = ['etcd', '--listen-client-urls=https://0.0.0.0:2379', '--cert-file=/a', '--key-file=/b', '--trusted-ca-file=/c'];
  expect(await askedAt({ words }, { etcd_tls: 'True' })).toEqual([
    'https://127.0.0.1:2379 /etc/kubernetes/pki/etcd/healthcheck-client.crt',
    'https://127.0.0.1:2379 /proc/7/root/a',
    'http://127.0.0.1:2380 -',
  ]);
});
