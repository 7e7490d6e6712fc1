import { randomBytes } from 'node:crypto';
import { basicAuth } from '../../model/basic-auth.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import type { Login } from './http-request.ts';

export const basicAuthorization = ({ user, password }: Login): string => basicAuth(user, password);

/** Prints `login:password` for the machine in the variable `host`, or for the default entry (netrc(5)). */
const NETRC_LOGIN = String.raw`
/^[ \t]*$/ { macro = 0 }
macro || /^[ \t]*#/ { next }
{ rest = $0
  while (match(rest, /"[^"]*"|[^ \t\r]+/)) {
    word = substr(rest, RSTART, RLENGTH); rest = substr(rest, RSTART + RLENGTH)
    if (word ~ /^".*"$/) word = substr(word, 2, length(word) - 2)
    if (key == "machine") entry = word
    if (key != "") { value[entry, key] = word; key = "" }
    else if (word == "default") entry = word
    else if (word == "macdef") { macro = 1; next }
    else if (word ~ /^#/) next
    else key = word == "user" ? "login" : word
  } }
END { entry = (host, "machine") in value ? host : "default"
  if (value[entry, "login"] != "" && value[entry, "password"] != "") printf "%s:%s", value[entry, "login"], value[entry, "password"] }`;

/** Sets `$authorization` from the user's netrc file. As in Ansible, that replaces the task's own header. */
export const READ_NETRC = sh`netrc=${raw('${NETRC:-$HOME/.netrc}')}
if [ -r "$netrc" ] && [ "$tool" != busybox ]; then
  login=$(awk -v host="$host" ${NETRC_LOGIN} <"$netrc" | base64 | tr -d '\n')
  [ -z "$login" ] || authorization="Basic $login"
fi`;

/** The shell function `digest`, which sets `$answer` for the Digest challenge in `$challenges` (RFC 7616). */
const DIGEST = `parameter() {
  printf '%s\\n' "$challenges" | sed -n "1{ s/.*[ ,]$1=\\"\\([^\\"]*\\)\\".*/\\1/p; t
s/.*[ ,]$1=\\([^ ,]*\\).*/\\1/p; }"
}
checksum() { printf %s "$1" | "$sum" | sed 's/ .*//'; }
digest() {
  realm=$(parameter realm) nonce=$(parameter nonce) opaque=$(parameter opaque) algorithm=$(parameter algorithm) counted= protection=
  case \${algorithm:=MD5} in MD5 | md5) sum=md5sum ;; SHA) sum=sha1sum ;; SHA-256) sum=sha256sum ;; *) return 1 ;; esac
  [ -z "$(parameter qop)" ] || counted=00000001:$cnonce:auth: protection=", qop=auth, nc=00000001, cnonce=\\"$cnonce\\""
  response=$(checksum "$(checksum "$user:$realm:$password"):$nonce:$counted$(checksum "$method:$target")")
  [ -z "$opaque" ] || opaque=", opaque=\\"$opaque\\""
  answer="Digest username=\\"$user\\", realm=\\"$realm\\", nonce=\\"$nonce\\", uri=\\"$target\\", response=\\"$response\\""
  answer="$answer$opaque, algorithm=\\"$algorithm\\"$protection"
}`;

/** The shell function `authenticate`, which sets `$answer` to the Authorization header that `$challenges` ask for, or fails. */
export const authenticateFunction = (login: Login | undefined): string =>
  login === undefined
    ? 'authenticate() { false; }'
    : sh`${raw(DIGEST)}
authenticate() {
  user=${login.user} password=${login.password} cnonce=${randomBytes(8).toString('hex')}
  case $challenges in
    [Dd][Ii][Gg][Ee][Ss][Tt]\ *) digest ;;
    *[Bb][Aa][Ss][Ii][Cc]*) answer=${basicAuthorization(login)} ;;
    *) false ;;
  esac
}`;
