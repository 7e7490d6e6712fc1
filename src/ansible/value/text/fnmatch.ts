/**
 * A shell pattern as Python's fnmatch reads it: `*`, `?`, `[set]` and `[!set]`, for the whole text. A range that goes backwards holds nothing, and what has
 * no end is no set.
 */
export const fnmatch = (pattern: string): RegExp => {
  const source = pattern.replace(/\[(!?)(\]?[^\]]*)\]|[^]/gu, (part, negated?: string, set?: string) => {
    if (set) {
      const forward = set.replace(/([^])-([^])/gu, (range, from: string, to: string) => (from > to ? '' : range));
      return `[${negated ? '^' : ''}${forward.replace(/[\\[\]^]/g, '\\$&')}]`;
    }
    if (part === '*') return '.*';
    return part === '?' ? '.' : part.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  });
  return new RegExp(`^(?:${source})$`, 'su');
};
