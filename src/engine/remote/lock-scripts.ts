import type { Lock, Locks } from '../../cluster/guard/guard.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';

/**
 * A run's lock on a host is a file in memory, named after the shell that runs its changes there. That shell exits when its connection is
 * gone and its last change has ended, so a lock is valid exactly as long as its run can still change the host, without a clock or a
 * heartbeat. Each run writes its lock before it checks for others, so of two concurrent runs at least one sees the other.
 */
const BEGIN = `for dir in /dev/shm /run /tmp; do [ ! -d "$dir" ] || break; done
age() { { IFS= read -r line <"/proc/$1/stat"; } 2>/dev/null || return 1; set -- \${line##*) }; shift 19; began=$1; }
lives() { age "\${1%.*}" && [ "$began" = "\${1#*.}" ]; }
age $$ || exit
mine=$dir/kplay-$permit.$$.$began`;

/** If other users' processes are hidden (hidepid, proc(5)), every lock counts as valid. */
const CLAIM = `umask 022
if [ ! -L "$mine" ] && [ "$(cat "$mine" 2>/dev/null)" = "$text" ]; then
  echo kept
else
  rm -f "$mine"
  (set -C; printf '%s\\n' "$text" >"$mine") || exit
fi
blind=
age 1 || blind=yes
for claim in "$dir/kplay-$permit".*; do
  [ "$claim" != "$mine" ] && [ -f "$claim" ] || continue
  state=live
  [ -n "$blind" ] || lives "\${claim##*/kplay-"$permit".}" || state=dead
  printf '\\0%s\\n%s\\n' "$state" "$(cat "$claim" 2>/dev/null)"
done`;

/** Removes a dead run's lock only if its change is known to have ended, which another run may be unable to determine. */
const UNCLAIM = `rm -f "$mine"
age 1 || exit 0
for claim in "$dir/kplay-$permit".*; do
  [ -f "$claim" ] && ! lives "\${claim##*/kplay-"$permit".}" || continue
  acting=$(sed -n 3p "$claim")
  for part; do [ "$part" != "$acting" ] || rm -f "$claim"; done
done`;

/** Prints `yes` if any run holds a lock. */
export const isLockedScript = (permit: string): string => sh`permit=${permit}
${raw(BEGIN)}
for claim in "$dir/kplay-$permit".*; do [ ! -f "$claim" ] || { echo yes; break; }; done`;

interface Signed extends Lock {
  readonly run: string;
}
export const lockScript = (permit: string, { run, by, acting }: Signed): string =>
  sh`permit=${permit} text=${[run, by, acting].join('\n')}
${raw(BEGIN)}
${raw(CLAIM)}`;
export const unlockScript = (permit: string, ended: readonly string[]): string => sh`permit=${permit}
${raw(BEGIN)}
set -- ${ended}
${raw(UNCLAIM)}`;

/** Locks of other runs. One that is being written is still empty, and counts. */
export const parseLocks = (printed: string, ownRun: string): Locks => {
  const [kept = '', ...others] = printed.split('\0');
  const all = others.flatMap(text => {
    const [state = '', run = '', by = '', acting = ''] = text.split('\n');
    return run === ownRun ? [] : [{ state, by: by || 'another run', acting: acting || 'a host' }];
  });
  const of = (wanted: string): Lock[] => all.flatMap(({ state, by, acting }) => (state === wanted ? [{ by, acting }] : []));
  return { isKept: kept.trim() === 'kept', live: of('live'), dead: of('dead') };
};
