import { type Member, memberTitle } from './responses.ts';

/** The votes needed among this many voting members: https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** How many of the voting members may fail without a loss of quorum. */
export const failuresTolerated = (voters: number): number => voters - quorumOf(voters);

/** The members, and whether each is healthy. */
export type Health = ReadonlyMap<Member, boolean>;

export const votersOf = (health: Health): readonly Member[] => [...health.keys()].filter(({ isLearner }) => !isLearner);
export const unhealthyOf = (members: readonly Member[], health: Health): readonly Member[] =>
  members.filter(one => health.get(one) !== true);

const titles = (members: readonly Member[]): string => members.map(memberTitle).join(', ');

export interface Refusal {
  readonly why: string;
  readonly hint: string;
}

/** Why this member must not be removed; undefined if it may be. A learner has no vote, so the quorum does not need it. */
export const whyNotRemove = (member: Member, health: Health, force: boolean): Refusal | undefined => {
  if (member.isLearner) return undefined;
  const rest = votersOf(health).filter(other => other !== member);
  const down = unhealthyOf(rest, health);
  if (rest.length === 0) return { why: 'it is the only voting member', hint: 'to remove the whole cluster, run teardown.yaml' };
  if (rest.length - down.length < quorumOf(rest.length))
    return {
      why:
        `${rest.length} members would be left, of which ${quorumOf(rest.length)} must be healthy: ` +
        `${titles(down)} ${down.length > 1 ? 'are' : 'is'} down`,
      hint: `recover ${titles(down)} first`,
    };
  if (rest.length === 1 && !force)
    return { why: 'a single member would be left, which tolerates no failure', hint: 'add another member first, or set force: true' };
  return undefined;
};

/** Why no member may be added now; undefined if one may. A new member raises the quorum before it can vote. */
export const whyNotAdd = (health: Health): Refusal | undefined => {
  const learner = [...health.keys()].find(({ isLearner }) => isLearner);
  if (learner !== undefined)
    return {
      why: `${memberTitle(learner)} is still a learner`,
      hint: `promote ${memberTitle(learner)} or remove it first: members are added one at a time`,
    };
  const down = unhealthyOf(votersOf(health), health);
  if (down.length === 0) return undefined;
  return {
    why: `${titles(down)} ${down.length > 1 ? 'are' : 'is'} not healthy`,
    hint: `recover ${titles(down)} first, or remove members that are permanently lost`,
  };
};
