import { once } from 'node:events';
import { createServer } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import { addressOf, askHolder } from '../../app/run/inventory-lock.ts';

const socketOf = (run: string): string => `kplay:journal:${run}`;

/** Does the work while no other process writes this run's journal, by a socket as the inventory's lock is one. Fails with E_BUSY. */
export const withRunLock = async <T>(run: string, work: () => Promise<T>): Promise<T> => {
  if (process.platform !== 'linux') return await work();
  const server = createServer(socket => socket.on('error', () => socket.destroy()).end(`pid ${process.pid}`)).unref();
  try {
    await once(server.listen(addressOf(socketOf(run))), 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    const holder = (await askHolder(socketOf(run))) ?? 'it has just ended';
    throw new KplayError('E_BUSY', `run ${run} is still at work (${holder})`, { hint: 'wait until it is done' });
  }
  try {
    return await work();
  } finally {
    server.close();
  }
};

export const isAtWork = async (run: string): Promise<boolean> =>
  process.platform === 'linux' && (await askHolder(socketOf(run))) !== undefined;
