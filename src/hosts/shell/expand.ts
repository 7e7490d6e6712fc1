import { taskVariable } from './environment.ts';
import { quote } from './sh.ts';

/** Variables that a shell sets for itself. They are not in the environment, so Python would leave `$IFS` as it is written. */
const SHELL_OWN: ReadonlySet<string> = new Set([
  'IFS',
  'LINENO',
  'OPTARG',
  'OPTIND',
  'PPID',
  'PS1',
  'PS2',
  'PS4',
  'RANDOM',
  'SECONDS',
  '_',
]);
const VARIABLE = /\$(?:(\w+)|\{([^}]*)\})/g;
const NAME = /^[A-Za-z_]\w*$/;

interface Variable {
  readonly name: string;
  /** With its `$`. */
  readonly written: string;
}

/** Splits text into its variables and the text between them. */
const splitAtVariables = (text: string): readonly (string | Variable)[] => {
  const parts: (string | Variable)[] = [];
  let from = 0;
  for (const match of text.matchAll(VARIABLE)) {
    const name = match[1] ?? match[2] ?? '';
    if (!NAME.test(name) || SHELL_OWN.has(name)) continue;
    parts.push(text.slice(from, match.index), { name, written: match[0] });
    from = match.index + match[0].length;
  }
  return [...parts, text.slice(from)];
};

/** `quoteText` quotes what is between the variables, `quotes` surround what the shell fills in. */
const toShellWord = (text: string, quoteText: (part: string) => string, quotes: '"' | ''): string => {
  const tilde = /^~(?:[A-Za-z_][\w.-]*)?(?:\/|$)/.exec(text)?.[0] ?? '';
  const rest = splitAtVariables(text.slice(tilde.length)).map(part =>
    typeof part === 'string'
      ? quoteText(part)
      : quotes + taskVariable(part.name, quotes === '' ? quote(part.written) : part.written.replace(/[$}]/g, '\\$&')) + quotes,
  );
  return homeDirectory(tilde, quotes) + rest.join('');
};
/** Another user's home is a command substitution, not the beginning of the word: busybox drops all that follows the name of a user who does not exist. */
const homeDirectory = (tilde: string, quotes: string): string => {
  const user = tilde.replace(/\/$/, '');
  return user.length > 1 ? `${quotes}$(echo ${user})${quotes}${tilde.slice(user.length)}` : tilde;
};
const quoteUnlessEmpty = (part: string): string => (part === '' ? '' : quote(part));

/**
 * One shell word that is `text` with the environment variables and home directories of the host filled in, as Python's
 * os.path.expanduser(os.path.expandvars(text)) would do there: an unset variable stays as it is written, and nothing else is special.
 */
export const expandedWord = (text: string): string => toShellWord(text, quoteUnlessEmpty, '"') || "''";

/**
 * The same for a Python glob: `*`, `?` and `[…]` stay special. Use it where IFS is empty, so that names with blanks stay whole.
 */
export const expandedGlob = (text: string): string => toShellWord(text, quoteGlob, '') || "''";

const quoteGlob = (part: string): string =>
  part.replace(/\*+|\?|\[!?\]?[^\]/]*\]|[^*?[]+|\[/g, piece => (isWildcard(piece) ? quoteWildcard(piece) : quote(piece)));
const isWildcard = (piece: string): boolean => /^(?:\*|\?|\[[^]*\]$)/.test(piece);
/** In brackets, only characters that are no range, negation or bracket need quotes. */
const quoteWildcard = (piece: string): string => piece.replace(/[^\w*?[\]!-]/g, quote);

/** A glob that matches exactly `text`. */
export const escapeGlob = (text: string): string => text.replace(/[*?[]/g, '[$&]');
