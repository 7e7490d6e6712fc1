import { quorumOf } from '../etcd/quorum.ts';
import type { Clock } from '../../model/clock.ts';
import type { GuardClient, Claims, Peers, Refused } from './guard.ts';

/** How long another run is waited for that holds the permit. */
const RIVAL_MS = 900_000;
const PAUSE_MS = 400;

export interface ClaimResult {
  /** Parts on which a run was at work that is gone, and whose hosts cannot be asked whether its act has ended. */
  readonly doubted: ReadonlySet<string>;
  /** Why another run may be at work all the same. */
  readonly unseen: Refused | undefined;
  /** Another run was waited for, or has died at work. */
  readonly hasMetOthers: boolean;
}
/** What this run has laid. */
export interface OwnClaims {
  /** Hosts that carry its claim. While most do, nobody else can hold the permit: others only ask for it. */
  readonly hosts: Set<string>;
  /** Parts on whose hosts no other run was at work. */
  ended: readonly string[];
}
export interface ClaimOptions {
  readonly permit: string;
  readonly peers: Peers;
  readonly ask: GuardClient;
  readonly ownClaims: OwnClaims;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly waiting: (reason: string) => void;
  /** Ends the wait for another run early, with a refusal. */
  readonly givesUp?: (reason: string) => Promise<boolean>;
}

/** Takes away what killed runs have left on the hosts of all registered parts, where their acts have ended. */
export const removeStaleClaims = async ({ permit, peers, ask }: Pick<ClaimOptions, 'permit' | 'peers' | 'ask'>): Promise<void> => {
  const ownClaims: OwnClaims = { hosts: new Set(), ended: [] };
  await placeClaims(partsOf(peers), permit, peers.own, ownClaims, ask);
  await withdraw(ownClaims, permit, ask);
};

/** Lays this run's claim on the hosts of all registered parts. Whoever meets another one's withdraws, and tries again. */
export const claim = async (options: ClaimOptions): Promise<ClaimResult | Refused> => {
  const { permit, peers, ask, ownClaims, clock, signal, waiting, givesUp } = options;
  const parts = partsOf(peers);
  const needed = quorumOf(peers.hosts.size);
  const until = clock.tick() + RIVAL_MS;
  for (let hasWaited = false; ; hasWaited = true) {
    const before = new Set(ownClaims.hosts);
    const answers = await placeClaims(parts, permit, peers.own, ownClaims, ask);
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
    await withdraw(ownClaims, permit, ask);
    const reason = `${rival.by} is at work on ${rival.acting}`;
    if (clock.tick() > until || (await givesUp?.(reason))) {
      const hint = 'wait until it is done; what is left of a run that was killed ends with its last act';
      return { permit: 'refused', why: reason, hint };
    }
    waiting(`waits for the ${permit} permit: ${reason}`);
    // Two who met must not meet again.
    await clock.wait(PAUSE_MS * (1 + 3 * Math.random()), signal);
  }
};

interface Part {
  readonly part: string;
  readonly host: string;
}
const partsOf = ({ hosts }: Peers): readonly Part[] => [...hosts].flatMap(([part, host]) => (host === undefined ? [] : [{ part, host }]));

const placeClaims = async (
  parts: readonly Part[],
  permit: string,
  own: string,
  ownClaims: OwnClaims,
  ask: GuardClient,
): Promise<readonly (Claims | undefined)[]> => {
  const answers = await Promise.all(parts.map(({ host }) => ask.claim(host, permit, own)));
  for (const [index, { host }] of parts.entries()) if (answers[index] !== undefined) ownClaims.hosts.add(host);
  ownClaims.ended = parts.filter((_, index) => answers[index]?.live.length === 0).map(({ part }) => part);
  return answers;
};

export const withdraw = async ({ hosts, ended }: OwnClaims, permit: string, ask: GuardClient): Promise<void> => {
  await Promise.all([...hosts].map(host => ask.unclaim(host, permit, ended)));
  hosts.clear();
};

const unreached = (permit: string, { hosts }: Peers, reached: readonly { readonly part: string }[], needed: number): Refused => {
  const missing = [...hosts].filter(([part]) => !reached.some(each => each.part === part));
  const names = missing.map(([part, host]) => (host === undefined ? `${part} (not in the inventory)` : part)).join(', ');
  return {
    permit: 'refused',
    why: `whether another run is at work cannot be seen: of ${hosts.size} registered hosts ${needed} must be reached over SSH, and these are not: ${names}`,
    hint: 'put them into the inventory, or bring their SSH back',
  };
};
