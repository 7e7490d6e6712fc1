import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Mode } from '../../model/module.ts';
import { type Algorithm, ALGORITHMS, digests } from '../../hosts/probes/digest.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { argsOf, bool, dict, int, list, listOf, optional, path, str } from '../arguments/args.ts';
import {
  accountProbes,
  attributeArgs,
  attributeChanges,
  newNode,
  type AccountIds,
  nodeFields,
  type ResolvedAttributes,
  resolveAttributes,
  applyAttributes,
  pathFields,
} from '../files/attributes.ts';
import { defineModule } from '../arguments/define.ts';
import type { HttpResponse } from './http.ts';
import { parseAnswer, type RedirectedRequest, requestScript } from './redirect.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { httpProbe } from './http-probe.ts';
import { parseSavedFile, saveFileScript } from './saved-file.ts';

const args = argsOf(() => ({
  url: str.describe('HTTP or HTTPS URL of the file.'),
  dest: path.describe('Destination on the host. For an existing directory, the file name comes from the server or the URL.'),
  checksum: str
    .default('')
    .describe('`ALGORITHM:DIGEST`, or `ALGORITHM:URL` of a checksum file. A file that already matches is not downloaded again.'),
  force: bool.default(false).describe('Download even if the host has the same or a newer file.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  headers: dict.default({}).describe('Additional HTTP headers.'),
  timeout: int.default(10).describe('Seconds to wait for a connection, and for data.'),
  validate_certs: bool.default(true).describe("Verify the server's TLS certificate."),
  url_username: optional(str).describe('User for basic authentication.'),
  url_password: optional(str).describe('Password for basic authentication.'),
  force_basic_auth: bool.default(false).describe('Accepted and ignored: credentials are always sent with the first request.'),
  use_proxy: bool.default(true).describe("Use the host's proxy settings."),
  use_netrc: bool.default(true).describe("Use the user's .netrc."),
  http_agent: str.default('ansible-httpget').describe('User-Agent header.'),
  client_cert: optional(path).describe('TLS client certificate.'),
  client_key: optional(path).describe('Private key of the client certificate.'),
  tmp_dest: optional(path).describe('Accepted and ignored: the temporary file is created next to `dest`.'),
  decompress: bool.default(true).describe('Accepted and ignored: kplay does not request compressed responses.'),
  ciphers: optional(list).describe('Accepted and ignored.'),
  use_gssapi: bool.default(false).describe('Accepted and ignored.'),
  unredirected_headers: listOf(str).default([]).describe('Headers that are not sent after a redirect.'),
  ...attributeArgs,
})).superRefine(({ url, checksum }, context) => {
  if (!/^(?:https?|file):\/\//i.test(url)) context.addIssue(`unknown url type: ${url}`);
  if (checksum === '') return;
  const [, algorithm = '', digest = ''] = /^([^:]*):(.*)$/s.exec(checksum) ?? [];
  if (digest === '') context.addIssue('The checksum parameter has to be in format <algorithm>:<checksum>');
  else if (!ALGORITHMS.includes(algorithm as Algorithm)) context.addIssue(`unsupported checksum algorithm: ${algorithm}`);
  else if (!isUrl(digest) && !/^[\da-f]+$/i.test(digest.replace(/\W+/g, ''))) context.addIssue('The checksum format is invalid');
});
type Args = z.output<typeof args>;
interface Seen extends AccountIds {
  readonly at: Stat;
  readonly digest: string | undefined;
  /** A list of digests. */
  readonly sums: HttpResponse | undefined;
  /** What the server says of the file, in check mode. */
  readonly head: HttpResponse | undefined;
}

const isUrl = (text: string): boolean => /^https?:\/\//i.test(text);
const checksumOf = ({ checksum }: Args): readonly [algorithm: Algorithm, digest: string] | undefined => {
  const [, algorithm, digest = ''] = /^([^:]*):(.*)$/s.exec(checksum) ?? [];
  return algorithm === undefined ? undefined : [algorithm as Algorithm, digest];
};
/** The last part of the URL's path. */
const nameOf = (url: string): string => new URL(url).pathname.split('/').at(-1) || 'index.html';

const requestOf = (params: Args, url: string, method: string, newerThan: string | undefined): RedirectedRequest => ({
  url,
  method,
  headers: [
    ...Object.entries(params.headers).map(([name, value]) => [name, String(value)] as const),
    ...(params.force ? ([['Cache-Control', 'no-cache']] as const) : []),
  ],
  follow: true,
  unredirected: params.unredirected_headers,
  isLoginHeader: params.force_basic_auth,
  validateCerts: params.validate_certs,
  timeoutSeconds: params.timeout,
  useProxy: params.use_proxy,
  useNetrc: params.use_netrc,
  agent: params.http_agent,
  ...(params.url_username === undefined ? {} : { user: params.url_username }),
  ...(params.url_password === undefined ? {} : { password: params.url_password }),
  ...(params.client_cert === undefined ? {} : { clientCert: params.client_cert }),
  ...(params.client_key === undefined ? {} : { clientKey: params.client_key }),
  ...(newerThan === undefined ? {} : { newerThan }),
});

/** The digest that the file must have. A list of digests has it before the file's name, or alone. E_STATE if it is not there. */
const wantedDigest = (params: Args, sums: HttpResponse | undefined): string | undefined => {
  const [, digest] = checksumOf(params) ?? [];
  if (digest === undefined || sums === undefined) return digest?.replace(/\W+/g, '').toLowerCase();
  if (sums.status !== 200) throw new KplayError('E_STATE', `Request failed: ${digest} (${sums.status})`, { detail: sums.message });
  const name = nameOf(params.url);
  const lines = sums.saved.toString().split('\n').filter(Boolean);
  const rows = lines.map(line => /^(\S+)(?: [ *]?(?:\.?\/)*(.+))?$/.exec(line) ?? []);
  const [, found] = rows.find(([, , file]) => file === name || (file === undefined && rows.length === 1)) ?? [];
  if (found === undefined) throw new KplayError('E_STATE', `Unable to find a checksum for file '${name}' in '${digest}'`);
  return found.replace(/\W+/g, '').toLowerCase();
};

interface Plan {
  readonly fetches: boolean;
  /** Fetches only if the server's file is newer than this one. */
  readonly newerThan?: string;
  readonly wanted?: string | undefined;
  readonly attributes: ResolvedAttributes;
  readonly changes: readonly Change[];
}
const plan = (params: Args, { at, digest, sums, head, ...ids }: Seen, { check }: Mode): Plan => {
  const old = at.target?.type === 'file' ? at.target : undefined;
  const wanted = wantedDigest(params, sums);
  const has = old !== undefined && wanted !== undefined && digest === wanted;
  const isCurrent = head?.status === 304 || (has && !params.force);
  const lenient = check && old === undefined;
  const attributes = resolveAttributes(
    lenient ? { mode: params.mode } : params,
    ids,
    old ?? newNode('file', at.umask),
    at.umask,
    pathFields(at.path, old),
  );
  if (head !== undefined && head.status !== 200 && head.status !== 304) throw requestError(params, head);
  const moved = old === undefined ? [] : attributeChanges(params, attributes, old);
  return {
    fetches: !isCurrent,
    ...(old !== undefined && !params.force && wanted === undefined ? { newerThan: at.path } : {}),
    wanted,
    attributes,
    changes: isCurrent ? moved : [{ key: 'content', before: digest ?? null, after: wanted ?? params.url }, ...moved],
  };
};

const requestError = ({ url, dest }: Args, { status, message, reason, elapsedSeconds }: HttpResponse): KplayError =>
  new KplayError('E_STATE', status === -1 ? `Request failed: ${message}` : `Request failed: HTTP Error ${status}: ${reason}`, {
    detail: `${url} to ${dest}`,
    fields: {
      url,
      dest,
      elapsed: elapsedSeconds,
      ...(status !== -1 && { status_code: status, response: `HTTP Error ${status}: ${reason}` }),
    },
  });

/** ansible.builtin.get_url: a file from a web server, fetched by the host. */
export const getUrl = defineModule<Seen, Plan>()({
  name: 'get_url',
  summary: "Download a file to the host, using the host's curl or wget.",
  args,
  aliases: { username: 'url_username', password: 'url_password', attr: 'attributes' },
  reach: 'host',
  writes: writesPathIn('dest'),

  observe(params, { check }) {
    const [algorithm, digest = ''] = checksumOf(params) ?? [];
    const ask = (url: string, method: string, newerThan?: string) => ({
      kind: httpProbe,
      subject: JSON.stringify(requestOf(params, url, method, newerThan)),
    });
    return {
      ...accountProbes(params),
      at: { kind: stat, subject: params.dest },
      digest: algorithm === undefined ? undefined : { kind: digests[algorithm], subject: params.dest },
      sums: isUrl(digest) ? ask(digest, 'GET') : undefined,
      head: check && algorithm === undefined ? ask(params.url, 'HEAD', params.force ? undefined : params.dest) : undefined,
    };
  },
  analyze: plan,

  act(params, { at }, planned) {
    if (!planned.fetches) return [{ script: applyAttributes(at.path, planned.attributes) }];
    const [algorithm = 'sha256'] = checksumOf(params) ?? [];
    const saveScript = saveFileScript({ at, algorithm, digest: planned.wanted, attributes: planned.attributes, backup: params.backup });
    return [{ script: requestScript(requestOf(params, params.url, 'GET', planned.newerThan), saveScript, 'much') }];
  },

  result(params, { at }, { fetches, changes }, outputs): Fields {
    const { url } = params;
    const idle = { dest: at.path, url, elapsed: 0, checksum_dest: null, checksum_src: null, ...nodeFields(at.target) };
    if (outputs?.[0] === undefined || !fetches) {
      const moved = changes.length > 0 ? 'file already exists but file attributes changed' : 'file already exists';
      return { ...idle, changed: changes.length > 0, msg: fetches ? '' : moved };
    }
    const answer = parseAnswer(outputs[0].stdout);
    const { became, dest, old, now, md5, backup, node } = parseSavedFile(answer);
    if (became === 'refused') throw requestError(params, answer);
    const length = answer.headers.findLast(([name]) => name.toLowerCase() === 'content-length')?.[1] ?? 'unknown';
    return {
      changed: became === 'fetched' || changes.some(({ key }) => key !== 'content'),
      dest,
      url,
      elapsed: answer.elapsedSeconds,
      status_code: answer.status,
      msg: answer.status === 304 ? 'HTTP Error 304: Not Modified' : `OK (${length} bytes)`,
      checksum_dest: old === '' ? null : old,
      checksum_src: now === '' ? null : now,
      md5sum: md5 === '' ? null : md5,
      ...(backup === '' ? {} : { backup_file: backup }),
      ...nodeFields(node),
    };
  },
});
