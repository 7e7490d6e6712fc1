import type { Socket } from 'node:net';
import type { Clock } from '../../../model/clock.ts';
import type { Ssh2 } from '../../../hosts/transport/ssh/key-ring.ts';
import { JumpLogins, type LoginHandle, loginOverRoute } from '../../../hosts/transport/ssh/jumps.ts';
import { createLoginContext, type LoginContext } from '../../../hosts/transport/ssh/login.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';
import type { ConnectionPool } from './connection-pool.ts';
import { PoolKeys } from './pool-keys.ts';
import { type ClientMessage, type DaemonMessage, onMessages, serializeError, toLine } from './protocol.ts';

/** A login that belongs to one run for the time being. */
export interface Lease {
  readonly route: Route;
  readonly keepMs: number;
  /** Aborted when the run no longer wants the login. */
  readonly ended: AbortController;
  /** The sockets of the programs and streams that were opened over it. */
  readonly sockets: Set<Socket>;
  key?: string;
  handle?: LoginHandle;
}

interface ServerSessionOptions {
  readonly ssh2: Ssh2;
  readonly clock: Clock;
  readonly pool: ConnectionPool;
}

/**
 * The daemon's side of its session with one run. Decrypted keys, known_hosts as it was read and jump hosts live as long as the session, as
 * they do in a run that connects by itself.
 */
export class ServerSession {
  readonly #socket: Socket;
  readonly #context: LoginContext;
  readonly #pool: ConnectionPool;
  readonly #jumpLogins = new JumpLogins();
  readonly #poolKeys = new PoolKeys();
  readonly #leases = new Map<number, Lease>();
  readonly #passphraseRequests = new Map<string, (passphrase: string | undefined) => void>();

  constructor(socket: Socket, { ssh2, clock, pool }: ServerSessionOptions) {
    this.#socket = socket;
    this.#pool = pool;
    const askPassphrase = (file: string): Promise<string | undefined> =>
      new Promise(resolve => {
        this.#passphraseRequests.set(file, resolve);
        this.#send({ type: 'askPassphrase', file });
      });
    this.#context = createLoginContext(ssh2, clock, askPassphrase);
    onMessages<ClientMessage>(socket, message => this.#onMessage(message));
    socket.on('end', () => socket.destroy());
  }

  lease(id: number): Lease | undefined {
    return this.#leases.get(id);
  }

  /** Called when the run is over. Logins that it did not give back are ended, because something may still run over them. */
  end(): void {
    for (const [id, lease] of this.#leases) this.#endLease(id, lease)?.release();
  }

  #onMessage(message: ClientMessage): void {
    if (message.type === 'login') void this.#login(message.id, message.route, message.keepMs);
    else if (message.type === 'passphrase') this.#passphraseRequests.get(message.file)?.(message.passphrase);
    else this.#giveBack(message.id, message.keep);
  }

  #send(message: DaemonMessage): void {
    if (this.#socket.writable) this.#socket.write(toLine(message));
  }

  async #login(id: number, route: Route, keepMs: number): Promise<void> {
    const lease: Lease = { route, keepMs, ended: new AbortController(), sockets: new Set() };
    const { signal } = lease.ended;
    this.#leases.set(id, lease);
    try {
      lease.key = await this.#poolKeys.keyOf(route);
      const idle = await this.#pool.takeTrusted(lease.key, this.#context.hostKeys);
      await idle?.connection?.closeShells();
      const handle = idle?.handle ?? (await loginOverRoute(route, this.#jumpLogins, this.#context, signal));
      if (signal.aborted) return handle.release();
      lease.handle = handle;
      const { client, lostReason } = handle.login;
      const onClose = (): void => this.#send({ type: 'lost', id, reason: lostReason() ?? '' });
      client.once('close', onClose);
      signal.addEventListener('abort', () => client.off('close', onClose));
      this.#send({ type: 'loggedIn', id, isReused: idle !== undefined });
    } catch (error) {
      this.#leases.delete(id);
      this.#send({ type: 'failed', id, error: serializeError(error) });
    }
  }

  #giveBack(id: number, keep: boolean): void {
    const lease = this.#leases.get(id);
    const handle = lease && this.#endLease(id, lease);
    if (lease?.key !== undefined && handle) this.#pool.giveBack(lease.key, handle, keep ? lease.keepMs : undefined);
  }

  /** Returns the lease's login, if there is one already. */
  #endLease(id: number, { ended, sockets, handle }: Lease): LoginHandle | undefined {
    this.#leases.delete(id);
    ended.abort();
    for (const socket of sockets) socket.destroy();
    return handle;
  }
}
