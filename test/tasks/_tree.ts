import { execFileSync } from 'node:child_process';
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fsPath, textFromBytes } from '../../src/model/text/bytes-as-text.ts';
import type { Case } from './_cases.ts';

const namesBelow = (dir: string): readonly string[] =>
  readdirSync(fsPath(dir), { withFileTypes: true, encoding: 'buffer' }).flatMap(entry => {
    const name = textFromBytes(entry.name);
    return [name, ...(entry.isDirectory() ? namesBelow(join(dir, name)).map(inner => join(name, inner)) : [])];
  });

/** Two archives of the same files differ in their bytes, so they are compared by their members. */
const MEMBERS = `case $1 in *.gz) gzip -dc "$1" ;; *) if [ "$(head -c 2 "$1")" = PK ]; then unzip -Z1 "$1"; else tar -tf "$1"; fi | sort ;; esac`;
const contentOf = (path: string): string =>
  /\/out$|\.gz$|\.tgz$|\.zip$/.test(path) && lstatSync(path).size > 20
    ? execFileSync('sh', ['-c', MEMBERS, 'sh', path], { encoding: 'latin1' })
    : readFileSync(fsPath(path), 'latin1');

/** Every path below a case's directory with what it is. File flags and times count where the case sets them; the names of backups vary. */
export const treeOf = (dir: string, { args }: Case): unknown =>
  namesBelow(dir)
    .map(name => {
      const path = join(dir, name);
      const info = lstatSync(fsPath(path));
      const { mode, uid, gid, nlink } = info;
      const about = {
        name: name.replace(/\b(?:them|self)\b/, 'who').replace(/\.\d+\.\d{4}-\d\d-\d\d@\d\d:\d\d:\d\d~$/, '.BACKUP'),
        mode: mode.toString(8),
        uid,
        gid,
      };
      if (info.isSymbolicLink()) return { ...about, to: textFromBytes(readlinkSync(fsPath(path), 'buffer')).replaceAll(dir, '') };
      const asked = {
        flags: 'attributes' in args && path.isWellFormed() && String(execFileSync('lsattr', ['-d', path])).split(' ')[0],
        mtime: /^\d/.test(String(args['modification_time'])) && info.mtimeMs < Date.UTC(2022) && info.mtimeMs,
        atime: /^\d/.test(String(args['access_time'])) && info.atimeMs < Date.UTC(2022) && info.atimeMs,
      };
      return { ...about, ...asked, ...(info.isFile() && { nlink, content: contentOf(path) }) };
    })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
