import { readFile } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { parseJson, parsePlain } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { toJson } from '../../ansible/value/json.ts';
import { splitLines } from '../../ansible/value/text/methods.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { glob } from '../../hosts/probes/glob.ts';
import { escapeGlob } from '../../hosts/shell/expand.ts';
import { nodeFields } from '../files/attributes.ts';
import { definePrepared } from '../arguments/define.ts';
import type { HttpResponse } from './http.ts';
import { parseAnswer, requestScript, withoutUrlCredentials } from './redirect.ts';
import { type SavedBody, saveBodyScript, parseSavedBody } from './saved-body.ts';
import { type UriArgs, uriArgs } from './uri-args.ts';

interface Prepared {
  readonly args: UriArgs;
  readonly check: boolean;
  readonly body?: Uint8Array;
  readonly contentType?: string;
}
interface Seen {
  readonly creates: boolean | undefined;
  readonly removes: boolean | undefined;
}

const json = (value: Plain): string => toJson(fromPlain(value));
const formText = (value: Plain): string =>
  value === true ? 'True' : value === false ? 'False' : typeof value === 'string' ? value : json(value);
const formEncode = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll('%20', '+')
    .replace(/[!'()*]/g, character => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
/** A mapping, or a list of pairs; a list as value gives its name several times. */
const urlEncoded = (body: Plain): string => {
  const entries = Array.isArray(body)
    ? (body as readonly (readonly Plain[])[])
    : Object.entries((body ?? {}) as Readonly<Record<string, Plain>>);
  return entries
    .flatMap(([key = '', values = null]) =>
      (Array.isArray(values) ? (values as readonly Plain[]) : [values as Plain])
        .filter(value => value !== null)
        .map(value => `${formEncode(formText(key as Plain))}=${formEncode(formText(value))}`),
    )
    .join('&');
};

const requestBody = ({ body, body_format }: UriArgs): { readonly text?: string; readonly contentType?: string } => {
  if (body_format === 'json') return { text: typeof body === 'string' ? body : json(body ?? null), contentType: 'application/json' };
  if (body_format === 'form-urlencoded')
    return { text: typeof body === 'string' ? body : urlEncoded(body ?? null), contentType: 'application/x-www-form-urlencoded' };
  if (body === undefined) return {};
  return { text: typeof body === 'string' ? body : json(body) };
};

const skipReason = ({ args: { creates, removes } }: Prepared, seen: Seen): string | undefined => {
  if (seen.creates === true) return `skipped, since '${creates}' exists`;
  return seen.removes === false ? `skipped, since '${removes}' does not exist` : undefined;
};

const follows = ({ follow_redirects, method }: UriArgs): boolean => {
  if (follow_redirects === 'all' || follow_redirects === 'yes') return true;
  return follow_redirects !== 'none' && follow_redirects !== 'no' && ['GET', 'HEAD'].includes(method.toUpperCase());
};

const headersOf = ({ args: { headers, force }, contentType }: Prepared): readonly (readonly [string, string])[] => {
  const said = Object.entries(headers).map(([name, value]) => [name, formText(value)] as const);
  const isTyped = said.some(([name]) => name.toLowerCase() === 'content-type');
  return [
    ...said,
    ...(contentType === undefined || isTyped ? [] : ([['Content-Type', contentType]] as const)),
    ...(force ? ([['Cache-Control', 'no-cache']] as const) : []),
  ];
};

/** Header names as variables; those that come several times are joined. */
const headerFields = (headers: HttpResponse['headers']): Fields => {
  const joined = new Map<string, string>();
  for (const [name, value] of headers) {
    const key = name.toLowerCase().replaceAll('-', '_');
    const before = joined.get(key);
    joined.set(key, before === undefined ? value : `${before}, ${value}`);
  }
  return Object.fromEntries(joined);
};
const cookieFields = (headers: HttpResponse['headers']): Fields => {
  const pairs = headers
    .filter(([name]) => name.toLowerCase() === 'set-cookie')
    .map(([, value]) => /^([^=;]+)=([^;]*)/.exec(value) ?? [])
    .map(([, name = '', value = '']) => [name, value] as const);
  return { cookies: Object.fromEntries(pairs), cookies_string: pairs.map(pair => pair.join('=')).join('; ') };
};

const JSON_TYPE = /^[^/;]+\/(?:[^;+]*\+)?(?:json|javascript)\s*(?:;|$)/i;

const resultFields = (params: UriArgs, answer: HttpResponse, kept: SavedBody): Fields => {
  const { status, headers, elapsedSeconds } = answer;
  const [url, asked] = [withoutUrlCredentials(answer.url), withoutUrlCredentials(params.url)];
  const fields = headerFields(headers);
  const type = String(fields['content_type'] ?? '');
  const content = kept.body.toString(/charset="?(iso-8859-1|latin-?1)/i.test(type) ? 'latin1' : 'utf8');
  const isOk = params.status_code.includes(status);
  const isGood = status >= 200 && status < 300;
  const isJson = JSON_TYPE.test(type);
  const json = isJson ? (parseJson(content, parsePlain) as Plain | undefined) : undefined;
  const said =
    status === -1
      ? `Request failed: <urlopen error ${answer.message.replace(/^curl: \(\d+\) /, '')}>`
      : isGood
        ? `OK (${String(fields['content_length'] ?? 'unknown')} bytes)`
        : `HTTP Error ${status}: ${answer.reason}`;
  return {
    ...fields,
    ...(typeof fields['location'] === 'string' ? { location: withoutUrlCredentials(new URL(fields['location'], asked).href) } : {}),
    changed: isOk && kept.isWritten,
    ...(isGood ? cookieFields(headers) : {}),
    elapsed: elapsedSeconds,
    redirected: sameUrl(url) !== sameUrl(asked),
    status,
    url,
    ...(kept.path === undefined || status === -1 ? {} : { path: kept.path, ...nodeFields(kept.node) }),
    ...(json === undefined ? {} : { json }),
    ...(params.return_content ? { content } : {}),
    // Ansible leaves in what it read of an error, where nothing else takes it.
    ...(isOk && !isGood && !isJson && !params.return_content ? { body: content } : {}),
    msg: isOk ? said : `Status code was ${status} and not [${params.status_code.join(', ')}]: ${said}`,
    ...(isOk ? {} : { failed: true }),
  };
};
/** curl and URL add the slash that an address without a path stands for. */
const sameUrl = (url: string): string => url.replace(/^(\w+:\/\/[^/?#]+)\/$/, '$1');

export const uri = definePrepared<Seen, Prepared>()({
  name: 'uri',
  summary: 'Send an HTTP request from the host.',
  args: uriArgs,
  aliases: { user: 'url_username', password: 'url_password', attr: 'attributes' },
  reach: 'world',
  writes: ({ method, dest }) => (dest === undefined && /^(GET|HEAD|OPTIONS)$/i.test(String(method)) ? [] : undefined),
  aside: true,
  checkMode: 'skip',

  async prepare(params, controller): Promise<Prepared> {
    if (params.src !== undefined && !params.remote_src)
      return { args: params, check: controller.check, body: await readFile(controller.find(params.src, 'files')) };
    const { text, contentType } = requestBody(params);
    return {
      args: params,
      check: controller.check,
      ...(text === undefined ? {} : { body: Buffer.from(text) }),
      ...(contentType === undefined ? {} : { contentType }),
    };
  },

  observe: ({ args: { creates, removes } }) => ({
    creates: creates === undefined ? undefined : { kind: glob, subject: escapeGlob(creates) },
    removes: removes === undefined ? undefined : { kind: glob, subject: escapeGlob(removes) },
  }),

  analyze: (ready, seen) =>
    skipReason(ready, seen) === undefined
      ? [{ key: 'request', before: null, after: `${ready.args.method.toUpperCase()} ${withoutUrlCredentials(ready.args.url)}` }]
      : [],

  act(ready) {
    const { args: params, body } = ready;
    const { url_username, url_password, ca_path, client_cert, client_key, unix_socket, src, dest } = params;
    if (!/^https?:\/\//i.test(params.url)) throw new KplayError('E_ARGS', `unknown url type: ${params.url}`);
    const request = {
      url: params.url,
      method: params.method.toUpperCase(),
      headers: headersOf(ready),
      follow: follows(params),
      unredirected: params.unredirected_headers,
      isLoginHeader: params.force_basic_auth,
      validateCerts: params.validate_certs,
      timeoutSeconds: params.timeout,
      useProxy: params.use_proxy,
      useNetrc: params.use_netrc,
      agent: params.http_agent,
      ...(body === undefined ? {} : { body: 'stdin' as const }),
      ...(src !== undefined && params.remote_src ? { body: { file: src } } : {}),
      ...(url_username === undefined ? {} : { user: url_username }),
      ...(url_password === undefined ? {} : { password: url_password }),
      ...(ca_path === undefined ? {} : { caPath: ca_path }),
      ...(client_cert === undefined ? {} : { clientCert: client_cert }),
      ...(client_key === undefined ? {} : { clientKey: client_key }),
      ...(unix_socket === undefined ? {} : { unixSocket: unix_socket }),
      ...(dest === undefined || params.force ? {} : { newerThan: dest }),
    };
    const script = requestScript(request, saveBodyScript(params), dest === undefined ? 'little' : 'much');
    return [{ script, ...(body === undefined ? {} : { stdin: body }) }];
  },

  result(ready, seen, _changes, outputs) {
    if (ready.check) return { changed: false, skipped: true, msg: 'This action (uri) does not support check mode.' };
    const [output] = outputs ?? [];
    if (output === undefined)
      return { changed: false, stdout: skipReason(ready, seen) ?? '', stdout_lines: splitLines(skipReason(ready, seen) ?? '') };
    const answer = parseAnswer(output.stdout);
    return resultFields(ready.args, answer, parseSavedBody(answer.saved));
  },
});
