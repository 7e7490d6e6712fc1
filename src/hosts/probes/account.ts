import type { ProbeKind } from '../../model/probe.ts';
import { sh, raw } from '../shell/sh.ts';

/** Takes a file, a name and its number. */
const HAS_ID = `kplay_has_id() {
while IFS=: read -r kplay_n kplay_o kplay_i kplay_o; do
[ "$kplay_n" != "$2" ] || { [ "$kplay_i" = "$3" ]; return; }
done 2>/dev/null <"$1"
return 1
}`;

/**
 * `getent`'s databases; a host without getent has the file itself. Who is asked for most is root, and mostly stands in the file's first line, which the
 * shell reads by itself.
 */
const ids = (database: 'passwd' | 'group'): ProbeKind<number | undefined> => ({
  name: `${database} id`,
  looksAt: 'host',
  script: subjects => {
    const file = raw(`/etc/${database}`);
    const all = sh`getent ${database} -- ${subjects} 2>/dev/null; [ $? -le 2 ] || cat ${file} 2>/dev/null; :`;
    if (subjects.some(name => name !== 'root')) return all;
    return sh`IFS= read -r line 2>/dev/null <${file}
case $line in root:*:0:*) printf '%s\n' "$line" ;; *) ${raw(all)} ;; esac`;
  },
  confirm: (name, id) => (id === undefined ? undefined : { functions: HAS_ID, test: sh`kplay_has_id /etc/${database} ${name} ${id}` }),
  parse: (stdout, subjects) => {
    const rows = stdout
      .toString()
      .split('\n')
      .map(line => line.split(':'));
    const ids = new Map(rows.map(([name, , id]) => [name, Number(id)]));
    const numbers = new Set(rows.map(([, , id]) => id));
    return subjects.map(name => ids.get(name) ?? (numbers.has(name) ? Number(name) : undefined));
  },
});

/** A user's numeric id by name, or by itself; undefined where there is no such user. */
export const userId = ids('passwd');
/** A group's numeric id by name, or by itself; undefined where there is no such group. */
export const groupId = ids('group');
