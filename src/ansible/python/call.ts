import { createHash } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import type { Output, Step } from '../../model/module.ts';
import { APPLY_ENVIRONMENT } from '../../hosts/shell/environment.ts';
import { cached } from '../../hosts/shell/script-cache.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { trackHostTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import type { Archive } from './archive.ts';
import { PYTHONS } from './host-python.ts';
import type { ModuleOutput } from './module-output.ts';

/** Finds or makes the user's directory of archives, where no other user can put any. The names are long because a module sees exported variables. */
const LIBRARY = `kplay_is_ours() {
  [ -d "$kplay_from" ] || (umask 077; mkdir -p "$kplay_from") 2>/dev/null
  [ -O "$kplay_from" ] && [ ! -L "$kplay_from" ] && [ -w "$kplay_from" ]
}
kplay_from=\${HOME:-/nonexistent}/.cache/kplay/modules
kplay_is_ours || { kplay_from=/var/tmp/.kplay-modules-$(id -u); kplay_is_ours; } || {
  echo "neither ~/.cache nor /var/tmp can be written, where Ansible's modules are kept" >&2
  exit 1
}`;

/** What nobody has used for a quarter of a year belongs to playbooks of the past; an archive that is needed after all is sent again. */
const KEPT_DAYS = 90;

/** Puts an archive, which is read on stdin, among those of the user. */
export const uploadStep = (archive: Archive): Step => ({
  script: sh`${raw(LIBRARY)}
${raw(trackHostTempDirectory('$kplay_from'))}
kplay_new=$kplay_from/${raw(TEMP_PREFIX.text)}$$
cat >"$kplay_new" && mv -f "$kplay_new" "$kplay_from"/${archive.name}.zip || exit
# Other runs may remove what is theirs meanwhile.
find "$kplay_from"/* -prune -mtime +${KEPT_DAYS} -exec rm -rf {} + 2>/dev/null || :`,
  stdin: archive.bytes(),
});

/** Prints which archives are not there, and ends then. */
const LOOK = `${LIBRARY}
kplay_lacks=
for kplay_name in "$kplay_common" "$kplay_module"; do
  [ -s "$kplay_from/$kplay_name.zip" ] || { echo "missing $kplay_name"; kplay_lacks=yes; }
done
[ -z "$kplay_lacks" ] || exit 0`;

const CALL = cached(`${LOOK}
kplay_server=
for kplay_at in /dev/shm /run /tmp /var/tmp; do
  kplay_server=$kplay_at/${TEMP_PREFIX.text}python-$kplay_key
  if [ -p "$kplay_server/out" ] && read -r kplay_pid <"$kplay_server/pid" && kill -0 "$kplay_pid"; then break; fi 2>/dev/null
  kplay_server=
done
if [ -z "$kplay_server" ]; then
  for kplay_at in /dev/shm /run /tmp /var/tmp; do
    kplay_server=$kplay_at/${TEMP_PREFIX.text}python-$kplay_key
    rm -rf "$kplay_server"
    (umask 077; mkdir "$kplay_server") 2>/dev/null && break
    kplay_server=
  done
  [ -n "$kplay_server" ] || { echo 'no writable directory for temporary files' >&2; exit 1; }
  kplay_why=
  for kplay_name; do
    # Ansible discovers an interpreter without the task's environment.
    kplay_python=$([ $# = 1 ] || PATH=\${_kq-$PATH}; command -v "\${kplay_name%% *}") || continue
    # The inventory may give words for it: /usr/bin/env python3. One that is too old, or only a placeholder, is passed over.
    { kplay_why=$( (set -f; set -- $kplay_name; shift; set -- "$kplay_python" "$@" "$kplay_from/$kplay_common.zip" "$kplay_server" $$
      ${APPLY_ENVIRONMENT}; exec "$@") </dev/null 2>&1) && break; } 3>&1
    kplay_why="$kplay_name: $kplay_why"
  done
  if ! [ -p "$kplay_server/out" ] || ! [ -s "$kplay_server/pid" ]; then
    rm -rf "$kplay_server"
    [ -n "$kplay_why" ] || { echo "no $*"; exit 0; }
    printf '%s\\n' "$kplay_why" >&2
    exit 1
  fi
fi
# A builtin of the shell: no list of processes shows it.
printf '[%s, %s, "%s"]' "$kplay_task" "$kplay_settings" "$kplay_module" >"$kplay_server/in"
# The interpreter prints the answer, and then tells that it is complete.
read -r kplay_end <"$kplay_server/out"`);

/** What a module needs on the host: the code that all share, and its own. */
export interface Archives {
  readonly common: Archive;
  readonly module: Archive;
}

/** Asks which archives the host has not got. */
export const missingArchivesStep = ({ common, module }: Archives): Step => ({
  script: `${sh`kplay_common=${common.name} kplay_module=${module.name}`}\n${LOOK}`,
});

interface Call {
  /** JSON for the interpreter. */
  readonly task: string;
  /** JSON as well: arguments that are the same in most calls of a run. */
  readonly settings: string;
  /** From the inventory; undefined: to be found. */
  readonly interpreter: string | undefined;
  /** Tells environments apart, which an interpreter has from its start. */
  readonly environment: string;
}

/** Runs a module in the interpreter that serves this shell, which is started for the first one. */
export const callStep = ({ common, module }: Archives, { task, settings, interpreter, environment }: Call): Step => {
  const pythons = interpreter === undefined ? PYTHONS : [interpreter];
  const key = createHash('sha256')
    .update(`${common.name} ${pythons.join(':')} ${environment}`)
    .digest('hex')
    .slice(0, 12);
  const shared = sh`kplay_common=${common.name} kplay_key=${key} kplay_settings=${settings}
set -- ${pythons}`;
  return { exit: 'any', script: `${cached(shared)}${sh`kplay_module=${module.name} kplay_task=${task}`}\n${CALL}` };
};

/** The archives that the host has not got; what needs them has not run. */
export const missingIn = ({ stdout }: Output): readonly string[] => {
  const lead = 'missing ';
  if (!stdout.subarray(0, lead.length).equals(Buffer.from(lead))) return [];
  return stdout
    .toString()
    .trim()
    .split('\n')
    .map(line => line.slice(lead.length));
};

/** What the module has printed. E_STATE where the host has no Python, E_ACT where the interpreter did not start. */
export const printedIn = ({ stdout, stderr, rc }: Output, module: string): ModuleOutput => {
  const answer = stdout.toString();
  const [, tried] = /^no (.*)\n$/.exec(answer) ?? [];
  if (tried !== undefined)
    throw new KplayError('E_STATE', `${module} requires Python, which was not found on the host (${tried})`, {
      hint: 'install python3 on the host, or set ansible_python_interpreter to its path',
    });
  if (!answer.startsWith('[') || !answer.endsWith('\n'))
    throw new KplayError('E_ACT', `the host's Python could not run ${module}`, { detail: `${stdout}${stderr}`.trim() || `status ${rc}` });
  const [status, out, err] = JSON.parse(answer) as [number, string, string];
  return { rc: status, stdout: out, stderr: err };
};
