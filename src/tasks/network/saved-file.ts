import type { Algorithm } from '../../hosts/probes/digest.ts';
import { type Node, NODE_FORMAT, parseNode, type Stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { BACKUP } from '../files/atomic-write.ts';
import { applyAttributes, type ResolvedAttributes } from '../files/attributes.ts';
import { nameInDirectory, replaceWithBody } from './download.ts';
import type { HttpResponse } from './http-response.ts';

interface SaveFile {
  readonly at: Stat;
  readonly algorithm: Algorithm;
  /** The digest that the body must have. */
  readonly digest: string | undefined;
  readonly attributes: ResolvedAttributes;
  readonly backup: boolean;
  readonly unsafeWrites: boolean;
}

/** A `saveScript` for `httpScript`: replaces the file if the body differs and has the right digest. Prints what `parseSavedFile` reads. */
export const saveFileScript = ({ at, algorithm, digest, attributes, backup, unsafeWrites }: SaveFile): string => {
  const { flags, ...permissions } = attributes;
  const keep = sh`set -e
before=$(stat -c ${NODE_FORMAT} -- "$dest")
${raw(applyAttributes(raw('"$dest"'), attributes))}
report kept`;
  const mismatch = (wanted: string): string => sh`have=$(sum ${algorithm} "$b")
[ "$have" = ${wanted} ] || { printf 'The checksum for %s did not match %s; it was %s.\n' "$b" ${wanted} "$have" >&2; exit 1; }`;
  return sh`dest=${at.path} backup= before= old= now= md5=
report() { printf '%s\0' "$1" "$dest" "$b" "$old" "$now" "$md5" "$backup" "$before"; stat -c ${NODE_FORMAT} -- "$dest" 2>/dev/null; }
case $status in
  304) ${raw(keep)}; exit ;;
  200) ;;
  *) report refused; exit 0 ;;
esac
${raw(nameInDirectory('get_url'))}
sum() { "$1"sum <"$2" 2>/dev/null | cut -d' ' -f1; }
now=$(sum sha1 "$b"); md5=$(sum md5 "$b"); [ ! -f "$dest" ] || old=$(sum sha1 "$dest")
${raw(digest === undefined ? '' : mismatch(digest))}
if cmp -s "$b" "$dest"; then
${raw(keep)}
else
${raw(backup ? `if [ -e "$dest" ]; then\n${BACKUP}\nfi` : '')}
${raw(replaceWithBody(applyAttributes(raw('"$new"'), permissions), unsafeWrites))}
${raw(applyAttributes(raw('"$dest"'), { flags }))}
report replaced
fi`;
};

/** What became of a downloaded file on the host. */
interface SavedFile {
  readonly isRefused: boolean;
  readonly isChanged: boolean;
  readonly dest: string;
  /** The temporary file. */
  readonly src: string;
  /** SHA-1 digests of the previous file and of the download. */
  readonly old: string;
  readonly now: string;
  readonly md5: string;
  readonly backup: string;
  readonly node?: Node | undefined;
}
export const parseSavedFile = ({ saved }: HttpResponse): SavedFile => {
  const [outcome, dest = '', src = '', old = '', now = '', md5 = '', backup = '', ...lines] = saved.toString().split('\0');
  const [before, node] = lines.map(line => parseNode(line.trim()));
  const isChanged = outcome === 'replaced' || (['uid', 'gid', 'bits'] as const).some(key => before?.[key] !== node?.[key]);
  return { isRefused: outcome === 'refused', isChanged, dest, src, old, now, md5, backup, node };
};
