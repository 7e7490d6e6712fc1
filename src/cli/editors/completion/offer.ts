/** One way to go on. */
export interface Candidate {
  readonly name: string;
  readonly about?: string;
  /** More of the word follows, as after a folder: no space is put behind it. */
  readonly isUnfinished?: boolean;
}

/** What may take the place of `typed`, which is the end of the word at the cursor. */
export interface Offer {
  readonly typed: string;
  readonly candidates: readonly Candidate[];
}

export const named = (names: Iterable<string>, about?: string): readonly Candidate[] =>
  Array.from(names, name => ({ name, ...(about !== undefined && { about }) }));

/**
 * Those that begin with what is typed, each once. The `rare` ones would be in the way, so they come only where a beginning fits nothing else. No control
 * character gets to the terminal.
 */
export const offer = (typed: string, usual: readonly Candidate[], rare: readonly Candidate[] = []): Offer => {
  const fitting = (all: readonly Candidate[]): readonly Candidate[] =>
    all.filter(({ name }) => name !== '' && name.startsWith(typed) && !/\p{Cc}/u.test(name));
  const found = fitting(usual);
  const chosen = found.length > 0 || typed === '' ? found : fitting(rare);
  return { typed, candidates: [...new Map(chosen.map(candidate => [candidate.name, candidate])).values()] };
};
