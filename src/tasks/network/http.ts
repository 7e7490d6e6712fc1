import { LIMITS, limitText } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import { trackHostTempDirectory, TEMP_PREFIX, makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { COPY_DEST_ATTRIBUTES } from '../files/atomic-write.ts';

/** An HTTP request, for any of the programs that can make it. */
export interface HttpRequest {
  readonly url: string;
  /** A shell variable that has the URL to ask instead. */
  readonly urlVariable?: string;
  readonly method: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  /** The body is on stdin; undefined: there is none. `file`: it is in a file of the target instead. */
  readonly body?: 'stdin' | { readonly file: string };
  readonly user?: string;
  readonly password?: string;
  readonly follow: boolean;
  /** Rules out busybox' wget, which always follows redirects. */
  readonly mustNotFollow?: boolean;
  readonly validateCerts: boolean;
  readonly timeoutSeconds: number;
  readonly caPath?: string;
  readonly clientCert?: string;
  readonly clientKey?: string;
  readonly unixSocket?: string;
  readonly useProxy: boolean;
  readonly useNetrc: boolean;
  readonly agent: string;
  /** Asks only for a version that is newer than this file on the host. */
  readonly newerThan?: string;
}
/** Asks for what a URL holds, as Ansible's modules do that only need it. */
export const plainGet = (url: string, validateCerts = true): HttpRequest => ({
  url,
  method: 'GET',
  headers: [],
  follow: true,
  validateCerts,
  timeoutSeconds: 10,
  useProxy: true,
  useNetrc: true,
  agent: 'ansible-httpget',
});

/** A value in curl's configuration file. */
export const curlQuote = (value: string): string =>
  `"${value.replace(/[\\"\n\r\t\v]/g, character => ({ '\n': '\\n', '\r': '\\r', '\t': '\\t', '\v': '\\v' })[character] ?? `\\${character}`)}"`;

const curlConfig = (request: HttpRequest): string => {
  const { method, body } = request;
  const natural = method === 'GET' ? body === undefined : method === 'POST' && body !== undefined;
  const lines: (string | undefined)[] = [
    request.urlVariable === undefined ? `url = ${curlQuote(request.url)}` : undefined,
    method === 'HEAD' ? 'head' : natural ? undefined : `request = ${curlQuote(method)}`,
    ...request.headers.map(([name, value]) => `header = ${curlQuote(value === '' ? `${name};` : `${name}: ${value}`)}`),
    body === undefined ? undefined : `data-binary = ${curlQuote(body === 'stdin' ? '@-' : `@${body.file}`)}`,
    request.user === undefined ? undefined : `user = ${curlQuote(`${request.user}:${request.password ?? ''}`)}`,
    request.follow ? 'location\nmax-redirs = 10' : undefined,
    request.validateCerts ? undefined : 'insecure',
    request.caPath === undefined ? undefined : `cacert = ${curlQuote(request.caPath)}`,
    request.clientCert === undefined ? undefined : `cert = ${curlQuote(request.clientCert)}`,
    request.clientKey === undefined ? undefined : `key = ${curlQuote(request.clientKey)}`,
    request.unixSocket === undefined ? undefined : `unix-socket = ${curlQuote(request.unixSocket)}`,
    request.useProxy ? undefined : 'noproxy = "*"',
    `user-agent = ${curlQuote(request.agent)}`,
    `connect-timeout = ${request.timeoutSeconds}\nspeed-limit = 1\nspeed-time = ${request.timeoutSeconds}`,
    request.useNetrc ? 'netrc-optional' : undefined,
    'silent\nshow-error\ngloboff',
  ];
  return lines.filter(line => line !== undefined).join('\n');
};

const wgetConfig = (request: HttpRequest): readonly string[] | undefined => {
  if (request.unixSocket !== undefined || typeof request.body === 'object') return undefined;
  return [
    `header = User-Agent: ${request.agent}`,
    ...request.headers.map(([name, value]) => `header = ${name}: ${value}`),
    ...(request.user === undefined
      ? []
      : [`header = Authorization: Basic ${Buffer.from(`${request.user}:${request.password ?? ''}`).toString('base64')}`]),
    `max_redirect = ${request.follow ? 10 : 0}`,
    `timeout = ${request.timeoutSeconds}`,
    'tries = 1',
    'content_on_error = on',
    ...(request.validateCerts ? [] : ['check_certificate = off']),
    ...(request.caPath === undefined ? [] : [`ca_certificate = ${request.caPath}`]),
    ...(request.clientCert === undefined ? [] : [`certificate = ${request.clientCert}`]),
    ...(request.clientKey === undefined ? [] : [`private_key = ${request.clientKey}`]),
    ...(request.useProxy ? [] : ['use_proxy = off']),
    ...(request.useNetrc ? [] : ['netrc = off']),
  ];
};

/** busybox' wget supports GET and POST only, no client certificates, and no bodies of errors; headers must be arguments. */
const busyboxArguments = (request: HttpRequest): readonly string[] | undefined => {
  const { method, body, user } = request;
  if (request.mustNotFollow) return undefined;
  if (!(method === 'GET' && body === undefined) && !(method === 'POST' && body === 'stdin')) return undefined;
  if (user !== undefined || request.unixSocket !== undefined || request.clientCert !== undefined || request.caPath !== undefined)
    return undefined;
  if (request.headers.some(([name]) => /^(authorization|cookie|x-.*token.*|proxy-authorization)$/i.test(name))) return undefined;
  return [
    '-U',
    request.agent,
    ...request.headers.flatMap(([name, value]) => ['--header', `${name}: ${value}`]),
    ...(request.validateCerts ? [] : ['--no-check-certificate']),
    ...(request.useProxy ? [] : ['-Y', 'off']),
  ];
};

/** Files in a private directory: headers in `h`, body in `b`; the outcome is on stdout, first tool and status, then where it ended. */
const PREPARE = `umask 077; ${makeTempDirectory('d', 'small')}
trap 'rm -rf "$d"' EXIT; trap 'exit 143' HUP INT TERM PIPE
: >"$d/h"; : >"$d/b"; : >"$d/e"; start=$(date +%s)`;

/** A body that is too large for memory goes to a disk. */
const BODY_ON_DISK = `${makeTempDirectory('much', 'large')}
trap 'rm -rf "$d" "$much"' EXIT
: >"$much/b"; ln -sf "$much/b" "$d/b"`;

/**
 * A body that will be held in memory is cut off on the host already, where an endless one would fill the disk. ulimit counts blocks of 512
 * bytes.
 */
const BODY_LIMITED = `trap '' XFSZ; ulimit -f ${LIMITS.content.max / 512} 2>/dev/null`;

/** A transfer that stalled or broke off is no answer, whatever its status was: half a file must never be installed. */
const unlessBroken = (size: 'little' | 'much'): string => sh`if [ -n "$broken" ]; then
  status=-1; : >"$d/h"
  if ${raw(size === 'little' ? sh`[ "$(wc -c <"$d/b")" -ge ${LIMITS.content.max} ]` : 'false')}; then
    echo ${`the response exceeds the limit of ${limitText('content')}: save it to a file with dest or get_url`} >"$d/e"
  elif [ "$tool" != curl ] && [ -s "$d/b" ]; then echo 'the transfer timed out or broke off' >"$d/e"; fi
  : >"$d/b"
fi`;

const APPEND_URL = sh`printf '%s\n' "$url" | sed 's/[\\"]/\\&/g; s/.*/url = "&"/' >>"$d/c"`;

/** What `file:` names is on the host itself; it answers as a server would. */
const readFile = (url: string): string => sh`: && {
  if cat -- ${decodeURIComponent(new URL(url).pathname)} >"$d/b" 2>"$d/e"; then
    status=200; printf 'HTTP/1.1 200 OK\ncontent-length: %s\n' "$(wc -c <"$d/b")" >"$d/h"
  fi
}`;

/**
 * A program that makes one request with curl, GNU wget or busybox' wget. Everything about it goes through files and stdin: no password or token is
 * in a list of processes. Prints `tool status seconds url`, the messages, the headers, and what `saveScript` prints, which finds the body
 * in $d/b; with `\0` between.
 */
export const httpScript = (request: HttpRequest, saveScript: string, size: 'little' | 'much' = 'little'): string => {
  const { url, urlVariable, method, body, newerThan } = request;
  const [wget, busybox] = [wgetConfig(request), busyboxArguments(request)];
  const stdin = body === 'stdin';
  return sh`${raw(PREPARE)}
${raw(size === 'much' ? BODY_ON_DISK : BODY_LIMITED)}
newer=; ${raw(newerThan === undefined ? ':' : sh`newer=${newerThan}; [ -f "$newer" ] || newer=`)}
tool=; broken=; status=-1; url=${urlVariable === undefined ? url : raw(`$${urlVariable}`)}
if ${raw(url.startsWith('file:') ? readFile(url) : 'false')}; then tool=file
elif command -v curl >/dev/null 2>&1; then
  tool=curl
  printf '%s\n' ${curlConfig(request)} >"$d/c"
  ${raw(urlVariable === undefined ? ':' : APPEND_URL)}
  out=$(curl -K "$d/c" ${raw('${newer:+-z "$newer"}')} -D "$d/h" -o "$d/b" -w '%{http_code} %{url_effective}' ${raw(stdin ? '' : '</dev/null')} 2>"$d/e")
  # Partial file, write error, timeout, receive error, HTTP/2 errors.
  case $? in 18 | 23 | 28 | 56 | 16 | 92) broken=1 ;; esac
  status=${raw('${out%% *}')}; url=${raw('${out#* }')}
  [ "$status" != 000 ] || status=-1
elif ${raw(wget === undefined ? 'false' : 'wget --version >/dev/null 2>&1')}; then
  tool=wget
  ${raw(stdin ? 'cat >"$d/body"' : ':')}
  printf '%s\n' ${(wget ?? []).join('\n')} >"$d/c"
  wget --config="$d/c" -S -O "$d/b" --method=${method} ${raw(stdin ? '--body-file="$d/body"' : '')} "$url" 2>"$d/e" </dev/null
  # File error, network failure.
  case $? in 3 | 4) broken=1 ;; esac
  sed -n 's/^  //p' "$d/e" >"$d/h"
elif ${raw(busybox === undefined ? 'false' : 'command -v wget >/dev/null 2>&1 && ! wget --version >/dev/null 2>&1')}; then
  tool=busybox
  ${raw(stdin ? 'cat >"$d/body"' : ':')}
  # Some builds crash on -T.
  slow=; ! command -v timeout >/dev/null 2>&1 || slow='timeout '${request.timeoutSeconds}
  $slow wget -S -O "$d/b" ${busybox ?? []} ${raw(stdin ? '--post-file "$d/body"' : '')} "$url" 2>"$d/e" </dev/null ||
    grep -q 'server returned error' "$d/e" || broken=1
  sed -n 's/^  //p' "$d/e" >"$d/h"
fi
${raw(unlessBroken(size))}
printf '%s %s %s %s\0' "$tool" "$status" "$(($(date +%s) - start))" "$url"
cat "$d/e"; printf '\0'; cat "$d/h"; printf '\0'
${raw(saveScript)}`;
};

/**
 * A `saveScript` that replaces `$dest` with the body in one rename, or exits with everything as it was. `attributesScript` sets owner and permissions of
 * `$new` before anything is written to it.
 */
export const replaceWithBody = (bits: number, attributesScript: string): string => sh`set -e
case $dest in */*) new=${raw('${dest%/*}')}/ ;; *) new=./ ;; esac
[ -d "$new" ] || { echo "Destination $new does not exist" >&2; exit 1; }
new=$(cd -- "$new" && pwd)
${raw(trackHostTempDirectory('$new'))}
new=$(mktemp -- "$new/${TEMP_PREFIX}XXXXXX")
trap 'rm -rf -- "$d" "$new"' EXIT
exec 3>"$new"
if [ -e "$dest" ]; then
${raw(COPY_DEST_ATTRIBUTES)}
else chmod ${bits.toString(8)} -- "$new"; fi
${raw(attributesScript)}
cat -- "$d/b" >&3
exec 3>&-
mv -f -- "$new" "$dest"`;

export interface HttpResponse {
  /** -1: no answer came; `message` says why. */
  readonly status: number;
  readonly url: string;
  readonly elapsedSeconds: number;
  readonly message: string;
  readonly reason: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  /** What `saveScript` printed. */
  readonly saved: Buffer;
}

/** Texts that each end in NUL, and the bytes after them. */
export const splitFields = (bytes: Buffer, count: number): { readonly fields: readonly string[]; readonly rest: Buffer } => {
  const fields: string[] = [];
  let from = 0;
  while (fields.length < count) {
    const end = bytes.indexOf(0, from);
    if (end < 0) break;
    fields.push(bytes.toString('utf8', from, end));
    from = end + 1;
  }
  return { fields, rest: bytes.subarray(from) };
};

/** E_PROBE where the host has nothing that could make the request. */
export const parseResponse = (stdout: Buffer): HttpResponse => {
  const { fields, rest } = splitFields(stdout, 3);
  const [how = '', said = '', headers = ''] = fields;
  const [, tool = '', code = '-1', seconds = '0', url = ''] = /^(\S*) (\S+) (\d+) (.*)$/s.exec(how) ?? [];
  if (tool === '')
    throw new KplayError('E_PROBE', 'the host has no HTTP client that can make this request', {
      hint: 'install curl or wget on the host, or delegate the task',
    });
  const blocks = headerBlocks(headers);
  const last = blocks.at(-1);
  // busybox prints no headers with an error.
  const [, failedStatus = '-1', failedReason = ''] = /server returned error: HTTP\/[\d.]+ (\d+) ?(.*)/.exec(said) ?? [];
  const status = tool === 'curl' ? Number(code) : Number(last?.status ?? failedStatus);
  const redirects =
    tool === 'curl'
      ? []
      : blocks.flatMap(({ headers }) => headers.filter(([name]) => name.toLowerCase() === 'location').map(([, to]) => to));
  return {
    status,
    url: redirects.reduce((from, to) => new URL(to.split(' ')[0] ?? '', from).href, url),
    elapsedSeconds: Number(seconds),
    message: said.trim(),
    reason: last?.reason ?? failedReason,
    headers: last?.headers ?? [],
    saved: rest,
  };
};

interface Block {
  readonly status: string;
  readonly reason: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
}
/** One block for each answer on the way: redirects, interim answers, the last one. */
const headerBlocks = (text: string): readonly Block[] => {
  const blocks: { status: string; reason: string; headers: (readonly [string, string])[] }[] = [];
  for (const line of text.split(/\r?\n/)) {
    const start = /^HTTP\/[\d.]+ (\d+) ?(.*)$/.exec(line);
    const header = /^([^\s:]+):\s*(.*?)\s*$/.exec(line);
    if (start !== null) blocks.push({ status: start[1] ?? '', reason: start[2] ?? '', headers: [] });
    else if (header !== null) blocks.at(-1)?.headers.push([header[1] ?? '', header[2] ?? '']);
  }
  return blocks;
};
