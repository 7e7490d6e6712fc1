import { randomBytes } from 'node:crypto';
import { textFromBytes } from '../model/text/bytes-as-text.ts';
import { LIMITS, limitError } from '../model/limits/limits.ts';
import { KplayError } from '../model/errors.ts';
import type { Fields, Input, Output, Step } from '../model/module.ts';
import { IS_PROGRAM } from '../hosts/probes/program.ts';
import { TASK_SHELL, taskVariable } from '../hosts/shell/environment.ts';
import { cached } from '../hosts/shell/script-cache.ts';
import { TEMP_PREFIX } from '../hosts/shell/temp-files.ts';
import { EXEC_IN_SESSION } from '../hosts/shell/session.ts';
import { quote } from '../hosts/shell/sh.ts';
import { splitLines } from '../ansible/value/text/methods.ts';

/**
 * The user's own programs (command, shell, script, raw). They run in a session of their own, and what they print goes to files that nobody else can
 * read and is passed on when they end: a daemon left behind can neither hold our shell's output open nor write into a later task's. The files are in memory
 * where the host has such a directory, and have no name any more when the program begins. Where none can be written (a full or read-only disk) programs write
 * straight to us.
 */

/**
 * `prepare` sets the words to run as `$@`; it may call kplay_refuse ERRNO TEXT, and name a directory to remove at the end in kplay_home. The
 * program reads `stdin`, or nothing.
 */
export const programStep = (prepare: string, stdin?: Input): Step => ({
  exit: 'any',
  script: [
    `kplay_name=${randomBytes(12).toString('hex')}`,
    DEFINITIONS,
    prepare,
    ...(stdin === undefined ? ['exec </dev/null'] : []),
    RUN_PROGRAM,
  ].join('\n'),
  ...(stdin === undefined ? {} : { stdin }),
});

/**
 * The first line of our output says whether the program was started; of one that was not, errno and the reason follow. Our names are long
 * because an exported variable of the same name would be changed for the program.
 */
const DEFINITIONS = cached(`kplay_refuse() { printf 'refused %s\\n%s' "$1" "$2"; exit 1; }
kplay_home=
trap '[ -z "$kplay_home" ] || rm -rf "$kplay_home"' EXIT
trap 'exit 143' HUP INT TERM PIPE`);

/**
 * Runs beside the program, whose endless output would else fill the host's memory before a byte of it reaches the controller. Past the
 * limit it kills the process groups of all that write to the files, and exits with 3. A limit on file size would also hold for the
 * program's own files. GNU's sleep is started under another name, so that a playbook's `pgrep sleep` does not find it.
 *
 * A shell that was just forked loses a signal that its parent traps. So the trap is off for the fork, and the loop also ends by itself,
 * once the program's end is written to descriptor 5.
 */
const WATCH_OUTPUT = `kplay_watch() {
  kplay_timer=
  trap 'kill -KILL $kplay_timer; wait; exit 0' TERM
  while kill -0 $$ && ! [ -s /proc/self/fd/5 ]; do
    /proc/self/fd/4 0.5 4</bin/sleep & kplay_timer=$!
    wait $! || { sleep 1 & kplay_timer=$!; wait $!; } || exit 0
    kplay_timer=
    set -- $(stat -L -c %s /proc/self/fd/8 /proc/self/fd/9)
    [ $# = 2 ] || exit 0
    [ "$1" -gt ${LIMITS.output.max} ] || [ "$2" -gt ${LIMITS.output.max} ] || continue
    trap '' TERM
    read -r kplay_at </proc/self/stat; set -- \${kplay_at##*) }; kplay_group=$3
    for kplay_to in /proc/[0-9]*; do
      [ "$kplay_to/fd/1" -ef /proc/self/fd/8 ] || [ "$kplay_to/fd/2" -ef /proc/self/fd/9 ] || continue
      read -r kplay_at <"$kplay_to/stat" || continue
      set -- \${kplay_at##*) }
      [ "$3" -le 1 ] || [ "$3" = "$kplay_group" ] || kill -KILL "-$3"
    done
    exit 3
  done
  exit 0
}`;

/**
 * Afterwards there must be room in that directory still, more than a file system keeps beside a file's name: else something may be missing. Only the
 * shell's own message tells a signal from an exit status above 128; it has none for SIGINT and SIGPIPE.
 */
const RUN_PROGRAM = cached(`${WATCH_OUTPUT}
for kplay_at in /dev/shm /run "\${TMPDIR:-/tmp}" ''; do
  [ -n "$kplay_at" ] || break
  kplay_to=$kplay_at/${TEMP_PREFIX.text}$kplay_name
  if (umask 077; set -C; printf '%5000s' '' >"$kplay_to.end" && : >"$kplay_to.out" && : >"$kplay_to.err") 2>/dev/null; then break; fi
  rm -f "$kplay_to.end" "$kplay_to.out"
done
if [ -z "$kplay_at" ]; then echo ran; (${EXEC_IN_SESSION} "$@"); exit; fi
exec 5>"$kplay_to.end" 6>"$kplay_to.out" 7>"$kplay_to.err" 8<"$kplay_to.out" 9<"$kplay_to.err"
rm -f "$kplay_to.end" "$kplay_to.out" "$kplay_to.err"
trap - TERM; kplay_watch </dev/null >/dev/null 2>&1 & trap 'exit 143' TERM
{ (${EXEC_IN_SESSION} "$@") >&6 2>&7 5>&- 6>&- 7>&- 8<&- 9<&-; kplay_rc=$?; } 2>&5
kplay_how=ran; [ $kplay_rc -le 128 ] || [ ! -s /proc/self/fd/5 ] || kplay_how=killed
printf '%5000s' '' >&5 2>/dev/null
{ if [ -s /proc/self/fd/5 ]; then kill $!; else kill -KILL $!; fi; wait $!; } 2>/dev/null
if [ $? = 3 ]; then echo endless; exit 1; fi
if [ -s /proc/self/fd/5 ] || [ ! -e /proc/self/fd/5 ]; then echo $kplay_how; else echo "cut $kplay_at"; fi
if [ -s /proc/self/fd/8 ] || [ ! -e /proc/self/fd/8 ]; then cat <&8; fi
if [ -s /proc/self/fd/9 ] || [ ! -e /proc/self/fd/9 ]; then cat <&9 >&2; fi
exit $kplay_rc`);

