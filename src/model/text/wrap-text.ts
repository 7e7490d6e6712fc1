interface WrapOptions {
  /** Words that are longer than a line are cut. */
  readonly breaksLong?: boolean;
  /** Lines may end behind a hyphen between letters. */
  readonly atHyphens?: boolean;
  /** Tabs are not replaced by spaces. */
  readonly keepsTabs?: boolean;
}

/** How long Ansible's lines are, on a terminal of that many columns or on none. */
export const lineWidth = (columns = 80): number => Math.max(79, columns - 1);

/** The lines that Python's textwrap makes of one paragraph. */
export const wrapText = (
  text: string,
  width: number,
  { breaksLong = true, atHyphens = true, keepsTabs = false }: WrapOptions = {},
): string[] => {
  const chunks = text
    .replaceAll(keepsTabs ? /[\n\v\f\r]/g : /[\t\n\v\f\r]/g, ' ')
    .split(atHyphens ? WORDS : /([ \t]+)/)
    .filter(chunk => chunk !== undefined && chunk !== '');
  const lines: string[] = [];
  while (chunks.length > 0) {
    if (lines.length > 0 && isBlank(chunks[0]!)) chunks.shift();
    const line: string[] = [];
    let room = width;
    while (chunks.length > 0 && chunks[0]!.length <= room) {
      room -= chunks[0]!.length;
      line.push(chunks.shift()!);
    }
    const next = chunks[0] ?? '';
    if (next.length > width && breaksLong) {
      const end = atHyphens ? endAtHyphen(next, room) : room;
      line.push(next.slice(0, end));
      chunks[0] = next.slice(end);
    } else if (next.length > width && line.length === 0) line.push(chunks.shift()!);
    if (isBlank(line.at(-1) ?? '-')) line.pop();
    if (line.length > 0) lines.push(line.join(''));
  }
  return lines;
};

const isBlank = (chunk: string): boolean => !/[\S\ufeff]/.test(chunk);
const endAtHyphen = (word: string, room: number): number => {
  const hyphen = word.slice(0, room).lastIndexOf('-');
  return hyphen > 0 && /[^-]/.test(word.slice(0, hyphen)) ? hyphen + 1 : room;
};

/** Blanks, dashes between words, and words, which end behind a hyphen too (textwrap's wordsep_re). */
const WORDS = new RegExp(
  [
    String.raw`([ \t]+|(?<=[W!"'&.,?])-{2,}(?=[W])|[^ \t]+?`,
    String.raw`(?:-(?:(?<=[\p{L}_]{2}-)|(?<=[\p{L}_]-[\p{L}_]-))(?=[\p{L}_]-?[\p{L}_])|(?=[ \t]|$)|(?<=[W!"'&.,?])(?=-{2,}[W])))`,
  ]
    .join('')
    .replaceAll('W', String.raw`\p{L}\p{N}_`),
  'u',
);
