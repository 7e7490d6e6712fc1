import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { cached } from '../../shell/script-cache.ts';
import { raw, sh } from '../../shell/sh.ts';
import { NEED_APT, noApt } from '../apt.ts';

/** A package that is installed, as package_facts tells it. */
export type InstalledPackage = Readonly<Record<'name' | 'version' | 'arch' | 'category' | 'origin', string>>;

const ROW = '${Package}\t${Architecture}\t${Version}\t${Section}\t${db:Status-Status}\n';
/** `apt-cache policy` tells who makes each list, and then, with names, which lists have the installed version: the first one counts. */
const ORIGINS = String.raw`/^     release / {
  told = match($0, /[ ,]o=/) ? substr($0, RSTART + 3) : ""
  sub(/,[a-z]=.*/, "", told); origin[file] = told; next
}
/^ \*\*\* / { isNext = 1; next }
/^ *-?[0-9]+ / {
  file = $0; sub(/^ *-?[0-9]+ /, "", file)
  if (isNext && origin[file] != "") print name "\t" origin[file]
  isNext = 0; next
}
/^[^ ]/ { name = substr($0, 1, length($0) - 1) }`;
/** A repository may have a package in another section than the package says. Reads the rows, an empty line, and apt's lists. */
const SECTIONS = String.raw`BEGIN { FS = "\t" }
!isList { if ($0 == "") { isList = 1; FS = " " } else section[$1 " " $3] = $4; next }
/^Package: / { name = $2 }
/^Version: / { version = $2 }
/^Section: / {
  id = name " " version
  if (id in section && section[id] != $2) print name "\t" $2
  delete section[id]
}`;
const SCRIPT = cached(sh`${raw(NEED_APT)}
rows=$(dpkg-query -W -f ${ROW} 2>/dev/null | grep -Ev '	(not-installed|config-files)$')
printf '%s\0' "$(dpkg --print-architecture)" "$rows"
{ printf '%s\n\n' "$rows"; /usr/lib/apt/apt-helper cat-file /var/lib/apt/lists/*_Packages*; } 2>/dev/null | awk ${SECTIONS}
printf '\0'
{ apt-cache policy; apt-cache policy $(printf '%s\n' "$rows" | awk -F '\t' '{ print $1 ":" $2 }'); } 2>/dev/null | awk ${ORIGINS}
:`);

/** All that is installed. The subject is ignored. */
export const installedPackages: ProbeKind<readonly InstalledPackage[]> = {
  name: 'installed packages',
  looksAt: 'host',
  script: () => SCRIPT,
  parse(stdout, subjects) {
    const found = noApt(stdout) ?? read(stdout.toString());
    return subjects.map(() => found);
  },
};

const read = (text: string): readonly InstalledPackage[] | KplayError => {
  const [native = '', rows = '', sections = '', lists] = text.split('\0');
  if (lists === undefined) return new KplayError('E_PROBE', 'cannot list the installed packages', { detail: text });
  const [sectionOf, originOf] = [byName(sections), byName(lists)];
  return rows.split('\n').flatMap(row => {
    const [bare = '', arch = '', version = '', category = ''] = row.split('\t');
    const name = arch === native || arch === 'all' ? bare : `${bare}:${arch}`;
    return bare === '' ? [] : [{ name, version, arch, category: sectionOf.get(bare) ?? category, origin: originOf.get(name) ?? '' }];
  });
};
const byName = (lines: string): ReadonlyMap<string, string> => new Map(lines.split('\n').map(line => line.split('\t') as [string, string]));
