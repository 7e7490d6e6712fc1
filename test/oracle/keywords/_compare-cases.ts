import { disagreements, unlike } from '../_compare.ts';
import { type Step, toldBy } from '../_told.ts';
import type { Bench, Played } from '../random/_bench.ts';
import { type Case, LAST_PLAY, projectOf } from './_cases.ts';

const PLAYS_PER_RUN = 15;
/** If a task's keyword ends the run, kplay has announced the task already. */
const BANNER = /^only kplay: (PLAY .*|(TASK|HANDLER) .*\))$/;
/** Each tool has its own words for an invalid keyword. */
const FAILURE_TEXT = /^subject on \w+ \(failed\): (msg|results|stdout):/;

/** The events of each play that has started, by the index of its case. */
const playsOf = ({ heard }: Played, cases: readonly Case[]): readonly (readonly Step[])[] => {
  const plays: Step[][] = [];
  const titles = [...cases.map(({ title }) => title), LAST_PLAY];
  for (const step of heard.steps) {
    if (step.type === 'play' && step.name === titles[plays.length]) plays.push([]);
    if (step.type !== 'recap') plays.at(-1)?.push(step);
  }
  return plays;
};

/** What the two tools do differently in each case, by its title. A case that ends a run is followed by a new run. */
export const compareCases = async (bench: Pick<Bench, 'both'>, all: readonly Case[]): Promise<ReadonlyMap<string, readonly string[]>> => {
  const found = new Map<string, readonly string[]>();
  for (let from = 0, size = PLAYS_PER_RUN; from < all.length;) {
    const cases = all.slice(from, from + size);
    const runs = await bench.both(projectOf(cases));
    const plays = runs.map(run => playsOf(run, cases));
    const started = Math.min(...plays.map(({ length }) => length));
    // The run may have ended in the last play that started or just before the next one, so that one runs alone.
    const done = cases.length === 1 ? 1 : started > cases.length ? cases.length : Math.max(0, started - 1);
    for (const [index, { title }] of cases.slice(0, done).entries()) {
      const [ours, theirs] = runs.map(({ heard, files }, tool) => ({
        told: toldBy({ steps: plays[tool]![index] ?? [], exitCode: 0, said: heard.said }),
        files: Object.fromEntries(Object.entries(files).filter(([name]) => name.startsWith(`${index}-`))),
        run: { 'goes on': plays[tool]!.length > index + 1 },
      }));
      const goesOn = theirs!.run['goes on'];
      const lines = [
        ...disagreements(ours!.told, theirs!.told).filter(line => !FAILURE_TEXT.test(line) && (goesOn || !BANNER.test(line))),
        ...unlike('files', ours!.files, theirs!.files),
        ...unlike('run', ours!.run, theirs!.run),
      ];
      found.set(title, lines);
    }
    from += done;
    size = done < cases.length ? 1 : Math.min(size * 2, PLAYS_PER_RUN);
  }
  return found;
};
