import { raw, sh } from './sh.ts';

/**
 * Everything that one of kplay's shells puts on a host for its own use is named after that shell, `.kplay.PROCESS.START.…`. So the name tells whose it is, and
 * whether that shell still runs. Such files are in one of a few directories, or in a directory that a note in one of them names, with `|` for `/`. A note is an empty
 * file, because after a power failure a new file's name may still be there when its contents are not. Each shell removes its own files when it ends, and those
 * of shells that are gone when it starts. Looking for them starts no program. What another run may continue is named after the second at which it expires
 * instead, `.kplay.SECONDS.part.…`.
 */

/** Notes go to the first directory that can be written. The others are empty after a boot, or may not exist. */
const DIRECTORIES = ['/var/tmp', '/tmp', '/dev/shm', '/run'];
/** Before a shell has a name, the files of all; then its own. */
const LEFT = DIRECTORIES.map(directory => `${directory}/\${_ko:-.kplay}.*`).join(' ');

/**
 * Part of the remote shell's program, so these are single lines without single quotes and `!`. `_ka` looks at a process, `_kj` registers this shell,
 * `_kw` cleans up. `_ko` is how the names of this shell's files begin, `_kf` how the paths of its notes begin.
 */
export const TEMP_FILE_CLEANUP: readonly string[] = [
  // Finds a process's parent and start time (proc_pid_stat(5)); fails if it has ended.
  '_ka() { read -r _kx 2>/dev/null <"/proc/$1/stat" || return 1; set -- ${_kx##*) }; _kc=$2; _ks=${20}; case $1 in Z) return 1 ;; esac; };',
  // Called before the first request that may change something. The note `act` says that there are such requests, and holds the process at our end of the
  // link. When that process is gone and a request still runs, nobody waits for it any more.
  '_kj() { _ka $$; _ko=.kplay.$$.$_ks; _kg=$_kc; trap "_kw 2>/dev/null" EXIT;',
  'while _ka "$_kg"; do case $_kx in *"(su"* | *"(sh)"* | *"(script)"*) _kg=$_kc ;; *) break ;; esac; done; [ -d "/proc/$_kg" ] || _kg=$$;',
  `for _kf in ${DIRECTORIES.join(' ')}; do [ -w "$_kf" ] && break; done; _kf=$_kf/$_ko.; echo "$_kg" >"\${_kf}act"; };`,
  `_kw() { set --; _ki=0; for _kk in ${LEFT}; do [ -w "$_kk" ] || continue;`,
  '_kb=${_kk##*/.kplay.}; _kp=${_kb%%.*}; _kb=${_kb#*.}; _kb=${_kb%%.*};',
  'case $_kb in part) [ "$(date +%s)" -lt "$_kp" ] && continue ;; esac;',
  // A request that outlived its run may end first, so that nobody looks at half of what it does. That takes ten seconds at most for all of them, and only once.
  'while [ ".kplay.$_kp.$_kb" = "$_ko" ] && break; _ka "$_kp" && [ "$_ks" = "$_kb" ]; do',
  'case $_kk in *.act) ;; *) continue 2 ;; esac; _kx=; read -r _kx <"$_kk"; _ka "${_kx:-1}" && continue 2;',
  '[ $_ki = 100 ] && break; sleep 0.1 || sleep 1; _ki=$((_ki + 1)); done;',
  'case $_kk in *"|"*) _kx=${_kk#*"|"}; while :; do case $_kx in *"|"*) _kx=${_kx%%"|"*}/${_kx#*"|"} ;; *) break ;; esac; done;',
  'set -- "$@" "/$_kx/.kplay.$_kp.$_kb."* ;; esac; set -- "$@" "$_kk";',
  // `set` copies all arguments each time, and a run may have written to thousands of directories.
  '[ $# -lt 200 ] || { rm -rf "$@"; set --; }; done; case $# in 0) ;; *) rm -rf "$@" ;; esac; };',
  'trap exit PIPE; _kw 2>/dev/null;',
];
/** Registers the shell that runs it, once. */
export const REGISTER_SHELL = '[ -n "$_ko" ] || _kj 2>/dev/null';

/** The cleanup for a shell that does one job on its own. It is itself the process that waits for the job. */
export const JOB_TEMP_FILE_CLEANUP = [...TEMP_FILE_CLEANUP, '_kj 2>/dev/null; echo $$ >"${_kf}act"'].join(' ');

/** How the name of everything begins that a script makes for its own use. Outside the remote shell the name is fixed, and nobody cleans it up. */
export const TEMP_PREFIX = raw('${_ko-.kplay-own}.');

/**
 * Shell text that makes a private directory for a script's temporary files and puts its path into a variable. It is in memory if possible, or for `large` files
 * on a disk.
 */
export const makeTempDirectory = (variable: string, size: 'small' | 'large'): string => {
  const places = { small: '/dev/shm /run "${TMPDIR:-/tmp}" /var/tmp', large: '"${TMPDIR:-/tmp}" /var/tmp /dev/shm' }[size];
  // A shell that has changed nothing so far is not registered, and has no name yet.
  return `[ -n "$_ko" ] || { _ka $$ && _ko=.kplay.$$.$_ks; } 2>/dev/null
for own_at in ${places}; do
${trackHostTempDirectory('$own_at')}
${variable}=$(mktemp -d "$own_at/${TEMP_PREFIX.text}XXXXXX" 2>/dev/null) && break
done
[ -n "$${variable}" ] || { echo "no writable directory for temporary files" >&2; exit 1; }`;
};

/** Shell text that notes a directory, to be run before a temporary file is made there. */
export const trackTempDirectory = (directory: string): string =>
  DIRECTORIES.includes(directory) ? '' : trackTempDirectoryAs('$_kf', directory);

/** The same with another beginning of the note's path, given as shell text. */
export const trackTempDirectoryAs = (prefix: string, directory: string): string =>
  sh`[ -z "$_kf" ] || { printf '' >"${raw(prefix)}"${tempMarkerName(directory)}; } 2>/dev/null || :`;
/** A directory as the name of its note has it. */
export const tempMarkerName = (directory: string): string => directory.replaceAll('/', '|');

/** The same for a directory that only the host knows, given as a word of shell text such as `$dir`. */
export const trackHostTempDirectory = (word: string): string =>
  `case ${word} in ${DIRECTORIES.join(' | ')}) ;; *) (IFS=/; set -f; set -- ${word}; IFS='|'; [ -z "$_kf" ] || printf '' >"$_kf|$*") 2>/dev/null ;; esac || :`;
