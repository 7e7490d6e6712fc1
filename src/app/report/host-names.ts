/** Up to this many hosts, each gets its own lines. Above it, hosts with the same result are grouped. */
export const FEW_HOSTS = 10;
/** How many characters of their names a terminal shows. */
export const NAMES_WIDTH = { failed: 350, other: 110 } as const;

/** Names that count up by one, from the first to the last. */
interface Range {
  readonly first: string;
  last: string;
  count: number;
  /** Which of the names' parts counts. */
  part?: number;
}

/** Text and numbers in turn; numbers have odd indexes. */
const partsOf = (name: string): string[] => name.split(/(\d+)/);

/** The part in which a name is one more than the one before it, if that is all that they differ in. */
const countingPart = (before: string, name: string): number | undefined => {
  const [was, is] = [partsOf(before), partsOf(name)];
  const part = is.findIndex((text, index) => text !== was[index]);
  const number = was[part];
  if (part % 2 !== 1 || number === undefined) return undefined;
  return was.with(part, String(BigInt(number) + 1n).padStart(number.length, '0')).join('') === name ? part : undefined;
};

const rangesOf = (names: readonly string[]): readonly Range[] => {
  const ranges: Range[] = [];
  for (const name of names) {
    const range = ranges.at(-1);
    const part = range && countingPart(range.last, name);
    if (range && part !== undefined && part === (range.part ?? part)) Object.assign(range, { last: name, count: range.count + 1, part });
    else ranges.push({ first: name, last: name, count: 1 });
  }
  return ranges;
};

const rangeText = ({ first, last, count, part = 0 }: Range): string => {
  if (count < 3) return count === 1 ? first : `${first}, ${last}`;
  const parts = partsOf(first);
  return parts.with(part, `[${parts[part]}:${partsOf(last)[part]}]`).join('');
};

/** `db1, web[01:40] and 12 more`, with ranges as inventories write them: as many as fit into `width`, and at least one. */
export const hostNames = (names: readonly string[], width: number): string => {
  let [text, left] = ['', names.length];
  for (const range of rangesOf(names)) {
    const longer = text === '' ? rangeText(range) : `${text}, ${rangeText(range)}`;
    if (text !== '' && longer.length + rest(left - range.count).length > width) break;
    [text, left] = [longer, left - range.count];
  }
  return text + rest(left);
};
const rest = (count: number): string => (count === 0 ? '' : ` and ${count} more`);

/** Masks the host name and IPv4 addresses, so that the same failure on different hosts compares equal. */
export const withoutHost = (text: string, host: string): string =>
  text.replaceAll(/\w(?:[\w.-]*\w)?/g, word => (word === host || /^\d+(\.\d+){3}$/.test(word) ? '\0' : word));
