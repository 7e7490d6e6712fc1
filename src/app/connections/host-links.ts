import { Addresses, becomeOf } from '../../engine/remote/address.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import type { Connection, Connector, Response } from '../../model/session.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Io } from '../io.ts';
import { tunnelOver } from './api-tunnel.ts';
import type { Settings } from '../settings/settings.ts';
import { connectionDefaults, connectorOf } from './connector.ts';

export interface HostLink {
  run(script: string, timeoutMs: number): Promise<Response>;
  tunnel(): Promise<ApiTunnel>;
}

const noKeyword = (): undefined => undefined;

/** Connections to hosts outside of a play. Each opens on first use, and reopens after a failure. */
export class HostLinks implements AsyncDisposable {
  readonly #connector: Connector;
  readonly #addresses: Addresses;
  readonly #signal: AbortSignal;
  readonly #open = new Map<string, Connection>();

  constructor(settings: Settings, io: Io) {
    this.#connector = connectorOf(settings, io);
    this.#addresses = new Addresses(connectionDefaults(settings));
    this.#signal = io.signal;
  }

  to(host: string, scope: Scope): HostLink {
    const signal = this.#signal;
    const address = this.#addresses.of(host, scope, noKeyword, undefined);
    const become = becomeOf(scope, noKeyword, this.#addresses.defaults, address);
    const connect = async (): Promise<Connection> => {
      const connection = this.#open.get(host) ?? (await this.#connector.connect(address, signal));
      this.#open.set(host, connection);
      return connection;
    };
    return {
      tunnel: async () => tunnelOver(await connect(), { host, become, signal }),
      run: async (script, timeoutMs) => {
        const connection = await connect();
        try {
          return await connection.run({ script, signal, timeoutMs, ...(become && { become }) });
        } catch (error) {
          this.#open.delete(host);
          await connection.close();
          throw error;
        }
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#open.values().map(connection => connection.close()));
  }
}
