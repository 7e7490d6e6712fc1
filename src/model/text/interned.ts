/**
 * The same text, for keeping: equal ones of all hosts are one in memory, and a part of a long answer no longer holds all of that. V8 does this with the names of
 * properties, and forgets those that nobody uses.
 */
export const interned = (text: string): string => {
  const named: Record<string, true> = Object.create(null) as Record<string, true>;
  named[text] = true;
  return Object.keys(named)[0]!;
};
