import type { ProbeKind } from '../../model/probe.ts';
import { sh } from '../shell/sh.ts';

/** A service as the init system of a host without systemd knows it. */
export interface InitScript {
  /** What starts it and what has it started on boot; undefined where there is no such service. */
  readonly manager: 'openrc' | 'update-rc.d' | 'chkconfig' | 'insserv' | undefined;
  readonly runsOnBoot: boolean;
  /** Undefined where its script does not say. */
  readonly isRunning: boolean | undefined;
}
/** Which service, what its script is told beside the verb, text that `ps` shows of it while it runs, and OpenRC's runlevel. */
interface Question {
  readonly name: string;
  readonly arguments: string;
  readonly pattern: string;
  readonly runlevel: string;
}
export const initScriptSubject = ({ name, arguments: more, pattern, runlevel }: Question): string =>
  [name, more, pattern, runlevel].join('\0');

/** `control NAME VERB [ARGUMENT...]`, with the paths that a login may not have. */
export const CONTROL = `PATH=$PATH:/sbin:/usr/sbin:/bin:/usr/bin; export PATH LC_ALL=C
has() { command -v "$1" >/dev/null 2>&1; }
control() { if has rc-service; then rc-service "$@"; elif has service; then service "$@"; else name=$1; shift; "/etc/init.d/$name" "$@"; fi; }`;

/** As the fact `service_mgr`: where the first process is a shell, what is installed counts, though it does not run. */
const IS_SYSTEMD = `systemd() {
  command -v systemctl >/dev/null 2>&1 || return
  [ ! -d /run/systemd/system ] || return 0
  init=
  { read -r init </proc/1/comm; } 2>/dev/null
  case $init in
    systemd) return ;;
    '' | init | *sh) [ ! -e /sbin/openrc ] || return 1 ;;
    *) return 1 ;;
  esac
  case $(readlink /sbin/init) in systemd | */systemd) ;; *) return 1 ;; esac
}`;

const LOOK = `look() {
  manager= boot= state=
  if has rc-service; then
    [ ! -e "/etc/init.d/$1" ] || manager=openrc
    ! rc-update show "$4" 2>/dev/null | grep -q "^ *$1 |" || boot=1
  elif [ -f "/etc/init.d/$1" ]; then
    for manager in update-rc.d insserv chkconfig ''; do ! has "$manager" || break; done
    for link in /etc/rc?.d/S??"$1"; do [ ! -L "$link" ] || boot=1; done
  fi
  if [ -n "$manager" ] && [ -z "$3" ]; then
    state=$(control "$1" status $2 2>/dev/null </dev/null)
    state="$? $state"
  elif [ -n "$manager" ]; then
    state=3
    for process in /proc/[0-9]*; do
      case $(tr '\\0' ' ' <"$process/cmdline" 2>/dev/null) in *"$3"*) [ "$process" = "/proc/$$" ] || state=0 ;; esac
    done
  fi
  printf '%s\\0%s\\0%s\\0' "$manager" "$boot" "$state"
}`;

/** Undefined where systemd manages the services. */
export const initScript: ProbeKind<InitScript | undefined> = {
  name: 'init-script',
  looksAt: 'host',
  script: subjects =>
    [IS_SYSTEMD, 'systemd && exit', CONTROL, LOOK, ...subjects.map(subject => sh`look ${subject.split('\0')}`)].join('\n'),
  parse(stdout, subjects) {
    const fields = stdout.toString().split('\0');
    return subjects.map((subject, i) => {
      const [manager, boot, state = ''] = fields.slice(3 * i, 3 * i + 3);
      if (boot === undefined) return undefined;
      return {
        manager: manager === '' ? undefined : (manager as InitScript['manager']),
        runsOnBoot: boot === '1',
        isRunning: running(state, subject.slice(0, subject.indexOf('\0'))),
      };
    });
  },
};

/** By the status of its script, else by what that prints, as in Ansible; the Linux Standard Base gives 1 to 4 to what does not run. */
const running = (state: string, name: string): boolean | undefined => {
  const [, status = '', text = ''] = /^(\d+) ?([^]*)$/.exec(state) ?? [];
  if (['1', '2', '3', '4', '69'].includes(status)) return false;
  const said = text.includes('\n') ? '' : text.toLowerCase().replaceAll(name.toLowerCase(), '');
  if (said.includes('stop')) return false;
  if (said.includes('run')) return !said.includes('not ');
  if (/could not access pid file|is dead and pid file exists|dead but/.test(said)) return false;
  return (said.includes('start') && !said.includes('not ')) || status === '0' || undefined;
};
