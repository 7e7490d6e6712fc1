import { createHash, randomBytes } from 'node:crypto';
import { realpathSync } from 'node:fs';
import type { Server } from 'node:net';
import { KplayError } from '../../model/errors.ts';
import { heldLocks, lockHolder, tryLock } from '../../model/socket-lock.ts';

/** `converge` locks an inventory exclusively; several `run`s may share it. */
export type Holder = 'converge' | 'run';

/**
 * Runs `work` with a lock on each inventory source, against other kplay processes on this machine. Fails with E_BUSY. Each process takes
 * its own lock before it checks for others, so of two that start together at least one sees the other.
 */
export const withInventoryLock = async <T>(sources: readonly string[], holder: Holder, work: () => Promise<T>): Promise<T> => {
  // Only Linux has abstract sockets.
  if (process.platform !== 'linux') return await work();
  const held: Server[] = [];
  try {
    for (const source of sources.length > 0 ? sources : ['localhost']) held.push(await lockSource(source, holder));
    return await work();
  } finally {
    for (const server of held) server.close();
  }
};

const lockSource = async (source: string, holder: Holder): Promise<Server> => {
  const prefix = socketPrefixOf(source);
  const convergeSocket = `${prefix}converge`;
  const ownSocket = holder === 'converge' ? convergeSocket : `${prefix}run:${process.pid}.${randomBytes(4).toString('hex')}`;
  const description = describeHolder(holder, new Date().toISOString().replace(/\.\d+/, ''));
  const server = await tryLock(ownSocket, description);
  if (!server) throw busyError(source, (await lockHolder(convergeSocket)) ?? 'a kplay process that has just exited');
  const others = holder === 'converge' ? heldLocks(prefix).filter(name => name !== ownSocket) : [convergeSocket];
  for (const other of others) {
    const otherHolder = await lockHolder(other);
    if (otherHolder === undefined) continue;
    server.close();
    throw busyError(source, otherHolder);
  }
  return server;
};

/** A description of a process that holds a lock on the inventory, if any. */
export const inventoryLockHolder = async (source: string): Promise<string | undefined> => {
  const prefix = socketPrefixOf(source);
  for (const name of heldLocks(prefix)) {
    const holder = await lockHolder(name);
    if (holder !== undefined) return holder;
  }
  return undefined;
};

/** The same for all paths that lead to one file. */
const socketPrefixOf = (source: string): string => {
  const file = source.includes(',') ? source : realpathOf(source);
  return `kplay:${createHash('sha256').update(file).digest('hex').slice(0, 16)}:`;
};
const realpathOf = (path: string): string => {
  try {
    return realpathSync(path);
  } catch {
    // A missing inventory is reported when it is read.
    return path;
  }
};
const describeHolder = (holder: Holder, since: string): string => `kplay ${holder}, user ${userName()}, pid ${process.pid}, since ${since}`;
export const userName = (): string => {
  const { SUDO_USER, LOGNAME, USER } = process.env;
  return SUDO_USER ?? LOGNAME ?? USER ?? `uid ${process.getuid?.()}`;
};

const busyError = (source: string, otherHolder: string): KplayError =>
  new KplayError('E_BUSY', `${source} is locked by ${otherHolder}`, { hint: 'wait for that process to finish, then try again' });
