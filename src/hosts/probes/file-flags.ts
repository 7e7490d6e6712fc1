import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../shell/path.ts';

/** Flags of a file as lsattr(1) names them by letters; empty where there are none, or the file system knows none. */
export const fileFlags: ProbeKind<string> = {
  name: 'file flags',
  looksAt: 'host',
  script: subjects => subjects.map(subject => `lsattr -d ${shellPath(subject).text} 2>/dev/null; echo`).join('\n'),
  parse: (stdout, subjects) => {
    const answers = stdout.toString().split(/(?:^|\n)\n/);
    return subjects.map((_, i) => (answers[i] ?? '').split(' ', 1)[0]!.replaceAll('-', '').trim());
  },
};
