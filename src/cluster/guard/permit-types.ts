import type { Clock } from '../../model/clock.ts';
import type { OwnClaims } from './claiming.ts';
import type { GuardClient, Granted } from './guard.ts';
import type { Groups, IntendedAct, RequiredPermit } from './required-permits.ts';
import type { GuardUse } from './stale-claims.ts';

/** How long a member may take to come back. */
export const GATE_MS = 120_000;
/** How long what may be passing, such as an election, is checked again. */
export const SETTLE_MS = 10_000;
export const PAUSE_MS = 500;

/** An act that may take something down. */
export interface Act extends IntendedAct {
  readonly ask: GuardClient;
  /** Reports what it waits for. */
  readonly waiting: (reason: string) => void;
}
/** A permit, as a task's host has it for the host that is acted on. */
export interface HeldPermit extends RequiredPermit {
  readonly ask: GuardClient;
  /** As it was last asked for. */
  granted: Granted;
  readonly ownClaims: OwnClaims;
  /** Lets the next host in. */
  readonly free: () => void;
  /** A run that was cut off got it: what was in service then counts. */
  readonly isRetaken?: true;
  /** Set where a paced action has taken the member down: waits until it is back, or throws E_GUARD. */
  readonly recovery?: (waiting: (reason: string) => void) => Promise<void>;
}

/** A permit whose host has yet to be seen healthy, as a journal keeps it. */
export interface OwedPermit extends Pick<Granted, 'down' | 'idle'> {
  readonly guard: string;
  readonly group: string;
  readonly on: string;
}
/** Keeps permits beyond the end of a run. */
export interface PermitLedger {
  granted(host: string, permit: OwedPermit): void;
  healthy(permit: Pick<OwedPermit, 'guard' | 'on'>): void;
  /** Those of the run that is resumed, unless they were taken again. */
  owed(): readonly OwedPermit[];
}

export interface PermitOptions extends Groups {
  /** Of the whole run, by guard and group. */
  readonly guardsUsed: Map<string, GuardUse>;
  /** `guard@host`: refusals that somebody has taken upon themselves. */
  readonly overrides: ReadonlySet<string>;
  readonly onOverride: (message: string) => void;
  readonly ledger?: PermitLedger | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** The host goes on alone, or rejoins the others. */
  readonly alone: { detach(host: string): void; attach(host: string): void };
}
