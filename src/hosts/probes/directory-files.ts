import { hash } from 'node:crypto';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../shell/path.ts';
import { type Node, NODE_FORMAT, parseNode } from './stat.ts';

/** A configuration file of a directory such as /etc/modules-load.d. */
export interface DirectoryFile {
  readonly path: string;
  /** Where a symlink leads to. */
  readonly realPath: string;
  /** What a symlink leads to. */
  readonly node: Node;
  /** Without NUL bytes. */
  readonly text: string;
  /** Of the bytes of `text`, which need not be UTF-8. */
  readonly sha256: string;
}

const FIELDS = 4;

/** The regular files right in a directory, in order of name, with their text; none where there is no such directory. */
export const directoryFiles: ProbeKind<readonly DirectoryFile[]> = {
  name: 'directory files',
  looksAt: 'host',
  script: subjects => `look() {
for f in "$1"/* "$1"/.[!.]*; do
if [ -f "$f" ]; then printf '%s\\0%s\\0%s\\0%s\\0' "$f" "$([ ! -L "$f" ] || readlink -f -- "$f")" "$(stat -Lc '${NODE_FORMAT}' -- "$f")" "$(tr -d '\\000' <"$f"; echo .)"; fi
done
printf '\\0'
}
${subjects.map(subject => `look ${shellPath(subject).text}`).join('\n')}`,
  parse(stdout, subjects) {
    const fields = stdout.toString('latin1').split('\0');
    return subjects.map((subject): readonly DirectoryFile[] | Error => {
      const end = fields.findIndex((field, i) => field === '' && i % FIELDS === 0);
      if (end < 0) return new KplayError('E_PROBE', `cannot read the files in ${subject}`);
      const own = fields.splice(0, end + 1);
      return Array.from({ length: (own.length - 1) / FIELDS }, (_, i) => i * FIELDS).flatMap(at => {
        const bytes = own.slice(at, at + FIELDS).map(field => Buffer.from(field, 'latin1'));
        const [path = '', target = '', about = ''] = bytes.slice(0, -1).map(textFromBytes);
        const text = String(bytes.at(-1));
        const sha256 = hash('sha256', bytes.at(-1)!.subarray(0, -1));
        const node = parseNode(about);
        return node === undefined ? [] : [{ path, realPath: target || path, node, text: text.slice(0, -1), sha256 }];
      });
    });
  },
};
