import type { Duplex } from 'node:stream';
import type { Clock } from './clock.ts';
import type { Probes } from './probe.ts';

/** A task's access to an API: through the connection to its host, as its user, for the duration of the task. */
export interface ApiTunnel {
  /** The run's id. */
  readonly run: string;
  /** The task's host, as messages call it. */
  readonly host: string;
  readonly clock: Clock;
  /** Aborted when the run is interrupted or the task's time is up, with a KplayError as reason. */
  readonly signal: AbortSignal;
  /** A TCP stream opened from the host. */
  connect(host: string, port: number): Promise<Duplex>;
  /** Runs probes on the host now. */
  observe<Seen>(probes: Probes<Seen>): Promise<Seen>;
  /** Reports what the task is waiting for. */
  waiting(reason: string): void;
}
