import { trackHostTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { COPY_DEST_ATTRIBUTES } from '../files/atomic-write.ts';

/** Parts of a `saveScript` for `httpScript` that write the body to `$dest`. */

/** Shell functions that decode their argument: the bytes of a header as Latin-1, as Python does, and the percent escapes of a URL. */
const DECODERS = String.raw`from_latin1() {
  case $1 in *[!A-Za-z0-9._-]*) ;; *) printf %s "$1"; return ;; esac
  printf "$(printf %s "$1" | od -An -v -tu1 |
    awk '{ for (i = 1; i <= NF; i++) if ($i < 128) printf "\\%03o", $i; else printf "\\%o\\%o", 192 + int($i / 64), 128 + $i % 64 }')"
}
unquote() {
  case $1 in *%*) ;; *) printf %s "$1"; return ;; esac
  printf %b "$(printf '%s\n' "$1" | sed 's/\\/%5C/g' | awk '
    function digit(at) { return index("0123456789abcdef", tolower(substr($0, at, 1))) - 1 }
    { while (match($0, /%[0-9A-Fa-f][0-9A-Fa-f]/)) {
        printf "%s\\0%03o", substr($0, 1, RSTART - 1), 16 * digit(RSTART + 1) + digit(RSTART + 2); $0 = substr($0, RSTART + 3) }
      print }')"
}`;

/** Ansible's two modules read Content-Disposition and the URL differently. */
const NAMES = {
  get_url: { header: String.raw`s/^[^:]*: *attachment; \{0,1\}filename="\{0,1\}\([^"]*\).*/\1/p`, url: 'name=${path##*/}' },
  uri: {
    header: String.raw`s/.*[:;] *[Ff]ile[Nn]ame *= *"\([^"]*\)".*/\1/p; t
s/.*[:;] *[Ff]ile[Nn]ame *= *\([^;]*\).*/\1/p`,
    url: 'path=${path%"${path##*[!/]}"}; name=$(unquote "${path##*/}")',
  },
} as const;

/** If `$dest` is a directory, appends the file name that the server or the URL gives. That name never leads out of the directory. */
export const nameInDirectory = (module: keyof typeof NAMES): string => sh`if [ -d "$dest" ]; then
${raw(DECODERS)}
name=$(from_latin1 "$(LC_ALL=C grep -ai '^content-disposition:' "$d/h" | tr -d '\r' | LC_ALL=C sed -n ${NAMES[module].header} | tail -n 1)")
${raw(`path=\${url%%[?#]*}; path=\${path#*://}; case $path in */*) path=/\${path#*/} ;; *) path= ;; esac
[ -n "\${name##*/}" ] || { ${NAMES[module].url}; }
name=\${name##*/}
case $name in '' | . | ..) name=index.html ;; esac
dest=\${dest%/}/$name`)}
fi`;

const MOVE = 'mv -f -- "$new" "$dest"';

/**
 * Replaces `$dest` with the body in one rename, or exits with everything as it was. `attributesScript` sets the owner and permissions of
 * `$new` before anything is written to it. With `unsafeWrites`, a file that cannot be replaced is overwritten.
 */
export const replaceWithBody = (attributesScript: string, unsafeWrites = false): string => sh`set -e
case $dest in */*) new=${raw('${dest%/*}')} ;; *) new=. ;; esac
[ -d "$new/" ] || { echo "Destination $new does not exist" >&2; exit 1; }
new=$(cd -- "$new/" && pwd)
if [ -w "$new" ]; then
${raw(trackHostTempDirectory('$new'))}
new=$(mktemp -- "$new/${TEMP_PREFIX}XXXXXX")
else ${raw(unsafeWrites ? 'new=$(mktemp -- "$much/XXXXXX")' : 'echo "Destination $new is not writable" >&2; exit 1')}; fi
trap 'rm -rf -- "$d" "$much" "$new"' EXIT
exec 3>"$new"
if [ -e "$dest" ]; then
${raw(COPY_DEST_ATTRIBUTES)}
else chmod =rw -- "$new"; fi
${raw(attributesScript)}
cat -- "$d/b" >&3
exec 3>&-
${raw(unsafeWrites ? `${MOVE} 2>/dev/null || (cat -- "$d/b" >"$dest"; new=$dest\n${attributesScript}\n)` : MOVE)}`;
