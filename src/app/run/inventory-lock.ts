import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, realpathSync } from 'node:fs';
import { type Server, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { KplayError } from '../../model/errors.ts';

/** `converge` takes the inventory for itself; several `run`s may share it. */
export type Holder = 'converge' | 'run';

/**
 * Does the work while no other kplay on this machine excludes it from the same inventory. Fails with E_BUSY.
 *
 * The lock is an abstract socket for each source (unix(7)). The kernel removes it with its process, so no stale lock is ever left, and whoever connects is told
 * who holds it. Each process opens its own socket before it looks for others, so of two that start together at least one sees the other.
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
  const server = createServer(socket => socket.on('error', () => socket.destroy()).end(description)).unref();
  try {
    await once(server.listen(addressOf(ownSocket)), 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    throw busyError(source, (await askHolder(convergeSocket)) ?? 'a kplay that has just ended');
  }
  const others = holder === 'converge' ? abstractSockets().filter(name => name.startsWith(prefix) && name !== ownSocket) : [convergeSocket];
  for (const other of others) {
    const otherHolder = await askHolder(other);
    if (otherHolder === undefined) continue;
    server.close();
    throw busyError(source, otherHolder);
  }
  return server;
};

/** Who works on an inventory now. */
export const othersAt = async (source: string): Promise<string | undefined> => {
  const prefix = socketPrefixOf(source);
  for (const name of abstractSockets().filter(each => each.startsWith(prefix))) {
    const holder = await askHolder(name);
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
/** Padded to the greatest length: some versions of Node.js do that by themselves, and all have to use the same name. */
export const addressOf = (name: string): string => `\0${name}`.padEnd(108, '\0');

/** Names of all abstract sockets of this machine (/proc/net/unix, proc(5)). */
const abstractSockets = (): readonly string[] => [
  ...new Set([...readFileSync('/proc/net/unix', 'utf8').matchAll(/ @(\S+?)@*$/gm)].map(([, name = '']) => name)),
];

const describeHolder = (holder: Holder, since: string): string => `kplay ${holder} of ${userName()}, pid ${process.pid}, since ${since}`;
export const userName = (): string => {
  const { SUDO_USER, LOGNAME, USER } = process.env;
  return SUDO_USER ?? LOGNAME ?? USER ?? `uid ${process.getuid?.()}`;
};

/** Who holds a lock, undefined if nobody does. */
export const askHolder = async (name: string): Promise<string | undefined> => {
  const socket = connect(addressOf(name));
  const timeout = AbortSignal.timeout(1000);
  timeout.addEventListener('abort', () => socket.destroy(new Error('no answer')));
  try {
    await once(socket, 'connect');
    return await text(socket);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ECONNREFUSED' ? undefined : 'a kplay that does not answer';
  }
};

const busyError = (source: string, otherHolder: string): KplayError =>
  new KplayError('E_BUSY', `${source} is being worked on by ${otherHolder}`, { hint: 'wait until it is done' });
