import { KplayError } from '../../model/errors.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { authenticateFunction, basicAuthorization, READ_NETRC } from './http-auth.ts';
import { chooseClient } from './http-clients.ts';
import { type Header, type HttpRequest, loginOf, withoutUrlCredentials } from './http-request.ts';

/**
 * The client sends single requests, and this script follows redirects and answers challenges as Python's urllib does. curl and wget each
 * have rules of their own for methods, headers and credentials, which cannot all be configured.
 */

const anyCase = (word: string): string => word.replaceAll(/[a-z]/g, letter => `[${letter.toUpperCase()}${letter}]`);

/** `split` takes `$url` apart. `resolve` replaces it with the target of `$location` (RFC 3986, section 5.2). */
const URL_FUNCTIONS = `split() {
  scheme=\${url%%://*} target=\${url#*://}; authority=\${target%%[/?#]*}; target=\${target#"$authority"}; target=\${target%%#*}
  case $target in /*) ;; *) target=/$target ;; esac
  case $scheme in ????[Ss]) scheme=https ;; [Hh]*) scheme=http ;; esac
  case $authority in '['*) host=\${authority%%]*}; host=\${host#?} ;; *) host=\${authority%:*} ;; esac
}
resolve() {
  case $location in *[!!-~]*)
    location=$(printf %s "$location" | od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) printf(($i > 32 && $i < 127) ? "%c" : "%%%02X", $i) }') ;;
  esac
  path=\${target%%[?]*}
  case $location in
    ${anyCase('http')}://* | ${anyCase('https')}://*) url=$location ;;
    //*) url=$scheme:$location ;;
    /*) url=$scheme://$authority$location ;;
    [?]*) url=$scheme://$authority$path$location ;;
    *) case \${location%%[/?#]*} in *:*) return 1 ;; esac; url=$scheme://$authority\${path%/*}/$location ;;
  esac
  split; path=\${target%%[?]*}; query=\${url#"\${url%%[?#]*}"}
  while :; do case $path in
    */./*) path=\${path%%/./*}/\${path#*/./} ;;
    */../*) parent=\${path%%/../*}; path=\${parent%/*}/\${path#*/../} ;;
    */. | */..) path=$path/ ;;
    *) break ;;
  esac; done
  url=$scheme://\${authority##*@}$path$query; split
}`;

/**
 * Reads `$d/h`, and appends it to the transcript in `$d/all`, where `@ URL` precedes each response. There are several after an interim
 * response, a proxy's, or a redirect that BusyBox has followed.
 */
const READ_HEADERS = `cr=$(printf '\\r')
read_headers() {
  location=
  while IFS= read -r line; do
    line=\${line%"$cr"}; value=\${line#*:}; value=\${value#"\${value%%[! ]*}"}; value=\${value%"\${value##*[! ]}"}
    case $line in
      HTTP/*)
        case $status in 3??) [ -z "$location" ] || resolve ;; esac
        status=\${line#* }; status=\${status%% *} location= challenges= encoding=; printf '@ %s\\n' "$url" ;;
      ${anyCase('location')}:*) location=\${location:-$value} ;;
      ${anyCase('www-authenticate')}:*) challenges="$challenges$value
" ;;
      ${anyCase('content-encoding')}:*) encoding=$value ;;
    esac
    printf '%s\\n' "$line"
  done <"$d/h" >>"$d/all"
}`;

/** Python also reads these variables in upper case, and a port in no_proxy. */
const PROXY = `export http_proxy="\${http_proxy-$HTTP_PROXY}" https_proxy="\${https_proxy-$HTTPS_PROXY}" no_proxy="\${no_proxy-$NO_PROXY}"
route() {
  direct=; IFS=', '
  for name in $no_proxy; do
    name=\${name#.}
    for known in "$host" "$authority"; do case $known in "$name" | *."$name") direct=1 ;; esac; done
  done
  unset IFS
  [ "$no_proxy" != '*' ] || direct=1
}`;

/** Patterns of `$method $status` for which a redirect is followed. */
const FOLLOWED = {
  all: '*30[12378]',
  safe: 'GET30[12378] | HEAD30[12378]',
  urllib2: 'GET30[12378] | HEAD30[12378] | POST30[123]',
  none: 'never',
} as const;
const MAX_REDIRECTS = 10;

const CONTENT_HEADERS = ['content-type', 'content-length', 'transfer-encoding'];
/** These are kept in shell variables of the same name. */
const CREDENTIALS = ['authorization', 'cookie'];

