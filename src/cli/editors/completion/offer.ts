/** One completion. */
export interface Candidate {
  readonly name: string;
  readonly about?: string;
  /** The word continues, as after a directory, so no space is appended. */
  readonly isUnfinished?: boolean;
}

/** The completions for `typed`, which is the end of the word at the cursor. */
export interface Offer {
  readonly typed: string;
  readonly candidates: readonly Candidate[];
}

export const named = (names: Iterable<string>, about?: string): readonly Candidate[] =>
  Array.from(names, name => ({ name, ...(about !== undefined && { about }) }));

/**
 * The candidates that start with `typed`, without duplicates or control characters. `rare` ones are offered only if something was typed and
 * no other matches.
 */
export const offer = (typed: string, usual: readonly Candidate[], rare: readonly Candidate[] = []): Offer => {
  const fitting = (all: readonly Candidate[]): readonly Candidate[] =>
    all.filter(({ name }) => name !== '' && name.startsWith(typed) && !/\p{Cc}/u.test(name));
  const found = fitting(usual);
  const chosen = found.length > 0 || typed === '' ? found : fitting(rare);
  return { typed, candidates: [...new Map(chosen.map(candidate => [candidate.name, candidate])).values()] };
};
