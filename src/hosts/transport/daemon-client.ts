import type { Connection } from '../../model/session.ts';
import type { AskPassphrase } from './ssh/key-ring.ts';
import type { Route } from './ssh/route.ts';

/** Connects through the connection daemon, which keeps SSH logins open for later runs. */
export interface DaemonClient {
  /** Reuses a login of the daemon, or opens one. Resolves with undefined if the daemon is unavailable; otherwise fails like any connect. */
  connect(route: Route, keepMs: number, signal: AbortSignal | undefined): Promise<Connection | undefined>;
}

export type CreateDaemonClient = (askPassphrase: AskPassphrase | undefined) => DaemonClient;
