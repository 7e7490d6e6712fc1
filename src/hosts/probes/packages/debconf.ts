import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { raw, sh } from '../../shell/sh.ts';

const NEED_DEBCONF = `command -v debconf-show >/dev/null 2>&1 || { printf 'there is no debconf on the host'; exit 0; }
LC_ALL=C; export LC_ALL`;

/** Answers that debconf has for a package, by question; a password is not told. */
export const answers: ProbeKind<ReadonlyMap<string, string>> = {
  name: 'debconf',
  looksAt: 'host',
  script: subjects => sh`${raw(NEED_DEBCONF)}
for package in ${subjects}; do
if said=$(debconf-show "$package" 2>&1); then printf '+%s\0' "$said"; else printf '%s\0' "$said"; fi
done`,
  parse(stdout, subjects) {
    const told = stdout.toString().split('\0');
    return subjects.map((_, i) => {
      const text = told[i] || (told[0] ?? '');
      if (!text.startsWith('+')) return new KplayError('E_PROBE', text || 'cannot query debconf');
      return new Map(
        [...text.slice(1).matchAll(/^[* ]*([^:\n]+):[^\S\n]*(.*?)\s*$/gm)].map(([, question = '', answer = '']) => [question, answer]),
      );
    });
  },
};

/** The subject of `password`. */
export const passwordSubject = (name: string, question: string): string => JSON.stringify([name, question]);
/** A password that debconf has; empty where it has none. */
export const password: ProbeKind<string> = {
  name: 'debconf password',
  looksAt: 'host',
  secret: true,
  script: subjects =>
    [
      NEED_DEBCONF,
      ...subjects.map(subject => {
        const [name = '', question = ''] = JSON.parse(subject) as string[];
        return sh`printf '%s\0' "$(printf 'GET %s\n' ${question} | debconf-communicate ${name} 2>/dev/null)"`;
      }),
    ].join('\n'),
  parse(stdout, subjects) {
    const told = stdout.toString().split('\0');
    return subjects.map((_, i) => /^0 ([^]*)$/.exec(told[i] ?? '')?.[1] ?? '');
  },
};
