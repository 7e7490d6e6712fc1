import { raw, sh } from '../../shell/sh.ts';

/** What `withTerminal` prints on a host without script(1). */
export const NO_SCRIPT = 'script: not found';

/**
 * `$1` is the command. script(1) makes a pseudo-terminal, types what it reads into it, and prints what appears on it. Its input is a pipe that is also open
 * for writing, because script ends or sends ^D at the end of its input. Descriptors 3 to 5 carry the command's own streams past it.
 */
const WITH_TERMINAL = [
  `command -v script >/dev/null || { echo "${NO_SCRIPT}" >&2; exit 127; };`,
  'exec 3<&0 4>&1 5>&2; : | { exec 6<>/proc/self/fd/0;',
  '({ IFS= read -r line; [ -z "$line" ] || printf "%s\\n" "$line" >&6; exec cat; } <&3 2>/dev/null 4>&- 5>&- &) |',
  'kplay_shell=$SHELL kplay_command=$1 SHELL=/bin/sh script -q -c "$2" /dev/null 3<&0 <&6 6<&- >&5; }',
].join(' ');
const INSIDE =
  'stty -echo; SHELL=$kplay_shell; set -- "$kplay_command"; unset kplay_shell kplay_command; exec /bin/sh -c "$1" <&3 >&4 2>&5 3<&- 4>&- 5>&-';

/**
 * Runs a command with a controlling terminal, while its stdin, stdout and stderr remain pipes: a terminal would merge the last two and alter binary data.
 * The first line of stdin is typed into the terminal, unless it is empty, and what the terminal shows goes to stderr. `command` is one quoted word.
 */
export const withTerminal = (command: string): string => sh`exec /bin/sh -c ${WITH_TERMINAL} /bin/sh ${raw(command)} ${INSIDE}`;
