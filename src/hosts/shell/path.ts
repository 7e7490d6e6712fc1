import { expandedWord } from './expand.ts';
import { quote, raw, type Sh } from './sh.ts';

/**
 * Paths as subjects of probes. A leading `~` or `~user` and `$NAME`/`${NAME}` are expanded on the host, as ansible-core does with arguments of
 * type `path`; what follows a NUL is literal.
 */

/** `path` followed by `rest`, in which nothing is expanded: a file's name may look like a variable. */
export const joinLiteral = (path: string, rest: string): string => (path.includes('\0') ? path + rest : `${path}\0${rest}`);
/** A path that is already expanded. */
export const literalPath = (path: string): string => `\0${path}`;

/** The subject as one quoted shell word. */
export const shellPath = (subject: string): Sh => {
  const [open = '', ...rest] = subject.split('\0');
  const tail = rest.join('');
  // Programs read a lone dash as their standard input.
  if (open + tail === '-') return raw('./-');
  // The shell expands `~` only before an unquoted slash.
  if (open === '~' && tail.startsWith('/')) return raw(`~/${quote(tail.slice(1))}`);
  return raw(open === '' ? quote(tail) : expandedWord(open) + (tail === '' ? '' : quote(tail)));
};

/**
 * Calls of the shell function `name` that hand it all subjects as arguments, some at a time: a program the function starts with its arguments
 * stays far below the kernel's limit (128 KiB a word, 2 MiB in all).
 */
export const callInChunks = (name: string, subjects: readonly string[]): string => {
  const lines: string[] = [];
  for (let at = 0; at < subjects.length; at += CHUNK) {
    const words = subjects.slice(at, at + CHUNK).map(subject => shellPath(subject).text);
    lines.push(`${name} ${words.join(' ')}`);
  }
  return lines.join('\n');
};
const CHUNK = 200;

/**
 * A shell function: one line of output for each argument, from one run of `command` over all of them. Where that fails (a file vanished
 * meanwhile), one run for each argument, with an empty line for what fails; where it fails and says nothing, there is nothing to be had of any.
 * A command that ends in `exec` spares a process: it has one of its own.
 */
export const LINES_FUNCTION = `lines() {
kplay_c=$1; shift; [ $# -gt 0 ] || return 0
kplay_o=$($kplay_c "$@" 2>/dev/null) || [ -z "$kplay_o" ] || kplay_o=$(for kplay_p do kplay_o=$($kplay_c "$kplay_p" 2>/dev/null) || kplay_o=; printf '%s\\n' "$kplay_o"; done)
printf '%s\\n' "$kplay_o"
}`;