/** The request's headers by their names in lower case. */
const headersOf = (request: HttpRequest): ReadonlyMap<string, Header> => {
  const login = loginOf(request);
  const forced: readonly Header[] = login && request.forceBasicAuth === true ? [['Authorization', basicAuthorization(login)]] : [];
  const headers: readonly Header[] = [['Accept-Encoding', 'identity'], ...request.headers, ...forced];
  const [invalid] = headers.find(([name, value]) => /^$|[:\s]/.test(name) || /[\r\n\0]/.test(value.trim())) ?? [];
  if (invalid !== undefined)
    throw new KplayError('E_ARGS', `Invalid header: ${invalid}`, {
      hint: 'a name cannot contain a colon or spaces, nor a value line breaks',
    });
  return new Map(headers.map(([name, value]) => [name.toLowerCase(), [name, value.trim()]]));
};

/** Sets the variables of `CREDENTIALS`, and defines the shell function `headers`. */
const headersFunction = (request: HttpRequest, unredirected: readonly string[]): string => {
  const headers = headersOf(request);
  const lines = [...headers]
    .filter(([key]) => !CREDENTIALS.includes(key))
    .map(([key, [name, value]]) => {
      const condition = unredirected.includes(key) ? '[ $hops != 0 ] || ' : CONTENT_HEADERS.includes(key) ? '[ -n "$dropped" ] || ' : '';
      return sh`${raw(condition)}header ${`${name}: ${value}`}`;
    });
  return sh`authorization=${headers.get('authorization')?.[1] ?? ''} cookie=${headers.get('cookie')?.[1] ?? ''}
headers() {
  [ -z "$since" ] || header "If-Modified-Since: $since"
  [ -z "$answer$authorization" ] || header "Authorization: ${raw('${answer:-$authorization}')}"
  [ -z "$cookie" ] || header "Cookie: $cookie"
  ${raw(lines.join('\n'))}
}`;
};

const DECOMPRESS = `case $status/$encoding in 2??/${anyCase('gzip')})
  if [ -s "$b" ]; then
    gzip -dc <"$b" >"$b.plain" 2>"$d/log" || { cat "$d/log" >"$d/e"; status=-1; }
    mv -f "$b.plain" "$b"
  fi ;;
esac`;

/**
 * Runs in a subshell, with the request body in the file `$body`. Leaves the last response in `$d/h` and `$b`, and sets `$tool`, `$url` and
 * `$status`, which is -1 after a failure. `$notes` gets `loop` after too many redirects, and `withheld` if credentials were not sent on.
 */
export const exchangeScript = (request: HttpRequest): string => {
  const { method, follow, newerThan, useProxy, useNetrc, forceBasicAuth } = request;
  const login = loginOf(request);
  const unredirected = (request.unredirected ?? []).map(name => name.toLowerCase());
  const forget = CREDENTIALS.filter(name => unredirected.includes(name)).map(name => `${name}=`);
  const since = (file: string): string =>
    sh`[ ! -f ${shellPath(file)} ] || since=$(date -u -r ${shellPath(file)} '+%a, %d %b %Y %H:%M:%S GMT')`;
  return sh`export LC_ALL=C; set -f
${raw(chooseClient(request))}
${raw([URL_FUNCTIONS, READ_HEADERS, headersFunction(request, unredirected)].join('\n'))}
${raw(authenticateFunction(forceBasicAuth === true ? undefined : login))}
${raw(useProxy ? PROXY : 'route() { direct=1; }')}
url=${withoutUrlCredentials(request.url).replaceAll(/[\r\n\t]/g, '')} method=${method} hops=0 answer= dropped= since=
split; first_host=$host first_authority=$authority first_scheme=$scheme
${raw(newerThan === undefined ? '' : since(newerThan))}
${raw(useNetrc && login === undefined ? READ_NETRC : '')}
: >"$d/jar"
while [ -n "$tool" ]; do
  status=-1; : >"$b"
  route; send || break
  read_headers
  if [ "$status" = 401 ] && [ -z "$answer" ] && [ "$authority" = "$first_authority" ] && authenticate; then continue; fi
  case $method$status in ${raw(FOLLOWED[follow])}) ;; *) break ;; esac
  [ $hops -lt ${MAX_REDIRECTS} ] || { notes=$notes,loop; break; }
  [ -n "$location" ] && resolve || break
  hops=$((hops + 1)) answer= ${raw(forget.join(' '))}
  case ${follow}$status in all30[78] | safe30[78]) ;; *) body= dropped=1 ;; esac
  case $method$status in HEAD*) ;; POST301 | *30[23]) method=GET ;; esac
  if [ "$host" != "$first_host" ] || [ "$first_scheme/$scheme" = https/http ]; then
    [ -z "$authorization$cookie" ] || notes=$notes,withheld
    authorization= cookie= first_authority=
  fi
done
${raw(request.decompress ? DECOMPRESS : '')}`;
};
