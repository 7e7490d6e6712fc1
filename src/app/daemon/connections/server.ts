import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readlinkSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import type { Clock } from '../../../model/clock.ts';
import type { AskPassphrase } from '../../../hosts/transport/ssh/key-ring.ts';
import { createLoginContext } from '../../../hosts/transport/ssh/login.ts';
import type { DaemonClient, CreateDaemonClient } from '../../../hosts/transport/daemon-client.ts';
import { ConnectionPool } from './connection-pool.ts';
import { InProcessDaemonClient } from './in-process-client.ts';
import { currentLink, ensurePrivateDirectory } from './location.ts';
import { type Greeting, readFirstLine } from './protocol.ts';
import { relay } from './relay.ts';
import { ServerSession } from './server-session.ts';

interface DaemonServerOptions {
  readonly directory: string;
  readonly version: string;
  readonly clock: Clock;
  readonly commands?: CommandRunner;
}
/** Runs commands of the command line in the daemon's process, which has loaded everything already. */
export interface CommandRunner {
  /**
   * Runs a command that a client sent over a socket, and ends the socket. `createClient` makes the client for the command's own
   * connections.
   */
  run(socket: Socket, command: unknown, createClient: CreateDaemonClient): Promise<void>;
  /** Called when a run has ended and left connections, so commands may follow soon. */
  prepare(): Promise<void>;
}
export interface RunningDaemon {
  /** The name of its socket in the directory. */
  readonly name: string;
  readonly ended: Promise<void>;
}

/** How long it waits for the run that started it. */
const FIRST_RUN_MS = 10_000;

/**
 * Keeps SSH logins open between the runs of one user. Each login serves one run at a time. The daemon logs in as a run would, and relays
 * the streams of programs. It exits when no run and no login is left.
 */
export const startDaemonServer = async ({ directory, version, clock, commands }: DaemonServerOptions): Promise<RunningDaemon> => {
  ensurePrivateDirectory(directory);
  const name = `keeper-${process.pid}-${randomBytes(4).toString('hex')}`;
  const ended = Promise.withResolvers<void>();
  const sockets = new Set<Socket>();
  const sessions = new Map<string, ServerSession>();
  let runningCommands = 0;

  const endIfIdle = (): void => {
    if (sessions.size + runningCommands > 0 || !pool.isEmpty || !server.listening) return;
    const link = currentLink(directory, version);
    if (targetOf(link) === name) rmSync(link, { force: true });
    for (const socket of sockets) socket.destroy();
    server.close(() => ended.resolve());
  };
  const pool = new ConnectionPool(clock, endIfIdle);
  const { ssh2 } = await import('../../../hosts/transport/ssh/ssh2.ts');
  const createClient = (askPassphrase: AskPassphrase | undefined): DaemonClient =>
    new InProcessDaemonClient(pool, createLoginContext(ssh2, clock, askPassphrase));

  const runCommand = async (socket: Socket, command: unknown): Promise<void> => {
    if (!commands) return void socket.destroy();
    runningCommands += 1;
    await commands.run(socket, command, createClient);
    // The client closes the socket once it has read how the command ended.
    if (!socket.closed) await once(socket, 'close');
    runningCommands -= 1;
    endIfIdle();
  };
  const startSession = (socket: Socket, run: string): void => {
    sessions.set(run, new ServerSession(socket, { ssh2, clock, pool }));
    socket.on('close', () => {
      sessions.get(run)?.end();
      sessions.delete(run);
      endIfIdle();
      if (!pool.isEmpty) void commands?.prepare();
    });
  };
  const serve = async (socket: Socket): Promise<void> => {
    const greeting = await readFirstLine<Greeting>(socket);
    if (greeting === undefined) return void socket.destroy();
    if (greeting.type === 'command') return runCommand(socket, greeting.command);
    if (greeting.type === 'channel') return relay(socket, greeting.channel, sessions.get(greeting.run)?.lease(greeting.login));
    startSession(socket, greeting.run);
  };
  const server = createServer({ allowHalfOpen: true }, socket => {
    sockets.add(socket);
    // An error means that the client is gone. `close` follows, which is handled.
    socket.on('error', () => undefined).on('close', () => sockets.delete(socket));
    void serve(socket);
  });
  await once(server.listen(join(directory, name)), 'listening');
  publish(directory, version, name);
  clock.wait(FIRST_RUN_MS).then(endIfIdle, () => undefined);
  return { name, ended: ended.promise };
};

/**
 * Makes runs of this version use this daemon from now on. If several daemons start at once, the last one wins, and the others end with
 * their runs.
 */
const publish = (directory: string, version: string, name: string): void => {
  const link = join(directory, `${name}.link`);
  symlinkSync(name, link);
  renameSync(link, currentLink(directory, version));
};

const targetOf = (link: string): string | undefined => {
  try {
    return readlinkSync(link);
  } catch {
    return undefined;
  }
};
