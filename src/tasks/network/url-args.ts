import type * as z from 'zod';
import { bool, dict, list, nonEmpty, optional, path, str } from '../arguments/args.ts';
import type { Header, HttpRequest } from './http-request.ts';

/** Arguments that `uri` and `get_url` share. */
export const urlArgs = () => ({
  headers: optional(dict).describe('Additional HTTP headers.'),
  unredirected_headers: list.default([]).describe('Headers that are not sent after a redirect.'),
  http_agent: str.default('ansible-httpget').describe('User-Agent header.'),
  decompress: bool.default(true).describe('Decompress a response that has `Content-Encoding: gzip`.'),
  url_username: optional(str).describe('User for Basic or Digest authentication.'),
  url_password: optional(str).describe('Password for Basic or Digest authentication.'),
  force_basic_auth: bool.default(false).describe('Send the credentials with the first request, instead of after a 401 response.'),
  use_gssapi: bool.default(false).describe("Authenticate with Kerberos. Needs Ansible's module."),
  use_netrc: bool
    .default(true)
    .describe("Without `url_username`, use the remote user's .netrc. Its login replaces an Authorization header."),
  use_proxy: bool.default(true).describe("Use the host's proxy variables."),
  validate_certs: bool.default(true).describe("Verify the server's TLS certificate."),
  client_cert: nonEmpty(path).describe('TLS client certificate.'),
  client_key: nonEmpty(path).describe('Private key of the client certificate.'),
  ciphers: optional(list).describe("Ciphers for TLS 1.2 and earlier, in OpenSSL's syntax."),
});
type UrlArgs = z.output<z.ZodObject<ReturnType<typeof urlArgs>>> & {
  readonly url: string;
  readonly force: boolean;
  readonly timeout: number;
};

export const gssapiNeedsAnsible = ({ use_gssapi }: Readonly<Record<string, unknown>>): string | undefined =>
  use_gssapi === true ? 'use_gssapi' : undefined;

/** The GET request that these arguments describe. */
export const urlRequest = (params: UrlArgs): HttpRequest => ({
  url: params.url,
  method: 'GET',
  headers: [
    ['User-Agent', params.http_agent],
    ...(params.force ? ([['Cache-Control', 'no-cache']] as const) : []),
    ...Object.entries(params.headers ?? {}).map(([name, value]): Header => [name, str.parse(value ?? '')]),
  ],
  unredirected: params.unredirected_headers,
  user: params.url_username,
  password: params.url_password,
  forceBasicAuth: params.force_basic_auth,
  follow: 'urllib2',
  decompress: params.decompress,
  validateCerts: params.validate_certs,
  timeoutSeconds: params.timeout,
  clientCert: params.client_cert,
  clientKey: params.client_key,
  ciphers: params.ciphers?.join(':') || undefined,
  useProxy: params.use_proxy,
  useNetrc: params.use_netrc,
});
