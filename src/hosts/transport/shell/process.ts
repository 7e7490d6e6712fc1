import { spawn } from 'node:child_process';
import { Duplex } from 'node:stream';
import type { Channel } from '../../shell/channel.ts';

/** Starts a child process of the controller as a channel. It leads its own session, so that Ctrl-C reaches it only through kplay. */
export const spawnChannel = (argv: readonly string[]): Promise<Channel> => {
  const [file = '', ...args] = argv;
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'pipe'], detached: true });
  const closed = new Promise<string>(resolve => {
    child.once('error', error => resolve(error.message));
    child.once('close', (code, signal) => resolve(signal ? `killed by ${signal}` : `exit status ${code}`));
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
