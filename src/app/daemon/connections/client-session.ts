import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import type { Clock } from '../../../model/clock.ts';
import type { Connection } from '../../../model/session.ts';
import type { Channel } from '../../../hosts/shell/channel.ts';
import { connectionOver, withTimeout } from '../../../hosts/transport/connection.ts';
import { LinkLost } from '../../../hosts/transport/shell/link-lost.ts';
import { interrupted } from '../../../hosts/transport/shell/shell.ts';
import type { AskPassphrase } from '../../../hosts/transport/ssh/key-ring.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';
import { openSocket } from './location.ts';
import {
  type ChannelReply,
  type ChannelRequest,
  type ClientMessage,
  deserializeError,
  frameReader,
  FRAMES,
  type Greeting,
  type DaemonMessage,
  onMessages,
  type ProgramEnd,
  readFirstLine,
  toLine,
} from './protocol.ts';

/** The daemon ended. The run then connects without it. */
export class DaemonGone extends Error {}
const GONE = 'the connection daemon exited';

/** A login that the daemon gave to this run. */
interface Lease {
  /** The host's name, for messages. */
  readonly host: string;
  /** Resolves with whether the login is one that was kept. */
  readonly login: PromiseWithResolvers<boolean>;
  lost?: string;
}

interface ClientSessionOptions {
  readonly socket: Socket;
  /** The path of the daemon's socket. */
  readonly path: string;
  readonly clock: Clock;
  readonly askPassphrase: AskPassphrase;
  /** Called when the session takes no more logins. */
  readonly onEnd: () => void;
}

/** A run's side of its session with a daemon, which lasts from the first connection until the last one is closed. */
export class ClientSession {
  readonly #run = randomBytes(16).toString('hex');
  readonly #options: ClientSessionOptions;
  readonly #leases = new Map<number, Lease>();
  #connecting = 0;
  #nextId = 1;

  constructor(options: ClientSessionOptions) {
    this.#options = options;
    const { socket, onEnd } = options;
    socket.on('error', () => undefined).on('end', () => socket.destroy());
    socket.on('close', () => {
      onEnd();
      for (const lease of this.#leases.values()) {
        lease.lost ??= GONE;
        lease.login.reject(new DaemonGone());
      }
    });
    onMessages<DaemonMessage>(socket, message => void this.#onMessage(message));
    this.#send({ type: 'run', run: this.#run });
  }

  /** Tries pooled logins until one responds. The daemon opens a new one if there is none. */
  async connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection> {
    this.#connecting += 1;
    try {
      for (;;) {
        const id = this.#nextId++;
        const isReused = await this.#login(id, route, keepMs, signal);
        try {
          return await this.#connectOver(id, route, isReused);
        } catch (error) {
          if (this.#options.socket.destroyed) throw new DaemonGone();
          if (!isReused) throw error;
        }
      }
    } finally {
      this.#connecting -= 1;
      this.#endIfUnused();
    }
  }

  #connectOver(id: number, route: Route, isReused: boolean): Promise<Connection> {
    const { clock } = this.#options;
    const { identity, timeoutMs } = route.target;
    const connect = (): Promise<Connection> =>
      connectionOver({
        host: identity.inventoryName,
        clock,
        timeoutMs,
        lostReason: () => this.#lostReason(id),
        end: keep => this.#endLogin(id, keep),
        start: async command => channelOver(await this.#openChannel(id, { command, env: route.env })),
        forward: (host, port) => this.#openChannel(id, { host, port }),
      });
    // A kept login gets as much time to answer as a new login may take.
    return isReused ? withTimeout(clock, timeoutMs, () => this.#endLogin(id, false), connect) : connect();
  }

  /** Resolves with whether the login is one that was kept. */
  async #login(id: number, route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<boolean> {
    const { inventoryName: host } = route.target.identity;
    if (!this.#options.socket.writable) throw new DaemonGone();
    if (signal?.aborted) throw interrupted(host);
    const login = Promise.withResolvers<boolean>();
    const onAbort = (): void => login.reject(interrupted(host));
    signal?.addEventListener('abort', onAbort, { once: true });
    this.#leases.set(id, { host, login });
    this.#send({ type: 'login', id, route, keepMs });
    try {
      return await login.promise;
    } catch (error) {
      this.#endLogin(id, false);
      throw error;
    } finally {
      signal?.removeEventListener('abort', onAbort);
    }
  }

  async #onMessage(message: DaemonMessage): Promise<void> {
    if (message.type === 'askPassphrase') {
      const { file } = message;
      const passphrase = await this.#options.askPassphrase(file);
      return this.#send({ type: 'passphrase', file, ...(passphrase !== undefined && { passphrase }) });
    }
    const lease = this.#leases.get(message.id);
    if (!lease) return;
    if (message.type === 'loggedIn') lease.login.resolve(message.isReused);
    else if (message.type === 'failed') lease.login.reject(deserializeError(message.error));
    else lease.lost ??= message.reason;
  }

  #send(message: Greeting | ClientMessage): void {
    const { socket } = this.#options;
    if (socket.writable) socket.write(toLine(message));
  }

  #lostReason(id: number): string | undefined {
    const lease = this.#leases.get(id);
    return lease ? lease.lost : 'closed';
  }

  #endLogin(id: number, keep: boolean): void {
    if (!this.#leases.delete(id)) return;
    this.#send({ type: 'end', id, keep });
    this.#endIfUnused();
  }

  #endIfUnused(): void {
    if (this.#leases.size > 0 || this.#connecting > 0) return;
    this.#options.onEnd();
    this.#options.socket.end();
  }

  /** Opens a program or a TCP stream over a login. Each has a socket of its own. */
  async #openChannel(id: number, channel: ChannelRequest): Promise<Socket> {
    const lease = this.#leases.get(id);
    const socket = await openSocket(this.#options.path).catch(() => undefined);
    socket?.on('error', () => undefined).write(toLine({ type: 'channel', run: this.#run, login: id, channel } satisfies Greeting));
    const reply = socket && (await readFirstLine<ChannelReply>(socket));
    if (socket && reply && reply.error === undefined) return socket;
    socket?.destroy();
    // No reply means that the daemon ended.
    if (!reply && lease === this.#leases.get(id)) this.#options.socket.destroy();
    const lost = reply ? reply.lost : GONE;
    if (lease && lost !== undefined) lease.lost ??= lost;
    throw reply?.error ? deserializeError(reply.error) : new LinkLost(lease?.host ?? 'the host', GONE, false);
  }
}

/** The streams of a program that travel over a socket. */
const channelOver = (socket: Socket): Channel => {
  const streams = { [FRAMES.stdout]: new PassThrough(), [FRAMES.stderr]: new PassThrough() };
  const { promise: closed, resolve } = Promise.withResolvers<string>();
  const onData = frameReader((kind, bytes) => {
    if (kind === FRAMES.end) return resolve((JSON.parse(bytes.toString()) as ProgramEnd).reason);
    const stream = streams[kind as 1 | 2];
    if (stream.write(bytes)) return;
    socket.pause();
    stream.once('drain', () => socket.resume());
  });
  socket.on('data', onData);
  socket.on('end', () => socket.destroy()).on('close', () => resolve(GONE));
  return { stdin: socket, stdout: streams[FRAMES.stdout], stderr: streams[FRAMES.stderr], closed, close: () => void socket.destroy() };
};
