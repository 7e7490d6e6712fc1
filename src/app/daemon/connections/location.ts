import { spawn } from 'node:child_process';
import { lstatSync } from 'node:fs';
import { lstat, readlink, rm } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { basename, join } from 'node:path';
import { makeDirectory } from '../../../model/files/make-directory.ts';
import { KplayError } from '../../../model/errors.ts';
import { sh } from '../../../hosts/shell/sh.ts';

/** Where this user's daemons are, and how to start one. */
export interface DaemonLocation {
  /** An absolute path. */
  readonly directory: string;
  /** The version of kplay and Node.js. A run uses only daemons of its own version. */
  readonly version: string;
  /** Starts a daemon. The directory and the version are added as its last arguments. It prints the name of its socket once it listens. */
  readonly command: readonly string[];
  /** Its whole environment. */
  readonly env: Readonly<Record<string, string>>;
}

/** The path in sockaddr_un has 108 bytes, of which the last one is zero (unix(7)). */
const MAX_PATH_BYTES = 107;
/** Room for `/` and the name of a daemon's socket. */
const NAME_BYTES = 32;

/** Creates the directory if needed. Fails with E_USAGE unless it belongs to this user and is closed to all others. */
export const ensurePrivateDirectory = (directory: string): void => {
  if (Buffer.byteLength(directory) + NAME_BYTES > MAX_PATH_BYTES)
    throw new KplayError('E_USAGE', `The path of the connection daemon's directory is too long for a socket: ${directory}.`, {
      hint: 'Set XDG_RUNTIME_DIR to a private directory with a shorter path.',
    });
  try {
    makeDirectory(directory, 0o700);
  } catch (cause) {
    throw new KplayError('E_USAGE', `The connection daemon's directory cannot be created: ${(cause as Error).message}.`, { cause });
  }
  const stat = lstatSync(directory);
  if (stat.isDirectory() && stat.uid === process.getuid?.() && (stat.mode & 0o077) === 0) return;
  const message = `The directory ${directory} is not private, so other users could use the connections in it.`;
  throw new KplayError('E_USAGE', message, { hint: `It must be a directory that you own, with mode 700: ${sh`chmod 700 ${directory}`}` });
};

/** The symbolic link to the socket of a version's current daemon. */
export const currentLink = (directory: string, version: string): string => join(directory, `current-${version}`);

/** Opens a socket to the current daemon. Resolves with undefined if there is none. */
export const connectToDaemon = async ({ directory, version }: DaemonLocation): Promise<{ socket: Socket; path: string } | undefined> => {
  const name = await readlink(currentLink(directory, version)).catch(() => undefined);
  if (name === undefined) return undefined;
  const path = join(directory, basename(name));
  const stat = await lstat(path).catch(() => undefined);
  if (!stat?.isSocket() || stat.uid !== process.getuid?.()) return undefined;
  try {
    return { socket: await openSocket(path), path };
  } catch {
    // The daemon was killed and left its socket file.
    await rm(path, { force: true });
    return undefined;
  }
};

export const openSocket = (path: string): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const socket = connect({ path, allowHalfOpen: true });
    socket.once('error', reject).once('connect', () => {
      socket.off('error', reject);
      resolve(socket);
    });
  });

/** Starts a daemon, which outlives this process. Resolves when it listens, or when it has failed. */
export const startDaemon = ({ command, directory, version, env }: DaemonLocation): Promise<void> =>
  new Promise(resolve => {
    const [file = '', ...args] = command;
    const child = spawn(file, [...args, directory, version], { detached: true, stdio: ['ignore', 'pipe', 'ignore'], cwd: '/', env });
    const finish = (): void => {
      child.stdout.destroy();
      child.unref();
      resolve();
    };
    child.stdout.once('data', finish);
    child.once('error', finish).once('exit', finish);
  });
