import type { Header } from './http-request.ts';

/** One response on the way to the last one. Its text is decoded as Latin-1, as in Python. */
export interface Hop {
  readonly url: string;
  readonly status: number;
  readonly reason: string;
  readonly headers: readonly Header[];
}

export interface HttpResponse extends Hop {
  /** Why there was no response, if the status is -1. */
  readonly message: string;
  readonly elapsedSeconds: number;
  /** All responses, including the last one. */
  readonly hops: readonly Hop[];
  readonly warnings: readonly string[];
  /** What `saveScript` printed. */
  readonly saved: Buffer;
}

export const headerValues = ({ headers }: Hop, name: string): readonly string[] =>
  headers.filter(([key]) => key.toLowerCase() === name).map(([, value]) => value);

/** Parses the transcript that `exchangeScript` writes. */
export const parseHops = (transcript: Buffer): readonly Hop[] =>
  transcript
    .toString('latin1')
    .split(/^@ /m)
    .slice(1)
    .map(block => {
      const [url = '', start = '', ...lines] = block.split('\n');
      const [, status = '-1', reason = ''] = /^\S+ (\d+) ?(.*)/.exec(start) ?? [];
      const headers = lines.flatMap((line): Header[] => {
        const [, name, value = ''] = /^([^\s:]+):[ \t]*(.*?)[ \t]*$/.exec(line) ?? [];
        return name === undefined ? [] : [[name, value]];
      });
      return { url: Buffer.from(url, 'latin1').toString(), status: Number(status), reason, headers };
    });

const urlError = (reason: string): string => `Request failed: <urlopen error ${reason}>`;
const UNVERIFIED = '[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed:';

/** Python's messages for the failures of curl and wget, because playbooks search for them. */
const FAILURES: readonly (readonly [pattern: RegExp, message: (host: string, found: string) => string])[] = [
  [/Connection refused/, () => urlError('[Errno 111] Connection refused')],
  [/No route to host/, () => urlError('[Errno 113] No route to host')],
  [/Network is unreachable/, () => urlError('[Errno 101] Network is unreachable')],
  [/(?:not|unable to) resolve|bad address/, () => urlError('[Errno -2] Name or service not known')],
  [
    /subject name|does not match|doesn't match/,
    host => urlError(`${UNVERIFIED} Hostname mismatch, certificate is not valid for '${host}'.`),
  ],
  [/(?<=certificate problem: ).*|The certificate of .*|cannot verify .*/, (_, found) => urlError(`${UNVERIFIED} ${found}`)],
  [/Empty reply|No data received/, () => 'Connection failure: Remote end closed connection without response'],
  [/too slow|Read error.*timed out|transfer timed out/, () => 'Connection failure: timed out'],
  [/timed out|Timeout was reached|Connection timeout/, () => urlError('timed out')],
];

/** The `msg` of Ansible's fetch_url(). */
export const responseMessage = (response: HttpResponse): string => {
  const { status, reason, message, url } = response;
  if (status >= 200 && status < 300) return `OK (${headerValues(response, 'content-length')[0] ?? 'unknown'} bytes)`;
  if (status !== -1) return `HTTP Error ${status}: ${reason}`;
  const [pattern, describe] = FAILURES.find(([known]) => known.test(message)) ?? [];
  return describe?.(URL.parse(url)?.hostname ?? url, pattern?.exec(message)?.[0] ?? '') ?? urlError(message);
};

/** The cookies that the responses leave in Python's cookie jar, which groups them by domain and path (RFC 6265, section 5.3). */
export const cookiesOf = (hops: readonly Hop[], now: number): readonly (readonly [name: string, value: string | null])[] => {
  const jar = new Map<string, { readonly domain: string; readonly path: string; readonly name: string; readonly value: string | null }>();
  for (const hop of hops)
    for (const header of headerValues(hop, 'set-cookie')) {
      const [[name = '', value = null] = [], ...rest] = header.split(';').map(part => part.split(/=(.*)/s, 2).map(text => text.trim()));
      const attributes = new Map(rest.map(([key = '', text = '']) => [key.toLowerCase(), text]));
      const { hostname = '', pathname = '' } = URL.parse(hop.url) ?? {};
      const scope = attributes.get('domain')?.toLowerCase().replace(/^\.?/, '.');
      if (name === '' || (scope !== undefined && !`.${hostname}`.endsWith(scope))) continue;
      const [domain, path] = [scope ?? hostname, attributes.get('path') || pathname.replace(/\/[^/]*$/, '') || '/'];
      const maxAge = attributes.get('max-age');
      const isExpired = maxAge === undefined ? Date.parse(attributes.get('expires') ?? '') <= now : Number(maxAge) <= 0;
      if (isExpired) jar.delete(`${domain};${path};${name}`);
      else jar.set(`${domain};${path};${name}`, { domain, path, name, value });
    }
  return [...Map.groupBy(jar.values(), ({ domain }) => domain).values()]
    .flatMap(cookies => [...Map.groupBy(cookies, ({ path }) => path).values()].flat())
    .map(({ name, value }) => [name, value]);
};
