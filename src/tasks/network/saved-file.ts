import type { Algorithm } from '../../hosts/probes/digest.ts';
import { type Node, NODE_FORMAT, parseNode, type Stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { BACKUP } from '../files/atomic-write.ts';
import { applyAttributes, newNode, type ResolvedAttributes } from '../files/attributes.ts';
import { type HttpResponse, replaceWithBody } from './http.ts';

interface SaveFile {
  readonly at: Stat;
  readonly algorithm: Algorithm;
  /** The digest that the body must have. */
  readonly digest: string | undefined;
  readonly attributes: ResolvedAttributes;
  readonly backup: boolean;
}

/** A `saveScript` for `httpScript`: replaces the file if the body differs and has the right digest. Prints what `parseSavedFile` reads. */
export const saveFileScript = ({ at, algorithm, digest, attributes, backup }: SaveFile): string => {
  const bits = attributes.bits ?? newNode('file', at.umask).bits;
  return sh`dest=${at.path} backup=
[ "$status" != -1 ] || status=$(sed -n 's/^HTTP[^ ]* \([0-9]*\).*/\1/p' "$d/h" | tail -n 1)
say() { printf '%s\0%s\0%s\0%s\0%s\0%s\0' "$1" "$dest" "$old" "$now" "$md5" "$backup"; stat -c ${NODE_FORMAT} -- "$dest" 2>/dev/null; }
old= now= md5=
case $status in
  304) ${raw(['set -e', ...applyAttributes(at.path, attributes).split('\n').filter(Boolean), 'say same', 'exit'].join('; '))} ;;
  200) ;;
  *) say refused; exit 0 ;;
esac
if [ -d "$dest" ]; then
  name=$(sed -n 's/^[Cc]ontent-[Dd]isposition:.*filename="\{0,1\}\([^";]*\).*/\1/p' "$d/h" | tr -d '\r' | tail -n 1); name=${raw('${name##*/}')}
  [ -n "$name" ] || { name=${raw('${url%%[?#]*}')}; name=${raw('${name#*://}')}; case $name in */*) name=${raw('${name##*/}')} ;; *) name= ;; esac; }
  dest=${raw('${dest%/}/${name:-index.html}')}
fi
sum() { "$1"sum <"$2" 2>/dev/null | cut -d' ' -f1; }
now=$(sum sha1 "$d/b"); md5=$(sum md5 "$d/b"); [ ! -f "$dest" ] || old=$(sum sha1 "$dest")
have=$(sum ${algorithm} "$d/b")
${raw(digest === undefined ? ':' : sh`[ "$have" = ${digest} ] || { echo "The checksum for $url did not match "${digest}"; it was $have." >&2; exit 1; }`)}
if cmp -s "$d/b" "$dest"; then
set -e
${raw(applyAttributes(raw('"$dest"'), attributes))}
say same
else
${raw(backup ? `if [ -e "$dest" ]; then\n${BACKUP}\nfi` : '')}
${raw(replaceWithBody(bits, applyAttributes(raw('"$new"'), attributes)))}
say fetched
fi`;
};

/** What became of a fetched file on the host. */
interface SavedFile {
  readonly became: string;
  readonly dest: string;
  readonly old: string;
  readonly now: string;
  readonly md5: string;
  readonly backup: string;
  readonly node?: Node | undefined;
}
export const parseSavedFile = ({ saved }: HttpResponse): SavedFile => {
  const [became = '', dest = '', old = '', now = '', md5 = '', backup = '', node = ''] = saved.toString().split('\0');
  return { became, dest, old, now, md5, backup, node: parseNode(node.trim()) };
};
