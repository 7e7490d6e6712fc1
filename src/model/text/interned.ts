/**
 * Interns a string, so that equal strings of all hosts share memory and a substring no longer retains its parent. V8 interns property
 * names, and collects unused ones.
 */
export const interned = (text: string): string => {
  const named: Record<string, true> = Object.create(null) as Record<string, true>;
  named[text] = true;
  return Object.keys(named)[0]!;
};
