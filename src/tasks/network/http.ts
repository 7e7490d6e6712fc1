import { LIMITS, limitText } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { exchangeScript } from './http-exchange.ts';
import { type HttpRequest, percentDecode } from './http-request.ts';
import { headerValues, type Hop, type HttpResponse, parseHops } from './http-response.ts';

/** A GET with the defaults of Ansible's fetch_url(). */
export const plainGet = (url: string, validateCerts = true): HttpRequest => ({
  url,
  method: 'GET',
  headers: [['User-Agent', 'ansible-httpget']],
  follow: 'urllib2',
  decompress: true,
  validateCerts,
  timeoutSeconds: 10,
  useProxy: true,
  useNetrc: true,
});

/** A larger request body is kept on a disk, as a container may have little shared memory. */
const IN_MEMORY_BYTES = 1 << 20;

/** Makes the private directory `$d`, and `$much` on a disk if needed. Sets `$b` to the file for the response body, and `$body` to the request's. */
const prepareScript = ({ body, tempDirectory }: HttpRequest, size: 'little' | 'much'): string => {
  const isLargeBody = body !== undefined && 'stdinBytes' in body && body.stdinBytes > IN_MEMORY_BYTES;
  const place = tempDirectory === undefined ? '' : sh`TMPDIR=${shellPath(tempDirectory)}`;
  const bodyFile = body === undefined ? '' : 'file' in body ? shellPath(body.file).text : isLargeBody ? '$much/body' : '$d/body';
  return sh`much=; ${raw(makeTempDirectory('d', 'small'))}
trap 'rm -rf "$d" ${raw('${much:+"$much"}')}' EXIT; trap 'exit 143' HUP INT TERM PIPE
${raw(size === 'much' || isLargeBody ? `${place}\n${makeTempDirectory('much', 'large')}` : '')}
${raw(size === 'much' ? 'b=$much/b; ln -s "$b" "$d/b"' : 'b=$d/b')}
: >"$d/h"; : >"$d/all"; : >"$d/e"; : >"$b"; start=$(date +%s) body=${raw(bodyFile)}
${raw(body !== undefined && 'stdinBytes' in body ? 'cat >"$body" || exit' : '')}`;
};

/** A body that will be held in memory is limited on the host, where an endless one would fill the disk. ulimit counts blocks of 512 bytes. */
const LIMIT_BODY = `trap '' XFSZ; ulimit -f ${LIMITS.content.max / 512} 2>/dev/null`;
const EXPLAIN_LIMIT = sh`[ "$(wc -c <"$b")" -lt ${LIMITS.content.max} ] ||
  echo ${`the response exceeds the limit of ${limitText('content')}: save it to a file with dest or get_url`} >"$d/e"`;

/** A `file:` URL is a path on the host, which is answered as a server would. */
const readFile = (url: string): string => sh`tool=file url=${url}
if cat -- ${percentDecode(new URL(url).pathname)} >"$b" 2>"$d/e"; then
  status=200; printf '@ %s\nHTTP/1.1 200 OK\ncontent-length: %s\n' "$url" "$(wc -c <"$b")" >"$d/all"
fi`;

/**
 * A script that makes a request with curl, GNU wget or BusyBox wget. Everything about it goes through files and stdin, so that no password
 * or token is in the process list. `saveScript` then finds `$status`, the last `$url`, the headers in `$d/h` and the body in `$d/b`.
 */
export const httpScript = (request: HttpRequest, saveScript: string, size: 'little' | 'much' = 'little'): string =>
  sh`${raw(prepareScript(request, size))}
(
tool=; status=-1 notes=-
${raw(size === 'little' ? LIMIT_BODY : '')}
${raw(/^file:/i.test(request.url) ? readFile(request.url) : exchangeScript(request))}
if [ "$status" = -1 ]; then
  ${raw(size === 'little' ? EXPLAIN_LIMIT : '')}
  : >"$d/h"; : >"$b"
fi
printf '%s\n' "${raw('${tool:--}')} $status $notes $url" >"$d/outcome"
)
read -r tool status notes url <"$d/outcome" || exit
printf '%s %s %s %s %s\0' "$tool" "$status" "$(($(date +%s) - start))" "$notes" "$url"
cat "$d/e"; printf '\0'; cat "$d/all"; printf '\0'
${raw(saveScript)}`;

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

const LOOP = 'The HTTP server returned a redirect error that would lead to an infinite loop.\nThe last 30x error message was:\n';
const WITHHELD = 'The Authorization and Cookie headers were not sent after a redirect to another host, or from HTTPS to HTTP.';
const FOLLOWED =
  'BusyBox wget followed a redirect. It sends no cookies and ignores follow_redirects: install curl or GNU wget on the host.';

/** Whether BusyBox has followed a redirect in a way that may have changed the result. */
const isMisled = (hops: readonly Hop[], { follow, method }: Pick<HttpRequest, 'follow' | 'method'>): boolean =>
  hops.some(
    hop =>
      headerValues(hop, 'location').length > 0 &&
      hop !== hops.at(-1) &&
      (follow === 'none' || method !== 'GET' || headerValues(hop, 'set-cookie').length > 0),
  );

/** E_PROBE if the host has no client that can make the request. */
export const parseResponse = (stdout: Buffer, request: Pick<HttpRequest, 'follow' | 'method'> = plainGet('')): HttpResponse => {
  const { fields, rest } = splitFields(stdout, 2);
  const [outcome = '', message = ''] = fields;
  const [, tool = '-', code = '-1', seconds = '0', notes = '', url = ''] = /^(\S+) (\S+) (\d+) (\S+) (.*)$/s.exec(outcome) ?? [];
  if (tool === '-')
    throw new KplayError('E_PROBE', 'the host has no HTTP client that can make this request', {
      hint: 'install curl or wget on the host, or delegate the task',
    });
  const end = rest.indexOf(0);
  const hops = parseHops(rest.subarray(0, end));
  const last = code === '-1' ? undefined : hops.at(-1);
  return {
    url,
    status: Number(code),
    reason: (notes.includes('loop') ? LOOP : '') + (last?.reason ?? ''),
    headers: last?.headers ?? [],
    message: message.trim(),
    elapsedSeconds: Number(seconds),
    hops,
    warnings: [...(notes.includes('withheld') ? [WITHHELD] : []), ...(tool === 'busybox' && isMisled(hops, request) ? [FOLLOWED] : [])],
    saved: rest.subarray(end + 1),
  };
};
