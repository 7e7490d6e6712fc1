import { expect, test, vi } from 'vitest';
import { Chance, type Off, simulate } from './_runs.ts';

/** KPLAY_MODEL_RUNS=100000 looks further; KPLAY_MODEL_FROM elsewhere. */
const RUNS = Number(process.env['KPLAY_MODEL_RUNS'] ?? 1_000);
const FROM = Number(process.env['KPLAY_MODEL_FROM'] ?? 1);

/** The first simulation that breaks a law. */
const search = async (off: readonly Off[], runs: number, from = 1, law = ''): Promise<string | undefined> => {
  const random = vi.spyOn(Math, 'random');
  for (let seed = from; seed < from + runs; seed++) {
    const chance = new Chance(seed);
    random.mockImplementation(() => chance.below(1_000) / 1_000);
    const broken = await simulate(seed, new Set(off));
    if (broken?.law.startsWith(law)) return `${broken.law}: ${broken.what} (seed ${seed})`;
  }
  return undefined;
};

test(
  'no act of any run leaves fewer healthy voters than a quorum, and none is refused that could be seen to be harmless',
  { timeout: 3_600_000 },
  async () => {
    expect(await search([], RUNS, FROM)).toBeUndefined();
  },
);

test.for<[remedy: Off, law: string]>([
  ['alarms', 'needless refusal'],
  ['learners', 'needless refusal'],
  ['users', 'needless refusal'],
  ['processes', 'quorum'],
  ['locks', 'quorum'],
  ['acts', 'quorum'],
  ['again', 'quorum'],
  ['pacing', 'quorum'],
])('without what was learnt of %s the model finds the fault again', async ([remedy, law]) => {
  expect(await search([remedy], 20_000, 1, law)).toContain(law);
});
