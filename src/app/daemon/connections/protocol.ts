import type { Socket } from 'node:net';
import { KplayError } from '../../../model/errors.ts';
import { LoginError, type LoginFailure } from '../../../hosts/transport/ssh/login-errors.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';

/**
 * The protocol between runs and the daemon, over Unix sockets. The first line on each socket is a `Greeting`, whose type is its purpose:
 *
 * - `run`: a run's session. `ClientMessage` and `DaemonMessage` follow, one JSON object per line.
 * - `channel`: a program or a TCP stream for that run. The daemon answers with a `ChannelReply`. A program's stdin is then sent
 *   unchanged, and its stdout and stderr in frames. A TCP stream is relayed unchanged in both directions.
 * - `command`: a command line for the daemon to run. What follows is defined in ../protocol.ts.
 */
export type Greeting =
  | { readonly type: 'run'; readonly run: string }
  | { readonly type: 'channel'; readonly run: string; readonly login: number; readonly channel: ChannelRequest }
  | { readonly type: 'command'; readonly command: unknown };

/** What to open over a login: a program on the host, or a TCP stream from there. */
export type ChannelRequest =
  | { readonly command: string; readonly env: Readonly<Record<string, string>> }
  | { readonly host: string; readonly port: number };

/** From the run to the daemon. `id` is the run's number for a login. */
export type ClientMessage =
  | { readonly type: 'login'; readonly id: number; readonly route: Route; readonly keepMs: number }
  | { readonly type: 'end'; readonly id: number; readonly keep: boolean }
  | { readonly type: 'passphrase'; readonly file: string; readonly passphrase?: string };

/** From the daemon to the run. */
export type DaemonMessage =
  | { readonly type: 'loggedIn'; readonly id: number; readonly isReused: boolean }
  | { readonly type: 'failed'; readonly id: number; readonly error: SerializedError }
  | { readonly type: 'lost'; readonly id: number; readonly reason: string }
  | { readonly type: 'askPassphrase'; readonly file: string };

/** `lost`: why nothing can be opened over this login any more. */
export interface ChannelReply {
  readonly error?: SerializedError;
  readonly lost?: string;
}

/** The end of a program, in the last frame. */
export interface ProgramEnd {
  readonly reason: string;
  readonly lost?: string;
}

/** A KplayError without its cause, or the stack of another error, which is a bug in the daemon. */
type SerializedError =
  | (Pick<KplayError, 'code' | 'message' | 'at' | 'detail' | 'hint'> & { readonly failure?: LoginFailure })
  | { readonly bug: string };

export const serializeError = (error: unknown): SerializedError => {
  if (!(error instanceof KplayError)) return { bug: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  const { code, message, at, detail, hint } = error;
  return { code, message, at, detail, hint, ...(error instanceof LoginError && { failure: error.failure }) };
};
export const deserializeError = (error: SerializedError): Error => {
  if ('bug' in error) return new Error(`in the connection daemon: ${error.bug}`);
  const { code, message, failure, ...facts } = error;
  return failure ? new LoginError(code, message, failure, facts) : new KplayError(code, message, facts);
};

export const toLine = (message: object): string => `${JSON.stringify(message)}\n`;

/** Calls back with the object of each line. */
export const onMessages = <T>(socket: Socket, onMessage: (message: T) => void): void => {
  let rest = '';
  socket.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onMessage(JSON.parse(line) as T);
  });
};

/** Reads the object of the first line and leaves what follows in the stream. Resolves with undefined if the stream ends before. */
export const readFirstLine = <T>(socket: Socket): Promise<T | undefined> =>
  new Promise(resolve => {
    let read = Buffer.alloc(0);
    const finish = (message: T | undefined): void => {
      socket.off('readable', onReadable).off('close', onClose).off('end', onClose);
      resolve(message);
    };
    const onClose = (): void => finish(undefined);
    const onReadable = (): void => {
      for (let chunk: Buffer | null; (chunk = socket.read() as Buffer | null) !== null;) {
        read = Buffer.concat([read, chunk]);
        const end = read.indexOf('\n');
        if (end < 0) continue;
        finish(JSON.parse(read.toString('utf8', 0, end)) as T);
        if (end + 1 < read.length) socket.unshift(read.subarray(end + 1));
        return;
      }
    };
    socket.on('readable', onReadable).on('close', onClose).on('end', onClose);
  });

/** The kinds of frames: bytes of stdout, bytes of stderr, or a `ProgramEnd`. */
export const FRAMES = { stdout: 1, stderr: 2, end: 3 } as const;
const HEADER_BYTES = 5;

/** The header of a frame: its kind, and four bytes for the length of the contents that follow. */
export const frameHeader = (kind: number, sizeBytes: number): Buffer => {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt8(kind);
  header.writeUInt32BE(sizeBytes, 1);
  return header;
};

/** Gives a function that takes the chunks of a stream and calls back with each frame in them. */
export const frameReader = (onFrame: (kind: number, bytes: Buffer) => void): ((chunk: Buffer) => void) => {
  let rest: Buffer = Buffer.alloc(0);
  return chunk => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    while (rest.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + rest.readUInt32BE(1);
      if (rest.length < end) return;
      onFrame(rest.readUInt8(), rest.subarray(HEADER_BYTES, end));
      rest = rest.subarray(end);
    }
  };
};
