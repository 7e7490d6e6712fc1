import type { Match, TextIndex } from './text-index.ts';

/** After a longer match the search goes on from its middle, so that repetitive text is compared at most twice. */
const MAX_RESCANNED = 32;
/** How YAML folds a scalar in double quotes and in other styles, and how base64 and PEM wrap. */
const LINE_BREAK = /\\\n *(?:\\(?= ))?|\r?\n */g;
/** libyaml folds at the first of two spaces in double quotes, and escapes the second. In other styles that backslash is content. */
const ESCAPED_SPACE = /\n +\\(?= )/;
const QUOTED_LINE_BREAK = new RegExp(`${ESCAPED_SPACE.source}|${LINE_BREAK.source}`, 'g');

/** The parts of a text that hold entries, in order and without overlap. A part that is not exactly one entry has no `entry`. */
export const spansIn = (index: TextIndex, text: string, flags: number): readonly Match[] => {
  if (!index.hasAny(flags)) return [];
  const spans = merged(matchesIn(index, text, flags));
  const isCovered = spans[0]?.start === 0 && spans[0].end === text.length;
  if (isCovered || !text.includes('\n')) return spans;
  const breaks = ESCAPED_SPACE.test(text) ? [LINE_BREAK, QUOTED_LINE_BREAK] : [LINE_BREAK];
  const wrapped = breaks.flatMap(pattern => wrappedMatches(index, text, flags, pattern));
  return wrapped.length === 0 ? spans : merged([...spans, ...wrapped].toSorted((a, b) => a.start - b.start || b.end - a.end));
};

function* matchesIn(index: TextIndex, text: string, flags: number): Iterable<Match> {
  for (let match = index.find(text, 0, flags); match;) {
    yield match;
    const length = match.end - match.start;
    if (match.end === text.length) return;
    match = index.find(text, match.start + (length > MAX_RESCANNED ? length >> 1 : 1), flags);
  }
}

const merged = (matches: Iterable<Match>): readonly Match[] => {
  const spans: Match[] = [];
  for (const match of matches) {
    const last = spans.at(-1);
    if (!last || match.start >= last.end) spans.push(match);
    else if (match.end > last.end) spans[spans.length - 1] = { start: last.start, end: match.end, entry: undefined };
  }
  return spans;
};

/** Matches that a line break interrupts. */
const wrappedMatches = (index: TextIndex, text: string, flags: number, breaks: RegExp): readonly Match[] => {
  // For each break: where the next line starts in the joined text, and how many characters were removed up to there.
  const starts: number[] = [];
  const removed: number[] = [];
  const joined = text.replaceAll(breaks, (lineBreak, at: number) => {
    const kept = !lineBreak.startsWith('\\') && lineBreak.includes(' ') ? ' ' : '';
    removed.push((removed.at(-1) ?? 0) + lineBreak.length - kept.length);
    starts.push(at + lineBreak.length - removed.at(-1)!);
    return kept;
  });
  const found: Match[] = [];
  let first = 0;
  for (const { start, end } of matchesIn(index, joined, flags)) {
    while (first < starts.length && starts[first]! <= start) first++;
    if (first === starts.length || starts[first]! >= end) continue;
    let last = first;
    while (last < starts.length && starts[last]! < end) last++;
    found.push({ start: start + (removed[first - 1] ?? 0), end: end + removed[last - 1]!, entry: undefined });
  }
  return found;
};
