import { raw, sh } from '../../hosts/shell/sh.ts';
import { makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { type HttpRequest, type HttpResponse, httpScript, parseResponse } from './http.ts';

/** A URL without user and password. curl adds those of a login to the URL that it ends at. */
export const withoutUrlCredentials = (url: string): string => url.replace(/^(\w+:\/\/)[^/?#]*@/, '$1');

/** A request of `uri` or `get_url`. */
export interface RedirectedRequest extends HttpRequest {
  /** Headers that only the first request has. */
  readonly unredirected?: readonly string[];
  /** The user and password count as the header Authorization. */
  readonly isLoginHeader?: boolean;
}

/** Never sent to another origin, as curl does it. */
const CREDENTIALS = ['authorization', 'cookie'];

/**
 * `httpScript` for a request whose headers may not all follow a redirect. curl and wget cannot drop any, so the first redirect is
 * followed here, and further ones by the program.
 */
export const requestScript = (request: RedirectedRequest, saveScript: string, size: 'little' | 'much' = 'little'): string => {
  const { body, ...bodiless } = request;
  const names = (request.unredirected ?? []).map(name => name.toLowerCase());
  if (!request.follow || names.length === 0 || request.url.startsWith('file:')) return httpScript(request, `printf S; ${saveScript}`, size);
  const dropsLogin = request.isLoginHeader === true && names.includes('authorization');
  const origin = /^\w+:\/\/[^/?#]*/.exec(dropsLogin ? withoutUrlCredentials(request.url) : request.url)?.[0] ?? '';
  const path = /^\w+:\/\/[^/?#]*([^?#]*)/.exec(request.url)?.[1] || '/';
  const input = raw(body === 'stdin' ? '<"$held/body"' : '');
  const followed = (from: HttpRequest, dropped: readonly string[]): string => {
    const ask = (without: readonly string[], keepsLogin: boolean): string => {
      const { user: _user, ...anonymous } = from;
      const headers = from.headers.filter(([name]) => !without.includes(name.toLowerCase()));
      return httpScript({ ...(keepsLogin ? from : anonymous), headers, urlVariable: 'next' }, saveScript, size);
    };
    return sh`case $next in
${origin} | ${origin}/* | ${withoutUrlCredentials(origin)}/*) (${raw(ask([...names, ...dropped], !dropsLogin))}
) ${input} ;;
*) (${raw(ask([...names, ...dropped, ...CREDENTIALS], false))}
) ${input} ;;
esac`;
  };
  const asGet = { ...bodiless, method: request.method === 'HEAD' ? 'HEAD' : 'GET' };
  const keepsMethod = request.method === 'POST' ? '307 | 308' : '301 | 307 | 308';
  const repeated = body === undefined && asGet.method === request.method ? '' : `${keepsMethod}) printf R; ${followed(request, [])} ;;`;
  const afterFirst = sh`code=$(sed -n 's/^HTTP[^ ]* \([0-9]*\).*/\1/p' "$d/h" | tail -n 1)
next=$(sed -n 's/^[Ll][Oo][Cc][Aa][Tt][Ii][Oo][Nn]: *//p' "$d/h" | tr -d '\r' | tail -n 1)
case $next in
'') code= ;;
[Hh][Tt][Tt][Pp]://* | [Hh][Tt][Tt][Pp][Ss]://*) ;;
//*) next=${origin.slice(0, origin.indexOf('//'))}$next ;;
/*) next=${origin}$next ;;
\?*) next=${origin + path}$next ;;
*) next=${origin + path.replace(/[^/]*$/, '')}$next ;;
esac
case $code in
${raw(repeated)}
301 | 302 | 303 | 307 | 308) printf R; ${raw(followed(asGet, ['content-type', 'content-length']))} ;;
*) printf S; ${raw(saveScript)}
;;
esac`;
  const first = httpScript({ ...request, follow: false, mustNotFollow: true }, afterFirst, size);
  if (body !== 'stdin') return first;
  return sh`umask 077; ${raw(makeTempDirectory('held', 'small'))}
trap 'rm -rf "$held"' EXIT; trap 'exit 143' HUP INT TERM PIPE
cat >"$held/body"
(${raw(first)}
) ${input}`;
};

/** After the first response comes `S` and what `saveScript` printed, or `R` and the response to the redirected request. */
export const parseAnswer = (stdout: Buffer): HttpResponse => {
  const first = parseResponse(stdout);
  const rest = first.saved.subarray(1);
  return first.saved.toString('latin1', 0, 1) === 'R' ? parseResponse(rest) : { ...first, saved: rest };
};
