import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { KplayError } from '../model/errors.ts';

/** Undefined while another has the lock of this name. It is an abstract socket (unix(7)): the kernel drops it with its process, so nothing stale is ever left. */
export const tryLock = async (name: string): Promise<Disposable | undefined> => {
  const lock = createServer();
  try {
    await once(lock.listen(`\0kplay-lab:${name}`), 'listening');
    return { [Symbol.dispose]: () => void lock.close() };
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined;
    throw new KplayError('E_LAB', `${name} cannot be locked`, { cause });
  }
};

/** Does the work while no other process does work under the same name, else refuses with E_LAB. */
export const withLock = async <T>(name: string, work: () => Promise<T>): Promise<T> => {
  using lock = await tryLock(name);
  if (!lock) throw new KplayError('E_LAB', `another kplay lab command is using ${name}`, { hint: 'wait until that command has finished' });
  return await work();
};

/** Waits for a lock, and says so once if it has to. */
export const waitForLock = async (name: string, onWait: () => void, signal?: AbortSignal): Promise<Disposable> => {
  let lock = await tryLock(name);
  if (!lock) onWait();
  while (!lock) {
    await wait(200);
    signal?.throwIfAborted();
    lock = await tryLock(name);
  }
  return lock;
};
