import type { Clock } from '../../model/clock.ts';
import type { OwnLocks } from './locks.ts';
import type { GuardClient, Granted } from './guard.ts';
import type { Groups, IntendedAct, RequiredPermit } from './required-permits.ts';
import type { GuardUse } from './stale-locks.ts';

/** How long a member may take to recover. */
export const GATE_MS = 120_000;
/** How long a state that may be transient, such as an election, is rechecked. */
export const SETTLE_MS = 10_000;
export const PAUSE_MS = 500;

/** An operation that may stop a member. */
export interface Act extends IntendedAct {
  readonly ask: GuardClient;
  /** Reports what it waits for. */
  readonly waiting: (reason: string) => void;
}
/** A permit that a task's host holds for the target host. */
export interface HeldPermit extends RequiredPermit {
  readonly ask: GuardClient;
  /** The result of the latest assessment. */
  granted: Granted;
  readonly ownLocks: OwnLocks;
  /** Admits the next host in the queue. */
  readonly free: () => void;
  /** The permit was granted before the run was interrupted, and the health check uses the baseline from then. */
  readonly isRetaken?: true;
  /** Set if a paced action has stopped the member: waits until it recovers, or throws E_GUARD. */
  readonly recovery?: (waiting: (reason: string) => void) => Promise<void>;
}

/** A permit whose health check is still pending, as the journal stores it. */
export interface OwedPermit extends Pick<Granted, 'down' | 'idle'> {
  readonly guard: string;
  readonly group: string;
  readonly on: string;
}
/** Persists permits, so that a resumed run can finish their health checks. */
export interface PermitLedger {
  granted(host: string, permit: OwedPermit): void;
  healthy(permit: Pick<OwedPermit, 'guard' | 'on'>): void;
  /** The pending permits of the interrupted run, except those that were granted again. */
  owed(): readonly OwedPermit[];
}

export interface PermitOptions extends Groups {
  /** Shared by the whole run, by guard and group. */
  readonly guardsUsed: Map<string, GuardUse>;
  /** `guard@host`: the refusals that the user overrides with --override. */
  readonly overrides: ReadonlySet<string>;
  readonly onOverride: (message: string) => void;
  readonly ledger?: PermitLedger | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Lets a host run ahead of the others, and makes it rejoin them. */
  readonly alone: { detach(host: string): void; attach(host: string): void };
}
