import { existsSync, readFileSync, statSync } from 'node:fs';
import type { ScriptPiece } from './script-cache.ts';
import { REGISTER_SHELL, TEMP_FILE_CLEANUP } from './temp-files.ts';
import { sh } from './sh.ts';
import { SESSION_FILES, STALE_STATUS, startupCheck } from './startup-files.ts';

/**
 * One persistent shell on the host that runs many requests. The output of each is delimited exactly, on stdout and on stderr. There is no file on the host,
 * and no program text or secret in argv. Works in dash, bash and busybox ash.
 *
 *     controller → stdin:  kplay NONCE ID INPUT PIECE… \n SCRIPT STDIN
 *     stdout and stderr  →  \n NONCE B ID PID \n … bytes … \n NONCE E ID STATUS \n
 *
 * With `kplay-if-current` as the first word, a stale shell answers with STALE_STATUS instead of running the script (startup-files.ts).
 *
 * The shell puts a script together from its pieces and runs it in a subshell, which is one process. A `PIECE` is one of
 *
 *     LINES           so many lines, which follow
 *     :BYTES          so many bytes, which follow
 *     NUMBER=LINES    the same, and stored under a number
 *     NUMBER=:BYTES
 *     @NUMBER         what was stored under that number
 *
 * `INPUT` is the number of bytes of stdin that follow. If there are any, a feeder copies exactly that many into a pipe, so that the script's stdin ends where
 * it should; what the script does not read is drained. A `z` before the number: gzip has compressed them. `-` means no stdin, and that nobody wants the script's stderr: no marks are printed there, which
 * saves two packets. The nonce is sent on stdin only. Programs cannot know it, so they cannot forge a frame.
 */

/**
 * Two ways to copy `$_kb` bytes of stdin and not one more, each as the last thing its shell does. busybox's `head` reads ahead, so the remote shell tries
 * which of the two is exact.
 */
const HEAD = 'exec head -c "$_kb"';
const DD =
  'dd bs=65536 count=$((_kb / 65536)) iflag=fullblock 2>/dev/null; ' +
  '[ $((_kb % 65536)) = 0 ] || dd bs=$((_kb % 65536)) count=1 iflag=fullblock 2>/dev/null';

/** Drains the input that a program did not read. Mostly there is none, and `read` finds out without starting a program; it is too slow for much input. */
const DRAIN = 'if [ "$_km" -gt 65536 ]; then cat >/dev/null; else while IFS= read -r _kx; do :; done; fi;';

/**
 * The remote shell's program. `$1` is the ready marker, `$2` and `$3` are HEAD and DD. One line without single quotes, `!` or doubled backslashes, because
 * fish and csh, which may be the login shell, read those differently inside single quotes.
 *
 * Its variables: `_kn` nonce, `_ki` id, `_km` INPUT, `_kl` the pieces, `_kp` the script, `_kr` the reader that is exact, `_kz` a newline, `_kt` missing tools,
 * `_k1` and so on what was stored. `_kb`, `_kc`, `_kk`, `_ks` and `_kx` have no lasting meaning. Those of temp-files.ts and
 * startup-files.ts are explained there. `_kA` is set while a request is declined.
 */
const remoteShell = (startupFiles: readonly string[]): string =>
  [
    // A .bashrc may have sent stderr to a file, where nobody would see its marks.
    '[ -p /proc/self/fd/2 ] || [ -S /proc/self/fd/2 ] || exec 2>&1;',
    // Another user's home, where sudo leaves us, may be closed to this one: find(1) then finds nothing, and says so on stderr only.
    '{ [ -r . ] && [ -x . ]; } || { cd "$HOME" || cd /tmp || cd /; } 2>/dev/null;',
    '_kt=; _kr=; _kz=$(printf "\\nx"); _kz=${_kz%x};',
    '_kx() { printf "abcdef\\n" | { (_kb=3; eval "$1" >/dev/null); read -r _kx; [ "$_kx" = def ]; }; };',
    'for _kk in "$2" "$3"; do if _kx "$_kk"; then _kr=$_kk; break; fi; done;',
    '[ -n "$_kr" ] || _kt="$_kt head-or-dd";',
    'for _kk in setsid stat cat gzip; do command -v "$_kk" >/dev/null || _kt="$_kt $_kk"; done;',
    // The PATH without a task's environment, and a program that must be found whatever that is.
    '_kq=$PATH; _kv=$(command -v setsid);',
    ...startupCheck(startupFiles),
    '[ -d /etc/sudoers.d ] && { [ -r /etc/sudoers.d ] && [ -x /etc/sudoers.d ] || _kt="$_kt sudoers"; };',
    '_km=; _kb=; read -r _km 2>/dev/null </etc/machine-id; read -r _kb 2>/dev/null </proc/sys/kernel/random/boot_id;',
    'printf "\\n%s ready %s %s:%s:%s%s\\n" "$1" "$$" "$_km" "$_kb" "$(stat -c %d:%i /)" "$_kt";',
    ...TEMP_FILE_CLEANUP,
    // Finds the subshell's own process in /proc/self: its `$$` is still that of the remote shell.
    '_kh() { for _kx in /proc/self/task/*; do _kx=${_kx##*/}; done; case $_kx in "*") _kx=$$ ;; esac;',
    'printf "\\n%s B %s %s\\n" "$_kn" "$_ki" "$_kx"; printf "\\n%s B %s %s\\n" "$_kn" "$_ki" "$_kx" >&2; unset _kn; exec 9<&-; eval " $_kp"; };',
    `while read -r _kk _kn _ki _km _kl; do _kA=; case $_kk in kplay) ;; kplay-if-current) _ku || _kA=${STALE_STATUS} ;; *) continue ;; esac; _kp=;`,
    'for _kk in $_kl; do _kc=${_kk#*=}; _ks=; case $_kc in',
    '@*) eval "_ks=\\${_k${_kc#@}}" ;;',
    // A script that was cut off, because the link broke, is not run.
    ':*) _ks=$(_kb=${_kc#:}; eval "$_kr"); case $_ks in *"#$_kn") _ks=${_ks%"#$_kn"} ;; *) exit ;; esac ;;',
    '*) while [ "$_kc" -gt 0 ]; do IFS= read -r _kx || exit; _ks=$_ks$_kx$_kz; _kc=$((_kc - 1)); done ;; esac;',
    'case $_kk in *=*) eval "_k${_kk%%=*}=\\$_ks" ;; esac; _kp=$_kp$_ks; done;',
    `[ -z "$_kA" ] || _kp=:; case $_km in -) ;; *) ${REGISTER_SHELL} ;; esac;`,
    'case $_km in -) ( _kh ) </dev/null 2>/dev/null ;; 0) ( _kh ) </dev/null ;;',
    'z*) { _kb=${_km#z}; eval "$_kr"; } | { gzip -dc 2>/dev/null; cat >/dev/null; } | { ( _kh ); _kc=$?; cat >/dev/null; exit $_kc; } ;;',
    `*) { _kb=$_km; eval "$_kr"; } | { ( _kh ); _kc=$?; ${DRAIN} exit $_kc; } ;; esac;`,
    '_kc=${_kA:-$?}; printf "\\n%s E %s %s\\n" "$_kn" "$_ki" "$_kc"; [ "$_km" = - ] || printf "\\n%s E %s %s\\n" "$_kn" "$_ki" "$_kc" >&2;',
    'done',
  ].join(' ');

