import { readFile } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { isFields } from '../../model/json.ts';
import type { Plain } from '../../model/module.ts';
import { toJson } from '../../ansible/value/json.ts';
import { splitLines } from '../../ansible/value/text/methods.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { glob } from '../../hosts/probes/glob.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { escapeGlob } from '../../hosts/shell/expand.ts';
import { str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { type Header, type HttpRequest, withoutUrlCredentials } from './http-request.ts';
import { httpScript, parseResponse } from './http.ts';
import { saveBodyScript, parseSavedBody } from './saved-body.ts';
import { type UriArgs, uriArgs } from './uri-args.ts';
import { uriResult } from './uri-result.ts';
import { gssapiNeedsAnsible, urlRequest } from './url-args.ts';

interface Prepared {
  readonly args: UriArgs;
  readonly check: boolean;
  readonly body: Uint8Array | undefined;
}
interface Seen {
  readonly creates: boolean | undefined;
  readonly removes: boolean | undefined;
}

const json = (value: Plain): string => toJson(fromPlain(value));
const formText = (value: Plain): string => str.parse(value ?? 'None');
const formEncode = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll('%20', '+')
    .replace(/[!'()*]/g, character => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
const itemsOf = (value: Plain): readonly Plain[] => (Array.isArray(value) ? value : isFields(value) ? Object.keys(value) : [value]);

/** A mapping, or a list of pairs. A list as a value repeats its name. */
const urlEncoded = (body: Plain): string =>
  (isFields(body) ? Object.entries(body) : itemsOf(body).map(itemsOf))
    .flatMap(pair => {
      const [key = null, values = null] = pair;
      if (pair.length === 2) return itemsOf(values).flatMap(value => (value === null ? [] : [[key, value]]));
      const why =
        pair.length > 2 ? 'too many values to unpack (expected 2)' : `not enough values to unpack (expected 2, got ${pair.length})`;
      throw new KplayError('E_ARGS', `failed to parse body as form_urlencoded: ${why}`, { fields: { elapsed: 0 } });
    })
    .map(pair => pair.map(part => formEncode(formText(part))).join('='))
    .join('&');

const bodyText = ({ body = null, body_format }: UriArgs): string | undefined => {
  if (typeof body === 'string') return body;
  if (body === null && body_format !== 'json') return undefined;
  return body_format === 'form-urlencoded' ? urlEncoded(body) : json(body);
};

const skipReason = ({ args: { creates, removes } }: Prepared, seen: Seen): string | undefined => {
  if (seen.creates === true) return `skipped, since '${creates}' exists`;
  return seen.removes === false ? `skipped, since '${removes}' does not exist` : undefined;
};

const CONTENT_TYPES: Readonly<Record<UriArgs['body_format'], readonly Header[]>> = {
  raw: [],
  json: [['Content-Type', 'application/json']],
  'form-urlencoded': [['Content-Type', 'application/x-www-form-urlencoded']],
};

const requestOf = ({ args: params, body }: Prepared): HttpRequest => {
  const { follow_redirects: follow, src } = params;
  const request = urlRequest(params);
  return {
    ...request,
    method: params.method.toUpperCase(),
    headers: [...CONTENT_TYPES[params.body_format], ...request.headers],
    body: src !== undefined && params.remote_src ? { file: src } : body && { stdinBytes: body.length },
    follow: follow === 'yes' ? 'all' : follow === 'no' ? 'none' : follow,
    caPath: params.ca_path,
    unixSocket: params.unix_socket,
    newerThan: params.force ? undefined : params.dest,
  };
};

const requireReadable = (file: string): string =>
  sh`[ -r ${shellPath(file)} ] || { printf 'Unable to open source file %s\n' ${shellPath(file)} >&2; exit 1; }`;

export const uri = definePrepared<Seen, Prepared>()({
  name: 'uri',
  summary: 'Send an HTTP request from the host.',
  args: uriArgs,
  aliases: { user: 'url_username', password: 'url_password', attr: 'attributes' },
  reach: 'world',
  writes: ({ method, dest }) => (dest === undefined && /^(GET|HEAD|OPTIONS)$/i.test(String(method)) ? [] : undefined),
  aside: true,
  checkMode: 'skip',
  needsAnsible: gssapiNeedsAnsible,

  async prepare(params, controller): Promise<Prepared> {
    if (params.src !== undefined && !params.remote_src)
      return { args: params, check: controller.check, body: await readFile(controller.find(params.src, 'files')) };
    const text = bodyText(params);
    return { args: params, check: controller.check, body: text === undefined ? undefined : Buffer.from(text) };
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
    if (!/^https?:\/\//i.test(params.url)) throw new KplayError('E_ARGS', `unknown url type: ${withoutUrlCredentials(params.url)}`);
    const script = [
      params.src !== undefined && params.remote_src ? requireReadable(params.src) : '',
      httpScript(requestOf(ready), saveBodyScript(params), params.dest === undefined ? 'little' : 'much'),
    ].join('\n');
    return [{ script, ...(body === undefined ? {} : { stdin: body }) }];
  },

  result(ready, seen, _changes, outputs) {
    if (ready.check) return { changed: false, skipped: true, msg: 'This action (uri) does not support check mode.' };
    const [output] = outputs ?? [];
    if (output === undefined)
      return { changed: false, stdout: skipReason(ready, seen) ?? '', stdout_lines: splitLines(skipReason(ready, seen) ?? '') };
    const response = parseResponse(output.stdout, requestOf(ready));
    return uriResult(ready.args, response, parseSavedBody(response.saved), output.endedAt);
  },
});
