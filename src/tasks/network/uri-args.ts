import type * as z from 'zod';
import { any, argsOf, bool, choice, dict, int, list, listOf, optional, path, str } from '../arguments/args.ts';

export const uriArgs = argsOf(() => ({
  url: str.describe('Where to ask: http or https.'),
  method: str.default('GET').describe('HTTP method, in upper case.'),
  body: optional(any).describe('What to send: text, or with body_format a structure.'),
  body_format: choice('raw', 'json', 'form-urlencoded').default('raw').describe('How a structure is written, and its Content-Type.'),
  src: optional(path).describe('A file to send: of the controller, or with remote_src of the target.'),
  remote_src: bool.default(false).describe('`src` is on the target.'),
  headers: dict.default({}).describe('Further headers.'),
  status_code: listOf(int).default([200]).describe('Statuses that are a success.'),
  return_content: bool.default(false).describe('Give the body as `content`.'),
  dest: optional(path).describe('File or folder on the target to save the body in.'),
  mode: optional(any).describe('Permissions of `dest`.'),
  owner: optional(str).describe('Owner of `dest`.'),
  group: optional(str).describe('Group of `dest`.'),
  seuser: optional(str).describe('User part of the SELinux context of `dest`.'),
  serole: optional(str).describe('Role part of the SELinux context of `dest`.'),
  setype: optional(str).describe('Type part of the SELinux context of `dest`.'),
  selevel: optional(str).describe('Level part of the SELinux context of `dest`.'),
  attributes: optional(str).describe('Flags of `dest`, as chattr(1) takes them.'),
  unsafe_writes: bool.default(false).describe('Taken and ignored: `dest` is always replaced as a whole.'),
  creates: optional(path).describe('When this exists on the target, nothing is asked.'),
  removes: optional(path).describe('When this does not exist on the target, nothing is asked.'),
  timeout: int.default(30).describe('Seconds to wait for a connection, and for data.'),
  follow_redirects: choice('all', 'yes', 'safe', 'urllib2', 'none', 'no').default('safe').describe('`safe` follows for GET and HEAD only.'),
  validate_certs: bool.default(true).describe('Check the certificate.'),
  url_username: optional(str).describe('User for basic authentication.'),
  url_password: optional(str).describe('Password for basic authentication.'),
  force_basic_auth: bool.default(false).describe('Taken: authentication is always sent with the first request.'),
  force: bool.default(false).describe('No cached answer.'),
  use_proxy: bool.default(true).describe("Use the target's proxy settings."),
  use_netrc: bool.default(true).describe("Use the target user's .netrc."),
  http_agent: str.default('ansible-httpget').describe('User-Agent.'),
  ca_path: optional(path).describe('Certificates to trust.'),
  client_cert: optional(path).describe('Certificate of the client.'),
  client_key: optional(path).describe('Its key.'),
  unix_socket: optional(path).describe('Ask through this socket.'),
  use_gssapi: bool.default(false).describe('Taken and ignored.'),
  ciphers: optional(list).describe('Taken and ignored.'),
  unredirected_headers: listOf(str).default([]).describe('Headers that are not sent after a redirect.'),
  decompress: bool.default(true).describe('Taken: no compressed answer is asked for.'),
})).superRefine(({ method, body, src }, context) => {
  if (!/^[A-Z]+$/.test(method.toUpperCase()))
    context.addIssue("Parameter 'method' needs to be a single word in uppercase, like GET or POST.");
  if (body !== undefined && src !== undefined) context.addIssue('parameters are mutually exclusive: body|src');
});
export type UriArgs = z.output<typeof uriArgs>;