/** Starts the remote shell. The marker announces that it is ready. Everyone on the host can see the marker, so it is not the nonce. */
export const remoteShellCommand = (marker: string, startupFiles = SESSION_FILES): string =>
  sh`exec /bin/sh -c ${remoteShell(startupFiles)} /bin/sh ${marker} ${HEAD} ${DD}`;

/** What the remote shell announces before its first request. */
export interface ShellGreeting {
  /** The remote shell's own process. */
  readonly pid: number;
  /**
   * Identifies the machine: machine-id, boot id, and device and inode of its root directory. The last two tell clones and containers apart. Every user sees
   * the same values (PID 1's namespaces would be for root only).
   */
  readonly target: string;
  /** Tools that the remote shell needs and the host lacks. */
  readonly missing: readonly string[];
  readonly hasGzip: boolean;
  /** Whether its user can list /etc/sudoers.d, and so notice a change there. */
  readonly seesSudoers: boolean;
}

/** What a remote shell on this machine would announce as its `target`. */
export const localTargetId = (): string => {
  const { dev, ino } = statSync('/', { bigint: true });
  const ids = ['/etc/machine-id', '/proc/sys/kernel/random/boot_id'].map(file =>
    existsSync(file) ? readFileSync(file, 'utf8').trim() : '',
  );
  return [...ids, dev, ino].join(':');
};

/** Finds the announcement in what was printed so far, whatever greetings come before it. Nothing follows it until a request is sent. */
export const findReady = (printed: Buffer, marker: string): ShellGreeting | undefined => {
  const start = `\n${marker} ready `;
  const from = printed.indexOf(start);
  const to = from < 0 ? -1 : printed.indexOf('\n', from + 1);
  if (to < 0) return undefined;
  const [pid, target = '', ...missing] = printed.toString('utf8', from + start.length, to).split(' ');
  return {
    pid: Number(pid),
    target,
    missing: missing.filter(name => name !== 'gzip' && name !== 'sudoers'),
    hasGzip: !missing.includes('gzip'),
    seesSudoers: !missing.includes('sudoers'),
  };
};

/** Up to this size, the shell reads a piece itself, line by line: cheaper than starting a program, though it reads byte by byte. */
const MAX_READ_BY_SHELL_BYTES = 6144;

/** What is sent for a request, before its stdin. `input` is the size of stdin in bytes; `quiet` means no stdin and no stderr. */
export const requestFrame = (
  nonce: string,
  id: number,
  pieces: readonly ScriptPiece[],
  input: number | 'quiet',
  { isGzipped = false, mustBeCurrent = false } = {},
): Buffer => {
  const words: string[] = [];
  let text = '';
  for (const piece of pieces) {
    if ('stored' in piece) {
      words.push(`@${piece.stored}`);
      continue;
    }
    const lines = piece.text.endsWith('\n') ? piece.text : `${piece.text}\n`;
    const isReadByShell = Buffer.byteLength(lines) <= MAX_READ_BY_SHELL_BYTES;
    const sent = isReadByShell ? lines : `${lines}#${nonce}`;
    const size = isReadByShell ? countNewlines(lines) : `:${Buffer.byteLength(sent)}`;
    words.push(piece.storeAs === undefined ? String(size) : `${piece.storeAs}=${size}`);
    text += sent;
  }
  const kind = mustBeCurrent ? 'kplay-if-current' : 'kplay';
  return Buffer.from(`${kind} ${nonce} ${id} ${isGzipped ? 'z' : ''}${input === 'quiet' ? '-' : input} ${words.join(' ')}\n${text}`);
};

const countNewlines = (text: string): number => {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
};
