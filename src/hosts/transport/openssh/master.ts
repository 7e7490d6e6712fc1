import { once } from 'node:events';
import { connect } from 'node:net';

/** The master process of ssh's connection sharing (ControlMaster). */
export interface Master {
  readonly isAlive: () => boolean;
  /** Resolves when the master has answered or exited. Its sessions end a moment before it does. */
  readonly ping: () => Promise<void>;
  readonly terminate: () => void;
}

/** A message of OpenSSH's PROTOCOL.mux with one argument. */
const message = (type: number, argument: number): Buffer => {
  const bytes = Buffer.alloc(12);
  [8, type, argument].forEach((word, index) => bytes.writeUInt32BE(word, 4 * index));
  return bytes;
};
const MUX_MSG_HELLO = 0x00_00_00_01;
const MUX_C_ALIVE_CHECK = 0x10_00_00_04;
const MUX_C_TERMINATE = 0x10_00_00_05;
const PROTOCOL_VERSION = 4;

/**
 * Stays connected to a master's socket. The master then lives exactly as long as kplay needs it, even if kplay is killed, and its end is noticed at
 * once. Undefined if there is no master, as with a wrapper that ignores ssh's options.
 */
export const attachToMaster = async (path: string): Promise<Master | undefined> => {
  const socket = connect(path);
  try {
    await once(socket, 'connect');
  } catch {
    return undefined;
  }
  socket.on('error', () => socket.destroy());
  const send = (bytes: Buffer): Promise<void> =>
    new Promise(resolve => {
      if (!socket.readable || !socket.writable) return resolve();
      const done = (): void => {
        socket.off('data', done).off('close', done);
        resolve();
      };
      socket.on('data', done).on('close', done).write(bytes);
    });
  await send(message(MUX_MSG_HELLO, PROTOCOL_VERSION));
  let pinging: Promise<void> | undefined;
  return {
    isAlive: () => socket.readable,
    ping: () => (pinging ??= send(message(MUX_C_ALIVE_CHECK, 0)).finally(() => (pinging = undefined))),
    terminate: () => void send(message(MUX_C_TERMINATE, 0)),
  };
};
