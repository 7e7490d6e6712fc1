import { cached } from './script-cache.ts';
import { raw, sh } from './sh.ts';

/*
 * A task's `environment` is for the programs that Ansible would run. kplay's own scripts stand in for Python code, so they must not depend on it. Most
 * variables are exported for the whole script, where git, apt-get and curl find them. Those that change how a shell or the basic tools work are withheld:
 * their values are in `kplay_env_NAME`, and only the user's own programs get them.
 */

const WITHHELD = new RegExp(
  `^(?:${[
    'PATH|TMPDIR|IFS|CDPATH|PWD|OLDPWD|OPTIND|TMOUT|GLOBIGNORE|EXECIGNORE|FUNCNEST|BASH_COMPAT|BASH_XTRACEFD',
    'LANG|LANGUAGE|LC_\\w+',
    'POSIXLY_CORRECT|_POSIX2_VERSION|QUOTING_STYLE|TIME_STYLE|\\w*BLOCK_?SIZE|GREP_OPTIONS|VERSION_CONTROL|SIMPLE_BACKUP_SUFFIX',
    'kplay_\\w*|_k\\w*',
  ].join('|')})$`,
);

/** Shell text for the value that a variable has for the task. `otherwise` is shell text for when it is unset. */
export const taskVariable = (name: string, otherwise: string): string =>
  WITHHELD.test(name) ? `\${kplay_env_${name}-\${${name}-${otherwise}}}` : `\${${name}-${otherwise}}`;

/** Shell text that exports the task's whole environment. Only `exec` of the user's program may follow in that shell. */
export const APPLY_ENVIRONMENT = 'eval "${kplay_env-}"';

/** The programs that scripts use where Ansible uses Python. */
const TOOLS = [
  'awk base64 basename cat chgrp chmod chown cmp cp curl cut date dd dirname env find flock getent grep head id ln ls md5sum mkdir mkfifo mktemp mv nohup od',
  'readlink realpath rm rmdir sed setsid sh sha1sum sha256sum sleep sort stat sync tail tee touch tr uname wc wget xargs',
].join(' ');

/**
 * The task's directories come before the shell's own, so that a module finds the git or systemctl that Ansible would find. One that has its own version of
 * a basic tool comes last instead.
 */
const MERGE_PATH = cached(`kplay_first= kplay_last= _kv=\${_kv-$(command -v setsid)}
for kplay_at do
  case :$PATH: in *:"$kplay_at":*) ;; *) for kplay_tool in ${TOOLS}; do
    [ ! -x "$kplay_at/$kplay_tool" ] || { kplay_last=$kplay_last:$kplay_at; continue 2; }
  done ;; esac
  kplay_first=$kplay_first$kplay_at:
done
PATH=$kplay_first$PATH$kplay_last
set --`);

/** Python, too, passes over a temporary directory that cannot be used. */
const USE_TMPDIR = 'if [ -d "$kplay_env_TMPDIR" ] && [ -w "$kplay_env_TMPDIR" ]; then export TMPDIR="$kplay_env_TMPDIR"; fi\n';

const assignment = ([name, value]: readonly [string, string]): string => sh`${raw(name)}=${value}`;
/** One `export` line for each variable. */
export const exportLines = (environment: Iterable<readonly [string, string]>): string =>
  [...environment].map(variable => `export ${assignment(variable)}\n`).join('');

/** What precedes every script of a task with this environment. */
export const environmentPrelude = (environment: ReadonlyMap<string, string>): string => {
  if (environment.size === 0) return '';
  const directories = environment
    .get('PATH')
    ?.split(':')
    .filter(directory => directory !== '');
  return [
    sh`kplay_env=${`export ${[...environment].map(assignment).join(' ')}`}` + '\n',
    ...[...environment].map(([name, value]) =>
      WITHHELD.test(name) ? `kplay_env_${assignment([name, value])}\n` : exportLines([[name, value]]),
    ),
    directories === undefined ? '' : `${sh`set -- ${directories}`}\n${MERGE_PATH}`,
    environment.has('TMPDIR') ? USE_TMPDIR : '',
  ].join('');
};

/** Shell text for the shell that runs the user's command lines, and the preludes that select it: `ansible_shell_executable`, or the login shell. */
export const TASK_SHELL = '"${kplay_executable:-/bin/sh}"';
export const shellPrelude = (executable: string): string =>
  executable === '' || executable === '/bin/sh' ? '' : sh`kplay_executable=${executable}` + '\n';
export const LOGIN_SHELL = 'kplay_executable=$SHELL\n';
