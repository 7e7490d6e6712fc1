import { KplayError } from '../../model/errors.ts';
import { lockHolder, tryLock } from '../../model/socket-lock.ts';

const socketOf = (run: string): string => `kplay:journal:${run}`;

/** Runs `work` while no other process writes this run's journal. Fails with E_BUSY. */
export const withRunLock = async <T>(run: string, work: () => Promise<T>): Promise<T> => {
  if (process.platform !== 'linux') return await work();
  const server = await tryLock(socketOf(run), `pid ${process.pid}`);
  if (!server) {
    const holder = (await lockHolder(socketOf(run))) ?? 'it has just exited';
    throw new KplayError('E_BUSY', `run ${run} is still running (${holder})`, { hint: 'wait for that process to finish, then try again' });
  }
  try {
    return await work();
  } finally {
    server.close();
  }
};

export const isRunActive = async (run: string): Promise<boolean> =>
  process.platform === 'linux' && (await lockHolder(socketOf(run))) !== undefined;
