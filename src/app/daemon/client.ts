import type { Socket } from 'node:net';
import { connectToDaemon } from './connections/location.ts';
import { frameReader, FRAMES, type Greeting, toLine } from './connections/protocol.ts';
import { EXIT } from '../exit-codes.ts';
import { STOP_SIGNALS } from '../signals.ts';
import type { System } from '../system.ts';
import { daemonLocation } from './location.ts';
import {
  type ClientEvent,
  COMMAND_FRAMES,
  type CommandEnd,
  type DaemonCommand,
  processContext,
  type Question,
  terminalInfo,
} from './protocol.ts';

type CommandSystem = Pick<System, 'env' | 'cwd' | 'stdout' | 'stderr' | 'terminal'>;

/** Events after which a full stream can be written again, or never again. */
const WRITABLE_AGAIN = ['drain', 'error', 'close'] as const;

/** Paths that mean another file in another process. */
const PER_PROCESS_FILE = /\/(?:dev|proc)\//;

/**
 * Hands a command to the daemon, which has already loaded and compiled the code. Resolves with the exit code, or with undefined if there is
 * no daemon or it declined; this process then runs the command itself.
 */
export const runInDaemon = async (argv: readonly string[], system: CommandSystem): Promise<number | undefined> => {
  if (argv.some(arg => PER_PROCESS_FILE.test(arg))) return undefined;
  const daemon = await connectToDaemon(daemonLocation(system.env));
  return daemon && (await relayCommand(daemon.socket, argv, system));
};

const relayCommand = async (socket: Socket, argv: readonly string[], system: CommandSystem): Promise<number | undefined> => {
  const { env, cwd, stdout, stderr, terminal } = system;
  const { promise, resolve } = Promise.withResolvers<number | undefined>();
  const send = (event: ClientEvent): void => void socket.write(toLine(event));
  let signalCount = 0;
  const onSignal = (signal: NodeJS.Signals): void => {
    send({ type: 'signal', signal });
    signalCount += 1;
    // The daemon may be too busy to react. It ends the command when it finds that this process is gone.
    if (signalCount > 1 && signal !== 'SIGHUP') setTimeout(() => resolve(EXIT.interrupted), 1000).unref();
  };
  const onOutputLost = (): void => send({ type: 'signal', signal: 'SIGHUP' });
  const onResize = (): void => send({ type: 'resize', terminal: terminalInfo(stdout) });
  let isStarted = false;

  const ask = async ({ question, hidden, end }: Question): Promise<void> =>
    terminal.ask(question, hidden, end).then(
      answer => send({ type: 'answer', answer }),
      (error: Error) => send({ type: 'noAnswer', message: error.message }),
    );
  const print = (stream: NodeJS.WriteStream, bytes: Buffer): void => {
    if (stream.destroyed || stream.write(bytes)) return;
    socket.pause();
    const resume = (): void => {
      for (const event of WRITABLE_AGAIN) stream.off(event, resume);
      socket.resume();
    };
    for (const event of WRITABLE_AGAIN) stream.on(event, resume);
  };
  socket.on(
    'data',
    frameReader((kind, bytes) => {
      if (kind === FRAMES.stdout) print(stdout, bytes);
      else if (kind === FRAMES.stderr) print(stderr, bytes);
      else if (kind === COMMAND_FRAMES.start) isStarted = true;
      else if (kind === COMMAND_FRAMES.question) void ask(JSON.parse(bytes.toString()) as Question);
      else resolve((JSON.parse(bytes.toString()) as CommandEnd).code);
    }),
  );
  socket
    .on('error', () => undefined)
    .on('end', () => socket.destroy())
    .on('close', () => {
      if (isStarted) stderr.write(DAEMON_GONE);
      resolve(isStarted ? 1 : undefined);
    });
  for (const name of STOP_SIGNALS) process.on(name, onSignal);
  stdout.on('resize', onResize).on('error', onOutputLost);
  const terminals = { stdin: terminal.stdin, stdout: terminalInfo(stdout), stderr: terminalInfo(stderr) };
  const command: DaemonCommand = { argv, cwd, env, umask: process.umask(), processContext: processContext(), ...terminals };
  socket.write(toLine({ type: 'command', command } satisfies Greeting));
  try {
    return await promise;
  } finally {
    for (const name of STOP_SIGNALS) process.off(name, onSignal);
    stdout.off('resize', onResize).off('error', onOutputLost);
    socket.removeAllListeners('close').destroy();
  }
};

const DAEMON_GONE = `kplay: the connection daemon exited while running this command; the tasks in progress were interrupted.
Run the command again. To bypass the daemon, add --keep-connections 0s.
`;
