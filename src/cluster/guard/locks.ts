import { quorumOf } from '../etcd/quorum.ts';
import type { Clock } from '../../model/clock.ts';
import type { GuardClient, Locks, Peers, Refused } from './guard.ts';

/** How long to wait for another run that holds the permit. */
const LOCK_TIMEOUT_MS = 900_000;
const PAUSE_MS = 400;

export interface LockResult {
  /** Members that a dead run was changing, and whose hosts cannot be reached to confirm that its operation has ended. */
  readonly doubted: ReadonlySet<string>;
  /** Set if too few hosts were reached to rule out a concurrent run. */
  readonly unseen: Refused | undefined;
  /** This run waited for another run, or found the lock of a dead one. */
  readonly hasMetOthers: boolean;
}
/** The locks that this run holds. */
export interface OwnLocks {
  /** The hosts that have this run's lock. While a majority does, no other run can hold the permit. */
  readonly hosts: Set<string>;
  /** Members on whose hosts no other run was active. */
  ended: readonly string[];
}
export interface LockOptions {
  readonly permit: string;
  readonly peers: Peers;
  readonly ask: GuardClient;
  readonly ownLocks: OwnLocks;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly waiting: (reason: string) => void;
  /** Ends the wait for another run early, with a refusal. */
  readonly givesUp?: (reason: string) => Promise<boolean>;
}

/** Removes the locks of killed runs from the hosts of all registered members, if their operations have ended. */
export const removeStaleLocks = async ({ permit, peers, ask }: Pick<LockOptions, 'permit' | 'peers' | 'ask'>): Promise<void> => {
  const ownLocks: OwnLocks = { hosts: new Set(), ended: [] };
  await placeLocks(partsOf(peers), permit, peers.own, ownLocks, ask);
  await releaseLocks(ownLocks, permit, ask);
};

/** Locks the hosts of all registered members. On a conflict with another run, releases its locks and retries. */
export const lock = async (options: LockOptions): Promise<LockResult | Refused> => {
  const { permit, peers, ask, ownLocks, clock, signal, waiting, givesUp } = options;
  const parts = partsOf(peers);
  const needed = quorumOf(peers.hosts.size);
  const until = clock.tick() + LOCK_TIMEOUT_MS;
  for (let hasWaited = false; ; hasWaited = true) {
    const before = new Set(ownLocks.hosts);
    const answers = await placeLocks(parts, permit, peers.own, ownLocks, ask);
    const kept = parts.filter(({ host }, index) => answers[index]?.isKept && before.has(host));
    const reached = parts.filter((_, index) => answers[index] !== undefined);
    const rival = kept.length >= needed ? undefined : answers.flatMap(answer => answer?.live ?? [])[0];
    if (rival === undefined) {
      const gone = answers.flatMap(answer => answer?.dead ?? []).map(({ acting }) => acting);
      return {
        doubted: new Set(gone.filter(name => name !== peers.own && !reached.some(({ part }) => part === name))),
        unseen: reached.length >= needed ? undefined : unreached(permit, peers, reached, needed),
        hasMetOthers: hasWaited || gone.length > 0,
      };
    }
    await releaseLocks(ownLocks, permit, ask);
    const reason = `${rival.by} is working on ${rival.acting}`;
    if (clock.tick() > until || (await givesUp?.(reason))) {
      const hint = 'wait for that run to finish; the lock of a killed run expires when its last command ends';
      return { permit: 'refused', why: reason, hint };
    }
    waiting(`waiting for the ${permit} permit: ${reason}`);
    // Jitter keeps two runs from colliding again.
    await clock.wait(PAUSE_MS * (1 + 3 * Math.random()), signal);
  }
};

interface Part {
  readonly part: string;
  readonly host: string;
}
const partsOf = ({ hosts }: Peers): readonly Part[] => [...hosts].flatMap(([part, host]) => (host === undefined ? [] : [{ part, host }]));

const placeLocks = async (
  parts: readonly Part[],
  permit: string,
  own: string,
  ownLocks: OwnLocks,
  ask: GuardClient,
): Promise<readonly (Locks | undefined)[]> => {
  const answers = await Promise.all(parts.map(({ host }) => ask.lock(host, permit, own)));
  for (const [index, { host }] of parts.entries()) if (answers[index] !== undefined) ownLocks.hosts.add(host);
  ownLocks.ended = parts.filter((_, index) => answers[index]?.live.length === 0).map(({ part }) => part);
  return answers;
};

export const releaseLocks = async ({ hosts, ended }: OwnLocks, permit: string, ask: GuardClient): Promise<void> => {
  await Promise.all([...hosts].map(host => ask.unlock(host, permit, ended)));
  hosts.clear();
};

const unreached = (permit: string, { hosts }: Peers, reached: readonly { readonly part: string }[], needed: number): Refused => {
  const missing = [...hosts].filter(([part]) => !reached.some(each => each.part === part));
  const names = missing.map(([part, host]) => (host === undefined ? `${part} (not in the inventory)` : part)).join(', ');
  return {
    permit: 'refused',
    why: `cannot rule out a concurrent run: ${needed} of ${hosts.size} registered hosts must be reachable over SSH. Unreachable: ${names}`,
    hint: 'add those hosts to the inventory, or restore SSH access to them',
  };
};
