import type { ProbeKind } from '../../model/probe.ts';
import { cached } from '../shell/script-cache.ts';
import { callInChunks, LINES_FUNCTION, shellPath } from '../shell/path.ts';
import { sh } from '../shell/sh.ts';

const program = (command: string): string =>
  cached(`${LINES_FUNCTION}
ask() { exec ${command} "$@"; }
look() {
printf '%s\\n' "$#"
for kplay_p do
shift
if [ -e "$kplay_p" ] || [ -L "$kplay_p" ]; then echo =; set -- "$@" "$kplay_p"; else echo; fi
done
lines ask "$@"
}`);

/** One line of a program's answer for each subject, from one run of it where it takes many; empty where it has none or is not installed. */
const lineOf = (name: string, look: string): ProbeKind<string> => ({
  name,
  looksAt: 'host',
  sharesShell: true,
  script: subjects => look + callInChunks('look', subjects),
  parse: (stdout, subjects) => {
    const lines = stdout.toString().split('\n');
    const answers: string[] = [];
    while (answers.length < subjects.length && lines.length > 1) {
      const chunk = lines.splice(0, 1 + Number(lines[0])).slice(1);
      answers.push(...chunk.map(line => (line === '=' ? (lines.shift() ?? '') : line)));
    }
    return subjects.map((_, i) => answers[i] ?? '');
  },
});

/** `text/plain; charset=us-ascii`, as file(1) finds it. A symlink is a symlink. */
export const mime = lineOf('mime type', program('file -b --mime-type --mime-encoding --'));
/** `VERSION FLAGS PATH`, as lsattr(1) prints it. Empty for symlinks and on file systems without flags. */
export const flags = lineOf('file flags', program('lsattr -vd --'));

/** Finds the deepest existing ancestor with shell builtins only, and sets `$kplay_o`. */
const WHY = `kplay_why() {
kplay_o= kplay_d=$1
until [ -e "$kplay_d" ]; do case $kplay_d in ?*/*) kplay_d=\${kplay_d%/*};; *) return 0;; esac; done
if [ "$kplay_d" = "$1" ]; then :
elif ! [ -d "$kplay_d" ]; then kplay_o='Not a directory'
elif ! [ -x "$kplay_d" ]; then kplay_o='Permission denied'; fi
}`;
const LOOKUP = cached(`${WHY}
look() { kplay_t=; for kplay_p do kplay_why "$kplay_p"; kplay_t="$kplay_t$kplay_o,"; done; printf %s "$kplay_t"; }`);

/** Why stat(2) cannot reach a path, as strerror(3) puts it. Empty if the path exists, or is merely missing. */
export const lookupError: ProbeKind<string> = {
  name: 'lookup error',
  looksAt: 'host',
  sharesShell: true,
  script: subjects => LOOKUP + callInChunks('look', subjects),
  confirm: (subject, guess) => ({ functions: WHY, test: sh`kplay_why ${shellPath(subject)} && [ "$kplay_o" = ${guess} ]` }),
  parse: (stdout, subjects) => {
    const answers = stdout.toString().split(',');
    return subjects.map((_, i) => answers[i] ?? '');
  },
};
