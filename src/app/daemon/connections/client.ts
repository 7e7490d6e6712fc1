import type { Socket } from 'node:net';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Connection } from '../../../model/session.ts';
import type { AskPassphrase } from '../../../hosts/transport/ssh/key-ring.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';
import { ClientSession, DaemonGone } from './client-session.ts';
import { connectToDaemon, ensurePrivateDirectory, type DaemonLocation, startDaemon } from './location.ts';
import type { DaemonClient } from '../../../hosts/transport/daemon-client.ts';

interface DaemonClientOptions {
  readonly location: () => DaemonLocation;
  readonly clock: Clock;
  readonly askPassphrase: AskPassphrase | undefined;
  /** Called once if connections cannot be kept, which does not stop the run. */
  readonly warn: (message: string) => void;
}

/** The client of a daemon in another process. It looks for a daemon, or starts one, when the first connection is needed. */
export class SocketDaemonClient implements DaemonClient {
  readonly #options: DaemonClientOptions;
  readonly #passphrases = new Map<string, Promise<string | undefined>>();
  #session: Promise<ClientSession | undefined> | undefined;
  constructor(options: DaemonClientOptions) {
    this.#options = options;
  }

  async connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection | undefined> {
    const session = await (this.#session ??= this.#startSession());
    try {
      return await session?.connect(route, keepMs, signal);
    } catch (error) {
      if (error instanceof DaemonGone) return undefined;
      throw error;
    }
  }

  /** Asks once for each file, however many sessions the run has with the daemon. */
  #askPassphrase(file: string): Promise<string | undefined> {
    const passphrase = this.#passphrases.get(file) ?? Promise.resolve(this.#options.askPassphrase?.(file));
    this.#passphrases.set(file, passphrase);
    return passphrase;
  }

  async #startSession(): Promise<ClientSession | undefined> {
    const { clock, warn } = this.#options;
    const daemon = await this.#findDaemon().catch((error: unknown) => {
      if (!(error instanceof KplayError)) throw error;
      warn(`persistent connections are disabled: ${error.message} ${error.hint ?? ''}`.trimEnd());
    });
    if (!daemon) return undefined;
    return new ClientSession({
      ...daemon,
      clock,
      askPassphrase: file => this.#askPassphrase(file),
      onEnd: () => (this.#session = undefined),
    });
  }

  async #findDaemon(): Promise<{ socket: Socket; path: string }> {
    const location = this.#options.location();
    ensurePrivateDirectory(location.directory);
    const daemon = (await connectToDaemon(location)) ?? (await startDaemon(location).then(() => connectToDaemon(location)));
    if (daemon) return daemon;
    throw new KplayError('E_CONNECT', `No connection daemon responds in ${location.directory}.`);
  }
}
