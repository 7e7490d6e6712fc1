import type { GuardClient, Guard, Verdict } from '../../../src/cluster/guard/guard.ts';
import { SimulatedTime } from './_time.ts';
import { type Part, type Shape, type State, World } from './_world.ts';

/** Parts by name and state; one whose name ends in `+` is a learner, and in `!` corrupt. */
export const still = (guard: Shape['guard'], parts: Readonly<Record<string, State>>, more: Partial<Shape> = {}) => {
  const time = new SimulatedTime();
  const all = Object.entries(parts).map(([name, state]): Part => {
    const host = name.replace(/[+!]$/, '');
    return { host, state, isLearner: name.endsWith('+'), isCorrupt: name.endsWith('!'), befellAt: -1, roseAt: -1 };
  });
  const world = new World(time, { guard, parts: all, alarm: false, auth: false, gateway: true, renamed: false, ...more });
  const ask = world.senses(
    'run',
    all.map(({ host }) => host),
    () => 0,
  );
  const assess = (by: Guard, host: string, seeing: Partial<GuardClient> = {}, doubted: readonly string[] = []): Promise<Verdict> =>
    time.until(by.assess(host, by.group, { ...ask, ...seeing }, new Set(doubted)));
  return { world, time, ask, assess };
};
