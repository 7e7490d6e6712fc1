import type * as z from 'zod';
import { any, argsOf, bool, choice, int, listOf, nonEmpty, optional, path, str } from '../arguments/args.ts';
import { urlArgs } from './url-args.ts';

export const uriArgs = argsOf(() => ({
  url: str.describe('HTTP or HTTPS URL.'),
  method: str.default('GET').describe('HTTP method, in upper case.'),
  body: optional(any).describe('Request body: a string, or structured data with `body_format`.'),
  body_format: choice('raw', 'json', 'form-urlencoded').default('raw').describe('Serialization and Content-Type of the body.'),
  src: nonEmpty(path).describe('File to send, from the controller or with `remote_src` from the host.'),
  remote_src: bool.default(false).describe('`src` is on the host.'),
  status_code: listOf(int).default([200]).describe('Status codes that count as success.'),
  return_content: bool.default(false).describe('Return the response body as `content`.'),
  dest: optional(path).describe('File or directory on the host to save the response body in.'),
  mode: optional(any).describe('Permissions of `dest`.'),
  owner: optional(str).describe('Owner of `dest`.'),
  group: optional(str).describe('Group of `dest`.'),
  seuser: optional(str).describe('User part of the SELinux context of `dest`.'),
  serole: optional(str).describe('Role part of the SELinux context of `dest`.'),
  setype: optional(str).describe('Type part of the SELinux context of `dest`.'),
  selevel: optional(str).describe('Level part of the SELinux context of `dest`.'),
  attributes: optional(str).describe('File attributes of `dest`, in chattr(1) syntax.'),
  unsafe_writes: bool.default(false).describe('No effect, as in Ansible: `dest` is always replaced atomically.'),
  creates: optional(path).describe('Skip the request if this path exists on the host.'),
  removes: optional(path).describe('Skip the request unless this path exists on the host.'),
  timeout: int.default(30).describe('Seconds to wait for a connection, and for data.'),
  follow_redirects: choice('all', 'yes', 'safe', 'urllib2', 'none', 'no')
    .default('safe')
    .describe('Redirect policy. `safe` follows redirects only for GET and HEAD.'),
  force: bool.default(false).describe('Do not accept a cached response.'),
  ca_path: nonEmpty(path).describe('CA certificates to trust.'),
  unix_socket: nonEmpty(path).describe('Connect through this Unix socket.'),
  ...urlArgs(),
})).superRefine(({ method, body, src }, context) => {
  if (!/^[A-Z]+$/.test(method.toUpperCase()))
    context.addIssue("Parameter 'method' needs to be a single word in uppercase, like GET or POST.");
  if (body !== undefined && src !== undefined) context.addIssue('parameters are mutually exclusive: body|src');
});
export type UriArgs = z.output<typeof uriArgs>;
