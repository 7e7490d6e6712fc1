import { expect, test } from 'vitest';
import { apiserver } from '../../../src/cluster/guard/apiserver.ts';
import type { GuardClient, Reply } from '../../../src/cluster/guard/guard.ts';
import { still } from './_still.ts';
import type { State } from './_world.ts';

type Masters = Readonly<Record<string, State>>;
const THREE = { h1: 'up', h2: 'up', h3: 'up' } as const;
const may = (masters: Masters, auth = false, seeing: Partial<GuardClient> = {}): Promise<object> =>
  still('apiserver', masters, { auth }).assess(apiserver, 'h1', seeing);

test('one may go down while all others take requests, whether everybody may ask or not', async () => {
  expect(await may(THREE)).toMatchObject({ permit: 'granted', down: [] });
  expect(await may(THREE, true)).toMatchObject({ permit: 'granted', down: [] });
});

test('a server that knows none of the certificates lives all the same', async () => {
  const all = (status: number): Partial<GuardClient> => ({ http: async () => ({ status, body: '{}' }) });
  expect(await may(THREE, false, all(401))).toMatchObject({ permit: 'granted' });
  // As all do that have just been started: asked again, they would say more.
  expect(await may(THREE, false, all(403))).toMatchObject({ permit: 'unsettled', otherwise: { permit: 'granted' } });
});

test('of servers started with other settings some may know nobody, and live', async () => {
  const http: GuardClient['http'] = async (_, { url }) => ({ status: url.includes('h3') ? 401 : 200, body: '{}' });
  expect(await may(THREE, false, { http })).toMatchObject({ permit: 'granted', down: [] });
});

test('one that lives and is not ready may just be starting, and is waited for', async () => {
  for (const auth of [false, true])
    expect(await may({ ...THREE, h3: 'starting' }, auth)).toMatchObject({
      permit: 'unsettled',
      why: 'h3 not ready',
      otherwise: { permit: 'refused', hint: expect.stringContaining('recover h3 first') },
    });
});

test.for<State>(['down', 'frozen', 'looping'])('not while another one is %s, which is named', async h3 => {
  for (const auth of [false, true])
    expect(await may({ ...THREE, h3 }, auth)).toMatchObject({
      permit: 'refused',
      why: expect.stringContaining('h3 is not ready'),
      hint: expect.stringContaining('recover h3 first'),
    });
});

test('an API server that only the cluster itself knows counts, too', async () => {
  expect(await may({ h1: 'up', h2: 'up' }, false, { hostsOf: () => ['h1'] })).toMatchObject({ permit: 'granted' });
  const verdict = await may({ h1: 'up', h2: 'frozen' }, false, { hostsOf: () => ['h1'] });
  expect(verdict).toMatchObject({ permit: 'refused', why: expect.stringContaining('h2 is not ready') });
});

test('one that is down has nothing to lose; one that is not ready is waited for; one that says nothing is not touched', async () => {
  expect(await may({ h1: 'down', h2: 'down' })).toMatchObject({ permit: 'granted', idle: true });
  expect(await may({ h2: 'up' })).toEqual({ permit: 'not needed' });
  expect(await may({ h1: 'down', h2: 'up', h3: 'down' })).toMatchObject({ permit: 'granted', idle: true });
  expect(await may({ h1: 'starting', h2: 'up', h3: 'down' })).toMatchObject({
    permit: 'unsettled',
    otherwise: { permit: 'granted', idle: true },
  });
  expect(await may({ h1: 'frozen', h2: 'up', h3: 'down' })).toMatchObject({ permit: 'unsettled', otherwise: { permit: 'refused' } });
});

test('health is that of all of them, but for those that were down before', async () => {
  const well = (masters: Masters, down: readonly string[] = []): Promise<object> => {
    const { time, ask } = still('apiserver', masters);
    return time.until(apiserver.health('h1', 'masters', ask, { permit: 'granted', down }));
  };
  expect(await well(THREE)).toEqual({ healthy: true, why: '' });
  expect(await well({ ...THREE, h1: 'starting' })).toEqual({ healthy: false, why: 'the API server on h1 is not ready' });
  expect(await well({ ...THREE, h3: 'down' })).toEqual({ healthy: false, why: 'h3 not ready' });
  expect(await well({ ...THREE, h3: 'down' }, ['h3'])).toEqual({ healthy: true, why: '' });
});

/** What the load balancers are told, and what the address answers, time after time. */
const balancers = (served: readonly number[], masters: Masters = THREE) => {
  const orders: string[] = [];
  const { time, ask } = still('apiserver', masters);
  const answers = served.values();
  const seeing: GuardClient = {
    ...ask,
    variable: (_host, name) => (name === 'kube_vip' ? '10.0.0.100' : undefined),
    async http(host, { url, login, form }): Promise<Reply> {
      if (form === undefined) return { status: answers.next().value ?? 503, body: '' };
      expect([url, login?.cert]).toEqual(['https://127.0.0.1:8405/', '/etc/kubernetes/pki/apiserver-kubelet-client.crt']);
      orders.push(`${host}: ${form.map(pair => pair.join('=')).join('&')}`);
      return { status: 303, body: '' };
    },
  };
  return {
    orders,
    handOver: () => time.until(apiserver.handOver!('h1', 'masters', seeing)),
    takeBack: () => time.until(apiserver.takeBack!('h1', 'masters', seeing)),
  };
};
const toAll = (order: string): readonly string[] => ['h1', 'h2', 'h3'].map(host => `${host}: ${order}`);

test('it leaves every load balancer before it goes down, and comes back when it is healthy', async () => {
  const { orders, handOver, takeBack } = balancers([200, 200]);
  expect(await handOver()).toBeUndefined();
  expect(orders).toEqual([...toAll('s=h2&s=h3&action=ready&b=masters'), ...toAll('s=h1&action=drain&b=masters')]);
  orders.length = 0;
  await takeBack();
  expect(orders).toEqual(toAll('s=h1&action=ready&b=masters'));
});

test('where the address answers nobody without it, it is put back and stays up', async () => {
  const { orders, handOver } = balancers([200, 503]);
  expect(await handOver()).toMatchObject({
    why: 'the VIP stops responding when h1 is drained from the load balancer',
    otherwise: { permit: 'refused' },
  });
  expect(orders.at(-1)).toBe('h3: s=h1&action=ready&b=masters');
});

test('an address that answered nobody before is no reason against what may bring it back', async () => {
  expect(await balancers([503, 503]).handOver()).toMatchObject({ otherwise: 'go on' });
});

test('a master alone has nobody to hand over to', async () => {
  const { orders, handOver } = balancers([], { h1: 'up' });
  expect(await handOver()).toBeUndefined();
  expect(orders).toEqual([]);
});
