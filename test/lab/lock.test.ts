import { expect, test } from 'vitest';
import { waitForLock, tryLock, withLock } from '../../src/lab/lock.ts';

const name = `test-${process.pid}`;

test('one at a time, and free again afterwards, even after a failure', async () => {
  await expect(withLock(name, () => withLock(name, () => Promise.resolve()))).rejects.toMatchObject({ code: 'E_LAB' });
  await expect(withLock(name, () => Promise.resolve('done'))).resolves.toBe('done');
});

test('who waits for it gets it when it is free, or gives up when told to', async () => {
  const first = await waitForLock(name, () => expect.unreachable());
  await expect(waitForLock(name, () => undefined, AbortSignal.abort('stop'))).rejects.toBe('stop');
  using _second = await waitForLock(name, () => first[Symbol.dispose]());
  await expect(tryLock(name)).resolves.toBeUndefined();
});
