import { spawn } from 'node:child_process';
import { Duplex } from 'node:stream';
import type { Channel } from '../../shell/channel.ts';

interface SpawnOptions {
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Ends the process and its children. */
  readonly signal?: AbortSignal;
}

/** Starts a child process of the controller as a channel. It leads its own session, so that Ctrl-C reaches it only through kplay. */
export const spawnChannel = (argv: readonly string[], { env, signal }: SpawnOptions = {}): Promise<Channel> => {
  const [file = '', ...args] = argv;
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'pipe'], detached: true, env });
  signal?.addEventListener('abort', () => {
    // Until Node.js has seen the exit, the process group exists.
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
  });
  const closed = new Promise<string>(resolve => {
    child.once('error', error => resolve(error.message));
    child.once('close', (code, killer) => resolve(killer ? `killed by ${killer}` : `exit status ${code}`));
  });
  const close = (): void => {
    child.stdin.end();
    child.stdout.destroy();
    child.stderr.destroy();
    child.unref();
  };
  return Promise.resolve({ stdin: child.stdin, stdout: child.stdout, stderr: child.stderr, closed, close });
};

/** Starts a child process and joins its stdin and stdout to one stream, as for ProxyCommand. */
export const spawnStream = ([file = '', ...args]: readonly string[]): Duplex => {
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'ignore'] });
  const { stdin, stdout } = child.on('error', () => stdout.destroy());
  // If the program ends first, the stream ends. Its error must not end kplay.
  return Duplex.from({ writable: stdin, readable: stdout }).on('error', () => undefined);
};
