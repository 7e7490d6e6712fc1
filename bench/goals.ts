import { type Case, FLOOR, net, OWN, row, times } from './table.ts';

/** One thing that was set out to be reached, and what was. */
export interface Goal {
  readonly what: string;
  readonly goal: string;
  readonly reached: string;
  readonly met: boolean;
}

type Tell = (value: number) => string;
export const atMost = (what: string, value: number, limit: number, tell: Tell): Goal => ({
  what,
  goal: `≤ ${tell(limit)}`,
  reached: tell(value),
  met: value <= limit,
});
export const atLeast = (what: string, value: number, limit: number, tell: Tell): Goal => ({
  what,
  goal: `≥ ${tell(limit)}`,
  reached: tell(value),
  met: value >= limit,
});

const KEPT = `${OWN}, kept connections`;
/** By the name of a case: how many times the first tool's time the second one's is, at least or at most. */
const RATIOS: Readonly<Record<string, readonly (readonly [one: string, other: string, bound: typeof atMost, limit: number])[]>> = {
  'files-first': [
    [FLOOR, OWN, atMost, 1.8],
    [OWN, 'ansible, 20 forks', atLeast, 75],
    [OWN, 'mitogen', atLeast, 20],
    [OWN, 'pyinfra', atLeast, 10],
  ],
  'files-converged': [
    [FLOOR, OWN, atMost, 1.2],
    [FLOOR, KEPT, atMost, 0.5],
    [KEPT, 'ansible, 20 forks', atLeast, 250],
  ],
  'mixed-converged': [
    [OWN, 'ansible, 20 forks', atLeast, 40],
    [OWN, 'mitogen', atLeast, 12],
    [OWN, 'pyinfra', atLeast, 4],
  ],
  'mixed-first': [
    [OWN, 'ansible, 20 forks', atLeast, 25],
    [OWN, 'mitogen', atLeast, 8],
    [OWN, 'pyinfra', atLeast, 5],
  ],
  'loops-converged': [[OWN, 'ansible, 20 forks', atLeast, 200]],
  'modules-converged': [
    [KEPT, 'ansible, 20 forks', atLeast, 10],
    [OWN, 'ansible, 20 forks', atLeast, 10],
    [OWN, 'mitogen', atLeast, 2],
  ],
  facts: [[OWN, 'ansible, 20 forks', atLeast, 20]],
};

/** Of a case's goals those whose tools were measured. */
export const goalsOf = (of: Case): readonly Goal[] =>
  (RATIOS[of.name] ?? []).flatMap(([one, other, bound, limit]) => {
    const [base, over] = [one, other].map(name => of.rows.find(({ tool }) => tool === name));
    return base && over ? [bound(`${of.title}: ${other} over ${one}`, net(of, over) / net(of, base), limit, times)] : [];
  });

/** A line that Markdown does not show: a page says by itself what it holds. */
export const goalsLine = (goals: readonly Goal[]): string => `<!-- goals ${JSON.stringify(goals)} -->`;
export const goalsIn = (text: string): readonly Goal[] =>
  [...text.matchAll(/^<!-- goals (\[.*\]) -->$/gm)].flatMap(([, goals = '[]']) => JSON.parse(goals) as readonly Goal[]);

export const goalsTable = (goals: readonly Goal[]): string =>
  [
    ['what', 'goal', 'reached', ''],
    ['---', '---:', '---:', '---'],
    ...goals.map(({ what, goal, reached, met }) => [what, goal, reached, met ? '' : 'missed']),
  ]
    .map(row)
    .join('\n');
