import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { sh } from '../../shell/sh.ts';

/** A link that follows the choice of another, as a manual page does its program. */
export interface Subcommand {
  readonly name: string;
  readonly link: string;
  readonly path: string;
}
export interface Alternative {
  readonly path: string;
  readonly family: string | undefined;
  readonly priority: number;
  readonly subcommands: readonly Subcommand[];
}
/** What update-alternatives(1) knows of a name. */
export interface Alternatives {
  readonly isManual: boolean;
  /** What the link leads to. */
  readonly current: string | undefined;
  readonly link: string | undefined;
  readonly all: readonly Alternative[];
}

export const alternatives: ProbeKind<Alternatives> = {
  name: 'alternatives',
  looksAt: 'host',
  script: subjects => sh`PATH=$PATH:/usr/sbin
command -v update-alternatives >/dev/null 2>&1 || { printf none; exit 0; }
for name in ${subjects}; do printf '%s\0' "$(LC_ALL=C update-alternatives --display "$name" 2>/dev/null)"; done`,
  parse(stdout, subjects) {
    const text = stdout.toString();
    const told = text.split('\0');
    return subjects.map((_, i) =>
      text === 'none' ? new KplayError('E_PROBE', 'update-alternatives is not installed on the host') : read(told[i] ?? ''),
    );
  },
};

const read = (text: string): Alternatives => {
  const first = (pattern: RegExp): string | undefined => pattern.exec(text)?.[1];
  const links = new Map([...text.matchAll(/^\s*(?:slave|follower) (\S+) is (.*)$/gm)].map(([, name = '', link = '']) => [name, link]));
  const all = text.split(/^(?=\/)/m).flatMap((part): Alternative[] => {
    const [, path = '', family, priority] = /^(\/.*) - (?:family (\S+) )?priority (-?\d+)/.exec(part) ?? [];
    if (priority === undefined) return [];
    const subcommands = [...part.matchAll(/^\s+(?:slave|follower) (.*?): (.*)$/gm)].flatMap(([, name = '', target = '']) =>
      target === '(null)' ? [] : [{ name, link: links.get(name) ?? '', path: target }],
    );
    return [{ path, family, priority: Number(priority), subcommands }];
  });
  return {
    isManual: /\s-\s(?:status is )?manual/.test(text),
    current: first(/^\s*link currently points to (.*)$/m),
    link: first(/^\s*link (?!best|currently)\S+ is (.*)$/m),
    all,
  };
};
