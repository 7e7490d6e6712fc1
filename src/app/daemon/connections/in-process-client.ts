import { isDeepStrictEqual } from 'node:util';
import type { Connection } from '../../../model/session.ts';
import { connectionOver, type ReusableConnection, withTimeout } from '../../../hosts/transport/connection.ts';
import { JumpLogins, type LoginHandle, loginOverRoute } from '../../../hosts/transport/ssh/jumps.ts';
import type { LoginContext } from '../../../hosts/transport/ssh/login.ts';
import type { Route } from '../../../hosts/transport/ssh/route.ts';
import { linkOver } from '../../../hosts/transport/ssh/ssh.ts';
import type { DaemonClient } from '../../../hosts/transport/daemon-client.ts';
import type { ConnectionPool, IdleConnection } from './connection-pool.ts';
import { PoolKeys } from './pool-keys.ts';

/** The client for a command that the daemon runs itself. It uses the connection pool directly, so no streams are relayed. */
export class InProcessDaemonClient implements DaemonClient {
  readonly #pool: ConnectionPool;
  readonly #context: LoginContext;
  readonly #jumpLogins = new JumpLogins();
  readonly #poolKeys = new PoolKeys();
  constructor(pool: ConnectionPool, context: LoginContext) {
    this.#pool = pool;
    this.#context = context;
  }

  /** Tries idle connections until one responds, and logs in again if there is none. */
  async connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection> {
    for (;;) {
      const key = await this.#poolKeys.keyOf(route);
      const idle = await this.#pool.takeTrusted(key, this.#context.hostKeys);
      const handle = idle?.handle ?? (await loginOverRoute(route, this.#jumpLogins, this.#context, signal));
      try {
        const connection = idle ? await this.#reuse(route, idle) : await this.#connectOver(route, handle);
        return this.#withGiveBack(connection, handle, key, keepMs, route.env);
      } catch (error) {
        this.#pool.giveBack(key, handle, undefined);
        if (idle === undefined) throw error;
      }
    }
  }

  /** When the connection is closed, the pool gets it back, so that the next run can also use the login user's shell. */
  #withGiveBack(
    { target, run, forward, prepareForReuse, closeShells }: ReusableConnection,
    handle: LoginHandle,
    key: string,
    keepMs: number,
    env: Route['env'],
  ): Connection {
    const close = async (keep = false): Promise<void> => {
      const isReusable = keep && (await prepareForReuse());
      if (isReusable) return this.#pool.add(key, { handle, connection, env }, keepMs);
      await closeShells();
      this.#pool.giveBack(key, handle, undefined);
    };
    const connection: ReusableConnection = { target, run, forward, prepareForReuse, closeShells, close };
    return connection;
  }

  /** Gives an idle connection as much time to answer as a new login may take. */
  #reuse(route: Route, { handle, connection, env }: IdleConnection): Promise<ReusableConnection> {
    return withTimeout(
      this.#context.clock,
      route.target.timeoutMs,
      () => handle.login.end(),
      async () => {
        if (connection && isDeepStrictEqual(env, route.env)) {
          await connection.run({ script: ':' });
          return connection;
        }
        await connection?.closeShells();
        return await this.#connectOver(route, handle);
      },
    );
  }

  #connectOver(route: Route, { login }: LoginHandle): Promise<ReusableConnection> {
    return connectionOver({ ...linkOver(route, login, this.#context.clock), end: () => undefined });
  }
}
