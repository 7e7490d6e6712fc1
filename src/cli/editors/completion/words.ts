/** A command line as far as it is typed. Nothing in it is expanded or run. */
export interface Words {
  /** Without their quotes. The last is the one being typed, and may be empty. */
  readonly words: readonly string[];
  /** The unclosed quote or backslash at the end, if any. */
  readonly open: string;
}

const PIECE =
  /(?<blank>\s+|\\\n)|\\(?<escaped>[^]?)|'(?<single>[^']*)(?<end>'?)|"(?<double>(?:\\[^]?|[^"\\])*)(?<close>"?)|(?<plain>[^\s\\'"]+)/g;

/** Splits by the rules that bash, zsh and fish share. */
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

/** Escapes text for bash, given the quote or backslash that is `open`. */
export const quotedAfter = (open: string, text: string): string => {
  if (open === "'") return text.replaceAll("'", "'\\''");
  // Inside double quotes, a backslash does not protect `!` from history expansion.
  if (open === '"') return text.replaceAll(/[$`"\\]/g, '\\$&').replaceAll('!', `"'!'"`);
  const quoted = text.replaceAll(/[^\w@%+=:,./\u0080-\uffff-]/g, '\\$&');
  return open === '\\' ? quoted.replace(/^\\/, '') : quoted;
};
