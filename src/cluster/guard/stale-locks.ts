import { removeStaleLocks } from './locks.ts';
import type { GuardClient } from './guard.ts';
import type { RequiredPermit } from './required-permits.ts';

/** A guard that covered operations of this run, whether or not they needed its permit. */
export interface GuardUse extends Pick<RequiredPermit, 'guard' | 'group' | 'on'> {
  readonly ask: () => GuardClient;
}

/** Removes the locks of killed runs at the end of a run, even one that needed no permit. Opens no new SSH connection for that. */
export const cleanUpLocks = async (all: Iterable<GuardUse>, isReached: (host: string) => boolean): Promise<void> => {
  for (const { guard, group, on, ask: begin } of all) {
    const ask = begin();
    const hosts = ask.hostsOf(group).filter(isReached);
    const locked = await Promise.all(hosts.map(host => ask.isLocked(host, guard.name)));
    if (!locked.includes(true)) continue;
    const said = await guard.assess(on, group, ask);
    const verdict = said.permit === 'unsettled' ? said.otherwise : said;
    if (verdict.permit !== 'not needed' && verdict.peers) await removeStaleLocks({ permit: guard.name, peers: verdict.peers, ask });
  }
};
