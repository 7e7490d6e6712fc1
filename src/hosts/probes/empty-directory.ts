import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../shell/path.ts';

/** Whether a directory is empty; false for anything that is not a directory. Starts no process. */
export const empty: ProbeKind<boolean> = {
  name: 'empty directory',
  looksAt: 'host',
  script: subjects => `look() {
[ -d "$1" ] || { echo 0; return; }
for f in "$1"/* "$1"/.[!.]* "$1"/..?*; do if [ -e "$f" ] || [ -L "$f" ]; then echo 0; return; fi; done
echo 1
}
${subjects.map(subject => `look ${shellPath(subject).text}`).join('\n')}`,
  parse: (stdout, subjects) => {
    const lines = stdout.toString().split('\n');
    return subjects.map((_, i) => lines[i] === '1');
  },
};
