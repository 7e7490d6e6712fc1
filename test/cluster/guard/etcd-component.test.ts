import { expect, test } from 'vitest';
import { etcdComponent } from '../../../src/cluster/guard/etcd-component.ts';
import type { HostView } from '../../../src/cluster/guard/guard.ts';
import { still } from './_still.ts';

test.for([
  ['no member where it listens nowhere', [22], undefined],
  ['a member of unknown health where it listens in a network of its own', [2379], 'unknown'],
] as const)('a process called etcd that does not answer is %s', async ([, ports, condition]) => {
  const { time, ask } = still('etcd_quorum', { h1: 'down' });
  const processes = [{ pid: 7, words: ['etcd'], environment: new Map(), config: '', ports: new Set(ports) }];
  const view: HostView = { processes, ports: new Set([22]), addresses: new Set(), returning: [], stopped: [], pods: false };
  const found = await time.until(etcdComponent.inspect('h1', 'etcds', { ...ask, view: () => Promise.resolve(view) }));
  expect(found?.condition).toBe(condition);
});
