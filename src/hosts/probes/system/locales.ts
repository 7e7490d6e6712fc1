import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { sh } from '../../shell/sh.ts';

export interface Locale {
  readonly isGenerated: boolean;
  /** Its charset, as the system's list of locales has it. */
  readonly charset: string | undefined;
}
/** `locale -a` writes a charset in lower case, without hyphens. */
const plain = (name: string): string => name.replace(/\..*/, charset => charset.toLowerCase().replace(/[-_]/g, ''));

/** The subject is a locale: `de_DE.UTF-8`. */
export const locales: ProbeKind<Locale> = {
  name: 'locales',
  looksAt: 'host',
  script: subjects => sh`printf '%s\0' "$(locale -a 2>/dev/null)"
for name in ${subjects}; do
printf '%s\0' "$(awk 'BEGIN { name = ARGV[1]; ARGV[1] = "" } { sub(/^ *# */, "") } $1 == name { print $2; exit }' "$name" /usr/share/i18n/SUPPORTED 2>/dev/null)"
done`,
  parse(stdout, subjects) {
    const [generated = '', ...charsets] = stdout.toString().split('\0');
    const all = new Set(generated.split('\n').map(plain));
    return subjects.map((name, i) => {
      const charset = charsets[i];
      if (charset === undefined) return new KplayError('E_PROBE', 'cannot list the locales');
      return { isGenerated: all.has(plain(name)), charset: charset || undefined };
    });
  },
};