/**
 * Refuses what execve(2) would: the shell itself would run its builtins, take any text for commands and call other errors 127. What the system's own directories
 * hold is not looked into.
 */
export const FIND_PROGRAM = cached(`${IS_PROGRAM}
kplay_find() {
  kplay_at=$1
  case $1 in
    */*) [ -e "$1" ] || return 2; [ -f "$1" ] && [ -x "$1" ] || return 13 ;;
    *) IFS=:; set -f; kplay_found=2
      for kplay_at in ${taskVariable('PATH', '')}; do
        kplay_at=\${kplay_at:-.}/$1
        [ -f "$kplay_at" ] || continue
        if [ -x "$kplay_at" ]; then kplay_found=0; break; fi
        kplay_found=13
      done
      unset IFS; set +f; [ $kplay_found = 0 ] || return $kplay_found ;;
  esac
  case $kplay_at in /bin/* | /sbin/* | /usr/*) ;; *) kplay_is_program "$kplay_at" || return 8 ;; esac
}
kplay_find "$1"
case $? in
  0) ;;
  2) kplay_refuse 2 "[Errno 2] No such file or directory: b'$1'" ;;
  8) kplay_refuse 8 "[Errno 8] Exec format error: b'$1'" ;;
  *) kplay_refuse 13 "[Errno 13] Permission denied: b'$1'" ;;
esac`);

/** Goes to a directory, given as one shell word, whatever links lead there, or refuses with errno 0: the program's own status is then null. */
export const changeDir = (word: string): string => `kplay_at=${word}
${CHANGE_DIR}`;
const CHANGE_DIR = cached(`if ! [ -d "$kplay_at" ]; then
  [ -e "$kplay_at" ] && kplay_why='[Errno 20] Not a directory' || kplay_why='[Errno 2] No such file or directory'
  kplay_refuse 0 "Unable to change directory before execution: $kplay_why: b'$kplay_at'"
fi
cd -P "$kplay_at" 2>/dev/null || kplay_refuse 0 "Unable to change directory before execution: [Errno 13] Permission denied: b'$kplay_at'"`);

/** The outcome of a program. `startError` says why it could not be started, and `rc` is then the errno. Texts are decoded as UTF-8 and not trimmed. */
interface ProgramResult {
  readonly startError?: string;
  readonly rc: number;
  /** The number of the signal that ended it. */
  readonly signal?: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly output: Output;
}

export const parseProgramOutput = (output: Output): ProgramResult => {
  const end = output.stdout.indexOf('\n');
  const [word, errno] = output.stdout.subarray(0, end).toString().split(/ (.*)/s);
  const rest = textFromBytes(output.stdout.subarray(end + 1));
  if (word === 'refused') return { startError: rest, rc: Number(errno), stdout: '', stderr: '', output };
  if (word === 'endless') throw limitError('E_LIMIT', 'output', 'The command was killed: its output', { fields: { changed: true } });
  if (word === 'cut')
    throw new KplayError('E_ACT', `${errno} on the host is full: the command's output is incomplete`, {
      fields: { changed: true, rc: output.rc, ...outputFields(rest, output.stderr.toString()) },
    });
  return {
    rc: output.rc,
    ...(word === 'killed' && { signal: output.rc - 128 }),
    stdout: end < 0 ? '' : rest,
    stderr: textFromBytes(output.stderr),
    output,
  };
};

/** stdout and stderr with their lines, as every result of a program carries them. */
export const outputFields = (stdout: string, stderr: string): Fields => ({
  stdout,
  stdout_lines: splitLines(stdout),
  stderr,
  stderr_lines: splitLines(stderr),
});

/** start, end and delta as Python prints them, by the controller's clock and time zone. */
export const timingFields = ({ startedAt, endedAt }: Output): Fields => ({
  start: pythonTime(startedAt),
  end: pythonTime(endedAt),
  delta: pythonDelta(Math.max(0, endedAt.getTime() - startedAt.getTime())),
});
const two = (value: number): string => String(value).padStart(2, '0');
const micros = (milliseconds: number): string => (milliseconds === 0 ? '' : `.${String(milliseconds).padStart(3, '0')}000`);

export const pythonTime = (at: Date): string =>
  `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())} ${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}${micros(at.getMilliseconds())}`;

const pythonDelta = (ms: number): string => {
  const seconds = Math.floor(ms / 1000);
  const days = Math.floor(seconds / 86_400);
  const clock = `${Math.floor((seconds % 86_400) / 3600)}:${two(Math.floor((seconds % 3600) / 60))}:${two(seconds % 60)}${micros(ms % 1000)}`;
  return days === 0 ? clock : `${days} day${days === 1 ? '' : 's'}, ${clock}`;
};

/** Sets `$@` to `/bin/sh -c LINE`. */
export const shellCommand = (line: string): string => `set -- /bin/sh -c ${quote(line)}`;
/** The same for a command line of the user's, with the task's shell unless `executable` names one. */
export const userShellCommand = (line: string, executable: string | undefined): string =>
  `set -- ${executable ? quote(executable) : TASK_SHELL} -c ${quote(line)}`;
