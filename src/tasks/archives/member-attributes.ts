import { raw, sh } from '../../hosts/shell/sh.ts';
import type { ResolvedAttributes } from '../files/attributes.ts';

/** The attributes of extracted files. A symbolic mode depends on each file, so the host resolves it. */
export interface MemberAttributes extends ResolvedAttributes {
  readonly mode: string | undefined;
}

/** Prints what is listed in `$d/names` and its top directories, below `$dest`; with an argument, symlinks too. */
const PATHS = `paths() { { cat "$d/names"; sed -n 's,/.*,,p' "$d/names"; } | sort -u | while IFS= read -r name; do
name=\${name#/}; name=\${name%/}
if [ -L "$dest/$name" ]; then [ -z "$1" ] || printf '%s\\0' "$dest/$name"; elif [ -e "$dest/$name" ]; then printf '%s\\0' "$dest/$name"; fi
done; }
facts() { kplay_x=; [ ! -e /sys/fs/selinux/enforce ] || kplay_x=' %C'; paths links | xargs -0 stat -c "%n %u %g %a$kplay_x" --; }`;

/** Only where the ID differs: chown clears setuid bits even if it changes nothing. */
const setId = (program: 'chown' | 'chgrp', test: '-user' | '-group', id: number): string =>
  sh`paths links | xargs -0 sh -c ${sh`find "$@" -maxdepth 0 ! ${test} ${id} -exec ${program} -h -- ${id} {} +`} sh || fail 'cannot change the owner'`;

/** Like Ansible, `-` is always a change, and `+` is compared with all flags. */
const setFlags = (flags: string): string =>
  sh`if [ ${flags[0]!} = - ] || paths '' | xargs -0 -r lsattr -d -- | sed 's/ .*//; s/-//g' | grep -qvx ${flags.slice(1)}; then
paths '' | xargs -0 -r chattr ${flags} || fail 'chattr failed'
changed=1
fi`;

/** Shell text for unarchive's script that sets the attributes, and `$changed` if any differed. */
export const attributing = ({ uid, gid, mode, context, flags }: MemberAttributes): string => {
  const steps = [
    uid === undefined ? '' : setId('chown', '-user', uid),
    gid === undefined ? '' : setId('chgrp', '-group', gid),
    // With fewer than five digits, GNU chmod keeps a directory's setgid bit.
    mode ? sh`paths '' | xargs -0 -r chmod -- ${/^\d/.test(mode) ? mode.padStart(5, '0') : mode} || fail 'cannot change the mode'` : '',
    context
      ? sh`[ ! -e /sys/fs/selinux/enforce ] || paths links | xargs -0 chcon -h ${context} -- || fail 'set selinux context failed'`
      : '',
    flags === undefined ? '' : setFlags(flags),
  ].filter(Boolean);
  if (steps.length === 0) return '';
  return sh`${raw(PATHS)}
before=$(facts)
${raw(steps.join('\n'))}
[ "$(facts)" = "$before" ] || changed=1`;
};
