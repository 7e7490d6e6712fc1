import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { type HttpRequest, loginOf } from './http-request.ts';

/**
 * Each client defines two shell functions. `header LINE` prints a request header for the client's configuration. `send` makes one request
 * from `$method`, `$url`, `$body` and the function `headers`; it writes the response headers to `$d/h` and the body to `$b`, or fails with
 * the reason in `$d/e`. A transfer that stalls or breaks off is a failure, whatever its status: half a file must never be installed.
 */

/** A value in curl's configuration file. */
export const curlQuote = (value: string): string =>
  `"${value.replace(/[\\"\n\r\t\v]/g, character => ({ '\n': '\\n', '\r': '\\r', '\t': '\\t', '\v': '\\v' })[character] ?? `\\${character}`)}"`;

/** `curlQuote` for single lines that only the host knows. */
const CURL_OPTION = `option() {
  rest=$2 quoted= special='[\\\\"]'
  while plain=\${rest%%$special*}; [ "$plain" != "$rest" ]; do
    rest=\${rest#"$plain"}; quoted=$quoted$plain\\\\\${rest%"\${rest#?}"}; rest=\${rest#?}
  done
  printf '%s = "%s"\\n' "$1" "$quoted$rest"
}`;

const pathOptions = (paths: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(paths)
    .flatMap(([name, path]) => (path === undefined ? [] : [sh`option ${name} ${shellPath(path)}`]))
    .join('\n');

const curl = (request: HttpRequest): string => {
  const { timeoutSeconds, ciphers } = request;
  const settings = [
    // Only the verbose log says why a connection failed. HTTP/2 has no reason phrases.
    'silent',
    'show-error',
    'verbose',
    'globoff',
    'http1.1',
    'path-as-is',
    'header = "Accept:"',
    'header = "Expect:"',
    `connect-timeout = ${timeoutSeconds}`,
    'speed-limit = 1',
    `speed-time = ${timeoutSeconds}`,
    ...(request.validateCerts ? [] : ['insecure']),
    ...(ciphers === undefined ? [] : [`ciphers = ${curlQuote(ciphers)}`]),
  ];
  const paths = { cacert: request.caPath, cert: request.clientCert, key: request.clientKey, 'unix-socket': request.unixSocket };
  return sh`${raw(CURL_OPTION)}
header() { case $1 in *': ') option header "${raw('${1%: }')};" ;; *) option header "$1" ;; esac; }
send() {
  {
    printf '%s\n' ${settings}
    ${raw(pathOptions(paths))}
    option url "$url"; headers
    [ -z "$direct" ] || option noproxy '*'
    [ -n "$cookie" ] || option cookie -
    option cookie-jar "$d/jar"
    if [ "$method" = HEAD ]; then echo head; else option request "$method"; fi
    if [ -n "$body" ]; then option data-binary "@$body"
    else case $method in POST | PUT | PATCH) header 'Content-Length: 0' ;; esac; fi
  } >"$d/c"
  # Some versions load a named cookie file again before they save it, which would restore deleted cookies.
  curl -q -K "$d/c" -D "$d/h" -o "$b" 2>"$d/log" <"$d/jar" || {
    sed -n 's/^\* .*onnect.* fail[^:]*: //p; s/^curl: ([0-9]*) //p' "$d/log" >"$d/e"; return 1
  }
  [ "$method" != HEAD ] || : >"$b"
}`;
};

/** wget exits with 6 and 8 after an error response, and prints headers with C escapes. */
const wget = (request: HttpRequest): string => {
  const settings = [
    'max_redirect = 0',
    'tries = 1',
    'content_on_error = on',
    'netrc = off',
    'iri = off',
    `timeout = ${request.timeoutSeconds}`,
    ...(request.validateCerts ? [] : ['check_certificate = off']),
    ...(request.ciphers === undefined ? [] : [`ciphers = ${request.ciphers}`]),
  ];
  const paths = { ca_certificate: request.caPath, certificate: request.clientCert, private_key: request.clientKey };
  return sh`option() { printf '%s = %s\n' "$1" "$2"; }
header() { option header "$1"; }
send() {
  {
    printf '%s\n' ${settings}
    ${raw(pathOptions(paths))}
    headers
    [ -z "$direct" ] || option use_proxy off
  } >"$d/c"
  printf '%s\n' "$url" >"$d/url"
  wget --config="$d/c" -S -O "$b" --method="$method" ${raw('${body:+"--body-file=$body"}')} -i "$d/url" \
    --load-cookies "$d/jar" --save-cookies "$d/jar" --keep-session-cookies 2>"$d/log" </dev/null
  case $? in 0 | 6 | 8) ;; *) sed '/^  /d; /^--/d; /^$/d; /^Giving up/d' "$d/log" | tail -n 3 >"$d/e"; return 1 ;; esac
  printf -- "$(sed -n 's/%/%%/g; s/^  //p' "$d/log")\n" >"$d/h"
}`;
};

/** Headers are arguments. It follows redirects by itself, and prints neither the headers nor the body of an error. */
const busybox = ({ validateCerts, timeoutSeconds }: HttpRequest): string => sh`header() { printf '%s\n' "$1"; }
send() {
  headers >"$d/c"
  set -- ${validateCerts ? [] : ['--no-check-certificate']}
  while IFS= read -r line; do set -- "$@" --header "$line"; done <"$d/c"
  [ -z "$direct" ] || set -- "$@" -Y off
  # Some builds crash on -T.
  limit=; ! command -v timeout >/dev/null 2>&1 || limit='timeout '${timeoutSeconds}
  $limit wget -S -O "$b" "$@" ${raw('${body:+--post-file "$body"}')} "$url" 2>"$d/log" </dev/null || grep -q 'server returned error' "$d/log" || {
    sed -n 's/^wget: //p' "$d/log" >"$d/e"; [ -s "$d/e" ] || echo 'the transfer timed out or broke off' >"$d/e"; return 1
  }
  sed -n 's/^  //p; s/.*server returned error: //p' "$d/log" >"$d/h"
}`;

/** BusyBox supports only GET and POST and no TLS options, and would show secrets in the process list. */
const suitsBusybox = (request: HttpRequest): boolean => {
  const { method, body, headers, unixSocket, clientCert, caPath, ciphers, unredirected = [] } = request;
  return (
    method === (body === undefined ? 'GET' : 'POST') &&
    [loginOf(request), unixSocket, clientCert, caPath, ciphers].every(option => option === undefined) &&
    unredirected.length === 0 &&
    !headers.some(([name]) => /^(authorization|cookie|x-.*token.*|proxy-authorization)$/i.test(name))
  );
};

/** Defines the first client that the host has and that can make the request, and sets `$tool` to its name. */
export const chooseClient = (request: HttpRequest): string =>
  [
    sh`if command -v curl >/dev/null 2>&1; then tool=curl
${raw(curl(request))}`,
    sh`elif wget --version >/dev/null 2>&1; then ${raw(request.unixSocket === undefined ? `tool=wget\n${wget(request)}` : ':')}`,
    ...(suitsBusybox(request)
      ? [
          sh`elif command -v wget >/dev/null 2>&1; then tool=busybox
${raw(busybox(request))}`,
        ]
      : []),
    'fi',
  ].join('\n');
