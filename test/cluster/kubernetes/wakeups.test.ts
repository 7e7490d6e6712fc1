import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Kubernetes, PODS } from '../../../src/cluster/kubernetes/client.ts';
import { Wakeups } from '../../../src/cluster/kubernetes/wakeups.ts';
import type { Clock } from '../../../src/model/clock.ts';
import { type Answer, apiServer } from './_server.ts';
import { lineHere } from './_task.ts';

const dir = mkdtempSync(join(tmpdir(), 'kplay-wakeups-'));
const WATCH = 'GET /api/v1/namespaces/a/pods';
const WEB = { resource: PODS, namespace: 'a', name: 'web' };
const changeOf = (name: string): Answer => ({ body: { type: 'MODIFIED', object: { metadata: { name } } } });

/** Pauses once for the pod `web`, on a clock whose waits last until `timer` resolves. Resolves to what ended the pause. */
const pauseWith = async (answer: Answer | 'hangs up', timer: Promise<void>, closed = (): void => {}): Promise<string> => {
  await using server = await apiServer({ [WATCH]: [answer] });
  let endedBy = 'watch';
  const clock: Clock = { now: () => new Date(0), tick: () => 0, wait: () => timer.then(() => void (endedBy = 'timer')) };
  const tunnel = lineHere({ clock, opened: stream => stream.once('close', closed) });
  using api = await Kubernetes.connect(tunnel, { kubeconfig: server.kubeconfig(dir) });
  using wakeups = Wakeups.of(api, WEB);
  await wakeups.pauseFor('web')(1000);
  expect(server.asked.map(({ what }) => what)).toEqual([expect.stringMatching(/watch=1.*fieldSelector=metadata.name%3Dweb/)]);
  return endedBy;
};

test('a change of the object ends the pause', async () => {
  expect(await pauseWith(changeOf('web'), new Promise(() => {}))).toBe('watch');
});

test.for([
  ['reports another object', changeOf('db')],
  ['is forbidden', { status: 403, body: { kind: 'Status', status: 'Failure', code: 403 } }],
  ['sends something else than JSON', { body: '<html>' }],
  ['breaks', 'hangs up'],
] as const)('the pause lasts its whole time if the watch %s', async ([, answer]) => {
  const { promise: timer, resolve } = Promise.withResolvers<void>();
  const closing = answer === 'hangs up' ? answer : { ...answer, headers: { connection: 'close' } };
  expect(await pauseWith(closing, timer, () => setImmediate(resolve))).toBe('timer');
});
