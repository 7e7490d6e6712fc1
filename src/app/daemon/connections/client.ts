import type { Socket } from 'node:net';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Connection } from '../../../model/session.ts';
import type { AskPassphrase } from '../../../hosts/transport/ssh/credentials.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';
import { ClientSession, KeeperGone } from './client-session.ts';
import { connectToKeeper, ensurePrivateFolder, type KeeperLocation, startKeeper } from './location.ts';

/** Connects over logins that a keeper keeps for later runs. */
export interface KeeperClient {
  /** Reuses a kept login, or makes one that will be kept. Resolves with undefined if none can be kept; fails as any other connect does. */
  connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection | undefined>;
}

interface KeeperClientOptions {
  readonly location: () => KeeperLocation;
  readonly clock: Clock;
  readonly askPassphrase?: AskPassphrase;
  /** Called once if connections cannot be kept, which does not stop the run. */
  readonly warn: (message: string) => void;
}

/** The client of a keeper in another process. It looks for a keeper, or starts one, when the first connection is needed. */
export class SocketKeeperClient implements KeeperClient {
  readonly #options: KeeperClientOptions;
  readonly #passphrases = new Map<string, Promise<string | undefined>>();
  #session: Promise<ClientSession | undefined> | undefined;
  constructor(options: KeeperClientOptions) {
    this.#options = options;
  }

  async connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection | undefined> {
    const session = await (this.#session ??= this.#startSession());
    try {
      return await session?.connect(route, keepMs, signal);
    } catch (error) {
      if (error instanceof KeeperGone) return undefined;
      throw error;
    }
  }

  /** Asks once for each file, however many sessions the run has with the keeper. */
  #askPassphrase(file: string): Promise<string | undefined> {
    const passphrase = this.#passphrases.get(file) ?? Promise.resolve(this.#options.askPassphrase?.(file));
    this.#passphrases.set(file, passphrase);
    return passphrase;
  }

  async #startSession(): Promise<ClientSession | undefined> {
    const { clock, warn } = this.#options;
    const keeper = await this.#findKeeper().catch((error: unknown) => {
      if (!(error instanceof KplayError)) throw error;
      warn(`connections are not kept: ${error.message} ${error.hint ?? ''}`.trimEnd());
    });
    if (!keeper) return undefined;
    return new ClientSession({
      ...keeper,
      clock,
      askPassphrase: file => this.#askPassphrase(file),
      onEnd: () => (this.#session = undefined),
    });
  }

  async #findKeeper(): Promise<{ socket: Socket; path: string }> {
    const location = this.#options.location();
    ensurePrivateFolder(location.folder);
    const keeper = (await connectToKeeper(location)) ?? (await startKeeper(location).then(() => connectToKeeper(location)));
    if (keeper) return keeper;
    throw new KplayError('E_CONNECT', `No keeper answers in ${location.folder}.`);
  }
}
