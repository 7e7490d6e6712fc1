import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { sh } from '../../shell/sh.ts';

/** What dpkg is told to do with a package: `install`, `hold` …; undefined where it knows no such package. */
export const selection: ProbeKind<string | undefined> = {
  name: 'dpkg selection',
  looksAt: 'host',
  script: subjects => sh`command -v dpkg >/dev/null 2>&1 || { printf none; exit 0; }
for name in ${subjects}; do
printf '%s\0' "$(dpkg --get-selections "$name" 2>/dev/null | awk '{ print $2; exit }')"
done`,
  parse(stdout, subjects) {
    const text = stdout.toString();
    const found = text.split('\0');
    return subjects.map((_, i) =>
      text === 'none' ? new KplayError('E_PROBE', 'dpkg is not installed on the host') : found[i] === '' ? undefined : found[i],
    );
  },
};
