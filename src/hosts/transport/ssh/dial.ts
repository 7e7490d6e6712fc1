import { connect, isIP, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Hop } from './hop.ts';
import type { Route } from './route.ts';

/** Opens a stream for an ssh connection. ssh2 has to get it at once, because it is ssh2 that handles its errors. */
export type Dial = () => Promise<Duplex>;

export const dialTcp =
  (hop: Hop): Dial =>
  () =>
    Promise.resolve(openSocket(hop));

const openSocket = ({ host, port, localAddress, family }: Hop): Socket =>
  batchWrites(
    connect({
      host,
      port,
      noDelay: true,
      // Node's default for each address, a quarter of a second, is too short for distant hosts.
      autoSelectFamilyAttemptTimeout: 1500,
      ...(localAddress !== undefined && { localAddress, family: isIP(localAddress) }),
      ...(family !== undefined && { family }),
    }),
  );

/**
 * ssh2 writes a packet in three pieces: length, contents and tag. Here, everything written in one turn of the event loop leaves in one system call. Large
 * contents have a buffer of their own, into which they were encrypted. It is freed at once, because V8 would let 40 MB of such buffers pile up.
 */
const batchWrites = (socket: Socket): Socket => {
  const write = socket.write.bind(socket);
  return Object.assign(socket, {
    write(bytes: Uint8Array<ArrayBuffer>): boolean {
      if (socket.writableCorked === 0) {
        socket.cork();
        process.nextTick(() => socket.uncork());
      }
      const { buffer, byteLength } = bytes;
      return byteLength > LARGE_BYTES && byteLength === buffer.byteLength ? write(bytes, () => void buffer.transfer(0)) : write(bytes);
    },
  });
};
const LARGE_BYTES = 1 << 14;

/**
 * Starts the TCP connection to a host before ssh2 is loaded, so that sshd can start a process for it meanwhile. `dial` gives this connection to its first
 * caller, and a new one to others. Undefined if a command makes the connection, or if it goes through jump hosts, which many hosts may share.
 */
export const preconnect = ({ jumps, target, proxyCommand }: Route): ({ readonly dial: Dial } & Disposable) | undefined => {
  if (proxyCommand !== undefined || jumps.length > 0) return undefined;
  const dialAgain = dialTcp(target);
  let early: Socket | undefined = openSocket(target);
  // An error is reported when the host is dialled again.
  early.on('error', () => undefined);
  return {
    dial: () => {
      const socket = early;
      early = undefined;
      return socket && !socket.destroyed ? Promise.resolve(socket) : dialAgain();
    },
    [Symbol.dispose]: () => void early?.destroy(),
  };
};
