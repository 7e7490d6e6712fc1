// Locks between the processes of one machine, as abstract sockets (unix(7)); Linux only. The kernel removes a socket with its process,
// so no stale lock is ever left. A process that connects to the socket receives a description of the holder.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { text } from 'node:stream/consumers';

/** Padded to the maximum length: some versions of Node.js do that by themselves, and all have to use the same name. */
const addressOf = (name: string): string => `\0${name}`.padEnd(108, '\0');

/** Returns undefined if another process holds the lock. Closing the server releases it. */
export const tryLock = async (name: string, holder: string): Promise<Server | undefined> => {
  const server = createServer(socket => socket.on('error', () => socket.destroy()).end(holder)).unref();
  try {
    await once(server.listen(addressOf(name)), 'listening');
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined;
    throw error;
  }
};

/** The description of a lock's holder, or undefined if the lock is free. */
export const lockHolder = async (name: string): Promise<string | undefined> => {
  const socket = connect(addressOf(name));
  AbortSignal.timeout(1000).addEventListener('abort', () => socket.destroy(new Error('no answer')));
  try {
    await once(socket, 'connect');
    return await text(socket);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ECONNREFUSED' ? undefined : 'a kplay process that does not respond';
  }
};

/** The names of the locks that are held and start with the prefix (/proc/net/unix, proc(5)). */
export const heldLocks = (prefix: string): readonly string[] => {
  const names = [...readFileSync('/proc/net/unix', 'utf8').matchAll(/ @(\S+?)@*$/gm)].map(([, name = '']) => name);
  return [...new Set(names)].filter(name => name.startsWith(prefix));
};
