import { KplayError } from '../../model/errors.ts';
import { isInRange, pinnedIn } from './version-range.ts';

/** A version of a collection that could be installed. */
export interface Candidate {
  readonly version: string;
  /** A pre-release that nobody asked for: it counts only where its version is named. */
  readonly isOnlyByName?: boolean;
  /** Ranges by name. */
  dependencies(): Promise<Readonly<Record<string, string>>>;
}
/** A collection that somebody needs. */
export interface RequiredCollection {
  readonly name: string;
  readonly range: string;
  /** For messages. */
  readonly by: string;
}
type Chosen<C> = ReadonlyMap<string, C>;

/**
 * One version of each collection that is wanted or depended on, so that all ranges hold. Candidates are tried in the order in which they come, and asked for no
 * sooner; where a later choice finds none, an earlier one is taken back. Fails with E_GALAXY.
 */
export const resolveVersions = async <C extends Candidate>(
  wanted: readonly RequiredCollection[],
  candidatesOf: (name: string) => AsyncIterable<C>,
): Promise<Chosen<C>> => {
  let stuck: readonly RequiredCollection[] | undefined;
  const choose = async (all: readonly RequiredCollection[], settled: number, chosen: Chosen<C>): Promise<Chosen<C> | undefined> => {
    const next = all[settled];
    if (!next) return chosen;
    const before = chosen.get(next.name);
    if (before && isInRange(before.version, next.range)) return await choose(all, settled + 1, chosen);
    const asked = all.filter(({ name }) => name === next.name);
    const pinned = asked.flatMap(({ range }) => pinnedIn(range));
    let isFound = false;
    if (!before)
      for await (const candidate of candidatesOf(next.name)) {
        const { version, isOnlyByName = false } = candidate;
        if (!asked.every(({ range }) => isInRange(version, range)) || (isOnlyByName && !pinned.includes(version))) continue;
        isFound = true;
        const needed = Object.entries(await candidate.dependencies());
        const more = needed.map(([name, range]): RequiredCollection => ({ name, range, by: `${next.name} ${version}` }));
        const found = await choose([...all, ...more], settled + 1, new Map([...chosen, [next.name, candidate]]));
        if (found) return found;
      }
    if (!isFound) stuck ??= asked;
    return undefined;
  };
  const found = await choose(wanted, 0, new Map());
  if (found) return found;
  throw await conflict(stuck ?? [], candidatesOf);
};

const conflict = async (
  asked: readonly RequiredCollection[],
  candidatesOf: (name: string) => AsyncIterable<Candidate>,
): Promise<KplayError> => {
  const name = asked[0]?.name ?? '';
  const versions = new Set<string>();
  for await (const { version } of candidatesOf(name)) versions.add(version);
  if (versions.size === 0) return new KplayError('E_GALAXY', `collection ${name} was not found`, { detail: `for ${asked[0]?.by}` });
  return new KplayError('E_GALAXY', `no version of ${name} satisfies all requirements`, {
    detail: asked.map(({ by, range }) => `${by} requires ${range}`).join('\n'),
    hint: `available versions: ${[...versions].join(', ')}`,
  });
};
