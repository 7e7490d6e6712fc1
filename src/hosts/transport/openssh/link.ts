import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { type Duplex, PassThrough } from 'node:stream';
import { KplayError } from '../../../model/errors.ts';
import type { Channel } from '../../shell/channel.ts';
import { LinkLost } from '../shell/link-lost.ts';
import { spawnChannel } from '../shell/process.ts';
import { duplexOf, forwardThroughProgram } from '../shell/tcp-relay.ts';
import { asOptions, logOptions, quotePath } from './command.ts';
import { attachToMaster, type Master } from './master.ts';

export interface LinkOptions {
  /** What messages call the host. */
  readonly name: string;
  readonly executable: string;
  /** The options for the host, and the host itself. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly logFile: string;
  /** Undefined to use the master that the user's own ControlPath names. */
  readonly controlPath: string | undefined;
}

/** ssh exited before it had logged in. */
export class SshExited extends Error {}

/** How long the master outlives its last client, which only matters if kplay is killed. */
const CONTROL_PERSIST = '5s';
const POLL_MS = 200;
const LOST = 'ssh ended';

/** One login of OpenSSH. Each program and TCP stream is an ssh process that shares the master connection, which the first one starts. */
export class OpensshLink {
  readonly #options: LinkOptions;
  #master: Master | undefined;
  #hasFailed = false;
  constructor(options: LinkOptions) {
    this.#options = options;
  }

  lostReason(): string | undefined {
    return (this.#master ? !this.#master.isAlive() : this.#hasFailed) ? LOST : undefined;
  }

  /** Starts the first program. It has no time limit of kplay's, because the login may wait for the user. Fails with SshExited. */
  async logIn(command: string, signal: AbortSignal): Promise<Channel> {
    const { controlPath, logFile } = this.#options;
    const master = controlPath === undefined ? ['ControlMaster=no'] : ['ControlMaster=auto', `ControlPersist=${CONTROL_PERSIST}`];
    signal.throwIfAborted();
    const channel = await this.#spawn([...logOptions(logFile), ...asOptions(...master)], [command], signal);
    const stderr: Buffer[] = [];
    const onStderr = (chunk: Buffer): void => void stderr.push(chunk);
    channel.stderr.on('data', onStderr);
    const { promise: answered, resolve } = Promise.withResolvers<void>();
    channel.stdout.once('readable', resolve);
    const poll = setInterval(() => controlPath !== undefined && existsSync(controlPath) && resolve(), POLL_MS);
    await Promise.race([answered, channel.closed]);
    clearInterval(poll);
    channel.stdout.off('readable', resolve);
    this.#master = controlPath === undefined ? undefined : await attachToMaster(controlPath);
    if (this.#master === undefined && channel.stdout.readableLength === 0) {
      channel.stdout.resume();
      const status = await channel.closed;
      throw new SshExited(`${await this.#readLog()}${Buffer.concat(stderr).toString()}` || status);
    }
    // The shell's handshake reports this output if the shell does not start.
    channel.stderr.pause().off('data', onStderr);
    return withEarlierStderr(channel, Buffer.concat(stderr));
  }

  start(command: string): Promise<Channel> {
    // The master has set up the forwardings.
    return this.#spawn([...logOptions(this.#options.logFile), ...asOptions('ControlMaster=no', 'ClearAllForwardings=yes')], [command]);
  }

  /** Resolves once the host has connected. */
  async forward(host: string, port: number): Promise<Duplex> {
    const { name } = this.#options;
    const throughProgram = (): Promise<Duplex> => forwardThroughProgram(name, command => this.start(command), host, port);
    if (this.#master === undefined) return throughProgram();
    const logged = (await this.#readLog()).length;
    // Only the debug log reports that the stream is open.
    const channel = await this.#spawn([...asOptions('LogLevel=DEBUG1', 'ControlMaster=no'), '-W', `[${host}]:${port}`], []);
    const isOpen = await new Promise<boolean>(resolve => {
      let log = '';
      channel.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()).includes('master session id') && resolve(true));
      void channel.closed.then(() => resolve(false));
    });
    if (isOpen) return duplexOf(channel);
    channel.close();
    const failure = /open failed: connect failed:? *([^\r\n]*)/.exec((await this.#readLog()).slice(logged));
    if (failure === null) return throughProgram();
    throw new KplayError('E_CONNECT', `${host} port ${port} cannot be reached from ${name}: ${failure[1] || 'connect failed'}.`);
  }

  end(): void {
    this.#master?.terminate();
  }

  /** The host and the command come last, as in Ansible, because wrappers depend on that. */
  async #spawn(options: readonly string[], command: readonly string[], signal?: AbortSignal): Promise<Channel> {
    const { name, executable, args, env, controlPath } = this.#options;
    // Without its master, ssh would silently log in again.
    await this.#master?.ping();
    if (this.lostReason() !== undefined) throw new LinkLost(name, LOST, false);
    const socket = controlPath === undefined ? [] : asOptions(`ControlPath=${quotePath(controlPath)}`);
    const channel = await spawnChannel([executable, '-T', ...options, ...socket, ...args, ...command], { env, ...(signal && { signal }) });
    // ssh exits with 255 when it fails itself. The remote shell never does.
    void channel.closed.then(reason => (this.#hasFailed ||= reason.endsWith(' 255')));
    return channel;
  }

  /** There is no file if ssh rejected its arguments. */
  #readLog(): Promise<string> {
    return readFile(this.#options.logFile, 'utf8').catch(() => '');
  }
}

const withEarlierStderr = (channel: Channel, earlier: Buffer): Channel => {
  const stderr = new PassThrough();
  stderr.write(earlier);
  return { ...channel, stderr: channel.stderr.pipe(stderr) };
};
