/** A command line as far as it is typed. Nothing in it is expanded or run. */
export interface Words {
  /** Without their quotes. The last is the one being typed, and may be empty. */
  readonly words: readonly string[];
  /** What is open at the end: a quote, a backslash, or nothing. */
  readonly open: string;
}

const PIECE =
  /(?<blank>\s+|\\\n)|\\(?<escaped>[^]?)|'(?<single>[^']*)(?<end>'?)|"(?<double>(?:\\[^]?|[^"\\])*)(?<close>"?)|(?<plain>[^\s\\'"]+)/g;

/** Splits as bash, zsh and fish agree to. */
export const splitWords = (line: string): Words => {
  const words = [''];
  let [isBegun, open] = [false, ''];
  for (const { groups = {} } of line.matchAll(PIECE)) {
    const { blank, escaped, single, end, double, close, plain } = groups;
    if (blank === undefined) words.push(words.pop()! + (plain ?? escaped ?? single ?? double!.replaceAll(/\\([$`"\\]|$)/g, '$1')));
    else if (isBegun) words.push('');
    isBegun = blank === undefined;
    open = (escaped === '' ? '\\' : '') + (end === '' ? "'" : '') + (close === '' ? '"' : '');
  }
  return { words, open };
};

/** Text as it has to be typed in bash, after what is `open`, to stay text. */
export const quotedAfter = (open: string, text: string): string => {
  if (open === "'") return text.replaceAll("'", "'\\''");
  // No backslash keeps `!` from the history within double quotes.
  if (open === '"') return text.replaceAll(/[$`"\\]/g, '\\$&').replaceAll('!', `"'!'"`);
  const quoted = text.replaceAll(/[^\w@%+=:,./\u0080-\uffff-]/g, '\\$&');
  return open === '\\' ? quoted.replace(/^\\/, '') : quoted;
};
