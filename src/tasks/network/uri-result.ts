import { isFields, parseJson, parsePlain } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { nodeFields } from '../files/attributes.ts';
import { withoutUrlCredentials } from './http-request.ts';
import { cookiesOf, headerValues, type HttpResponse, responseMessage } from './http-response.ts';
import type { SavedBody } from './saved-body.ts';
import type { UriArgs } from './uri-args.ts';

const JSON_TYPE = /^[^/;]+\/(?:[^;+/]*\+)?(?:json|javascript)\s*(?:[;,]|$)/i;

/** Headers as variables. Repeated ones are joined, except in an error response, where the last one counts. */
const headerFields = ({ headers }: HttpResponse, isSuccess: boolean): Fields =>
  Object.fromEntries(
    [...Map.groupBy(headers, ([name]) => name.toLowerCase().replaceAll('-', '_'))].map(([name, all]) => [
      name,
      (isSuccess ? all : all.slice(-1)).map(([, value]) => value).join(', '),
    ]),
  );

const cookieFields = ({ hops }: HttpResponse, now: Date): Fields => {
  const cookies = cookiesOf(hops, now.getTime());
  return { cookies: Object.fromEntries(cookies), cookies_string: cookies.map(([name, value]) => `${name}=${value ?? 'None'}`).join('; ') };
};

/** An unknown character set is read as UTF-8. TextDecoder would read Latin-1 as Windows-1252. */
const decode = (body: Buffer, contentType: string): string => {
  const charset = /;\s*charset\s*=\s*"?([^";,\s]+)/i.exec(contentType)?.[1] ?? 'utf-8';
  if (/^(?:iso[-_]?8859-1|latin-?1)$/i.test(charset)) return body.toString('latin1');
  try {
    return new TextDecoder(charset, { ignoreBOM: /^utf-?8$/i.test(charset) }).decode(body);
  } catch (error) {
    if (error instanceof RangeError) return body.toString();
    throw error;
  }
};

/** An absolute URL stays as the server wrote it. */
const absolute = (location: string, base: string): string =>
  withoutUrlCredentials(/^\w+:/.test(location) ? location : (URL.parse(location, base)?.href ?? location));

const FIXED_KEYS = 'msg exception warnings deprecations failed skipped changed rc stdout stderr elapsed path location content_type'.split(
  ' ',
);

/** Masks the password in all values and keys, as Ansible does for a `no_log` argument. */
const masked = (value: Plain, password: string): Plain => {
  const mask = (text: string): string =>
    text === password ? 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER' : text.replaceAll(password, '********');
  if (Array.isArray(value)) return value.map((item: Plain) => masked(item, password));
  if (!isFields(value)) return typeof value === 'string' ? mask(value) : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [FIXED_KEYS.includes(key) ? key : mask(key), masked(item, password)]),
  );
};

export const uriResult = (params: UriArgs, response: HttpResponse, saved: SavedBody, now: Date): Fields => {
  const { status, warnings } = response;
  const isSuccess = status >= 200 && status < 300;
  const isExpected = params.status_code.includes(status);
  const asked = withoutUrlCredentials(params.url);
  const [type = ''] = headerValues(response, 'content-type');
  const [location] = headerValues(response, 'location');
  const content = decode(saved.body, type);
  const isJson = JSON_TYPE.test(type);
  const json = isJson ? (parseJson(content, parsePlain) as Plain | undefined) : undefined;
  const message = responseMessage(response);
  const fields = {
    ...headerFields(response, isSuccess),
    ...(location !== undefined && { location: absolute(location, asked) }),
    changed: isExpected && saved.isWritten,
    ...(isSuccess && cookieFields(response, now)),
    elapsed: response.elapsedSeconds,
    // Ansible reports the last URL only with a successful response.
    redirected: isSuccess && response.url !== params.url,
    status,
    url: isSuccess ? response.url : asked,
    ...(saved.path !== undefined && status !== -1 && { path: saved.path, ...nodeFields(saved.node) }),
    ...(json !== undefined && { json }),
    ...(params.return_content && { content }),
    // Ansible returns the body of an expected error under this name, if no other field has it.
    ...(isExpected && !isSuccess && status !== -1 && !isJson && !params.return_content && { body: content }),
    msg: isExpected ? message : `Status code was ${status} and not [${params.status_code.join(', ')}]: ${message}`,
    ...(!isExpected && { failed: true }),
    ...(warnings.length > 0 && { warnings }),
  };
  return params.url_password ? (masked(fields, params.url_password) as Fields) : fields;
};
