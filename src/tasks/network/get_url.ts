import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Mode } from '../../model/module.ts';
import { type Algorithm, ALGORITHMS, digests } from '../../hosts/probes/digest.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, int, nonEmpty, path, str } from '../arguments/args.ts';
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
  printedNode,
  printNode,
} from '../files/attributes.ts';
import { defineModule } from '../arguments/define.ts';
import { type HttpRequest, withoutUrlCredentials } from './http-request.ts';
import { type HttpResponse, responseMessage } from './http-response.ts';
import { httpScript, parseResponse } from './http.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { httpProbe } from './http-probe.ts';
import { parseSavedFile, saveFileScript } from './saved-file.ts';
import { gssapiNeedsAnsible, urlArgs, urlRequest } from './url-args.ts';

const args = argsOf(() => ({
  url: str.describe("HTTP, HTTPS or `file:` URL. FTP needs Ansible's module."),
  dest: path.describe('Destination on the host. For an existing directory, the file name comes from the server or the URL.'),
  checksum: str
    .default('')
    .describe('`ALGORITHM:DIGEST`, or `ALGORITHM:URL` of a checksum file. A file that already matches is not downloaded again.'),
  force: bool.default(false).describe('Download even if the host has the same or a newer file.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  timeout: int.default(10).describe('Seconds to wait for a connection, and for data.'),
  tmp_dest: nonEmpty(path).describe('Directory on the host to download into. Unset: a temporary directory.'),
  ...urlArgs(),
  ...attributeArgs,
})).superRefine(({ url, checksum }, context) => {
  if (!isUrl(url)) context.addIssue(`unknown url type: ${url}`);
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

const isUrl = (text: string): boolean => /^(?:https?:\/|ftp:\/|file:)\//i.test(text);
const checksumOf = ({ checksum }: Args): readonly [algorithm: Algorithm, digest: string] | undefined => {
  const [, algorithm, digest = ''] = /^([^:]*):(.*)$/s.exec(checksum) ?? [];
  return algorithm === undefined ? undefined : [algorithm as Algorithm, digest];
};
/** The last part of the URL's path. */
const nameOf = (url: string): string => /^[^/]*\/(?:\/[^?#]*\/|(?!\/)(?:[^?#]*\/)?)([^/?#]*)/.exec(url)?.[1] || 'index.html';

const requestOf = (params: Args, more: Partial<HttpRequest>): HttpRequest => ({ ...urlRequest(params), ...more });

const requireDirectory = (directory: string): string => sh`directory=${shellPath(directory)}
[ -e "$directory" ] || { printf '%s directory does not exist.\n' "$directory" >&2; exit 1; }
[ -d "$directory" ] || { printf '%s is a file but should be a directory.\n' "$directory" >&2; exit 1; }`;

/** The digest that the file must have. A list of digests has it before the file's name, or alone. E_STATE if it is not there. */
const wantedDigest = (params: Args, sums: HttpResponse | undefined): string | undefined => {
  const [, digest] = checksumOf(params) ?? [];
  if (digest === undefined || sums === undefined) return digest?.replace(/\W+/g, '').toLowerCase();
  if (sums.status !== 200) throw requestError(digest, params.dest, sums, {});
  const name = nameOf(params.url);
  const lines = sums.saved.toString().split(/\r?\n/).filter(Boolean);
  const rows = lines.map(line => /^(\S+)(?: [ *]?[./]*(.+))?\s*$/.exec(line) ?? []);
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
  if (head !== undefined && head.status !== 200 && head.status !== 304)
    throw requestError(params.url, at.path, head, nodeFields(at.target));
  const moved = old === undefined ? [] : attributeChanges(params, attributes, old);
  return {
    fetches: !isCurrent,
    ...(old !== undefined && !params.force && wanted === undefined ? { newerThan: at.path } : {}),
    wanted,
    attributes,
    changes: isCurrent ? moved : [{ key: 'content', before: digest ?? null, after: wanted ?? params.url }, ...moved],
  };
};

const requestError = (url: string, dest: string, response: HttpResponse, more: Fields): KplayError => {
  const { status, elapsedSeconds, warnings } = response;
  const reason = responseMessage(response);
  return new KplayError('E_STATE', status === -1 ? reason : `Request failed: ${reason}`, {
    fields: {
      url: withoutUrlCredentials(url),
      dest,
      elapsed: elapsedSeconds,
      ...(status !== -1 && { msg: 'Request failed', status_code: status, response: reason }),
      ...(warnings.length > 0 && { warnings }),
      ...more,
    },
  });
};

/** ansible.builtin.get_url: a file from a web server, fetched by the host. */
export const getUrl = defineModule<Seen, Plan>()({
  name: 'get_url',
  summary: "Download a file to the host, using the host's curl or wget.",
  args,
  aliases: { username: 'url_username', password: 'url_password', attr: 'attributes' },
  reach: 'host',
  writes: writesPathIn('dest'),
  needsAnsible: params =>
    /^(?:\w+:)?ftp:/im.test(`${String(params['url'])}\n${String(params['checksum'])}`) ? 'an FTP URL' : gssapiNeedsAnsible(params),

  observe(params, { check }) {
    const [algorithm, digest = ''] = checksumOf(params) ?? [];
    const ask = (more: Partial<HttpRequest>) => ({ kind: httpProbe, subject: JSON.stringify(requestOf(params, more)) });
    return {
      ...accountProbes(params),
      at: { kind: stat, subject: params.dest },
      digest: algorithm === undefined ? undefined : { kind: digests[algorithm], subject: params.dest },
      sums: isUrl(digest) ? ask({ url: digest, decompress: true }) : undefined,
      head: check && algorithm === undefined ? ask({ method: 'HEAD', newerThan: params.force ? undefined : params.dest }) : undefined,
    };
  },
  analyze: plan,

  act(params, { at }, planned) {
    if (!planned.fetches) return [{ script: `set -e\n${applyAttributes(at.path, planned.attributes)}\n${printNode(at.path)}` }];
    const [algorithm = 'sha256'] = checksumOf(params) ?? [];
    const { backup, unsafe_writes: unsafeWrites, tmp_dest: tempDirectory } = params;
    const saveScript = saveFileScript({ at, algorithm, digest: planned.wanted, attributes: planned.attributes, backup, unsafeWrites });
    // A file with the wrong checksum may have come from a cache.
    const force = params.force || (planned.wanted !== undefined && at.target?.type === 'file');
    const script = httpScript(requestOf({ ...params, force }, { newerThan: planned.newerThan, tempDirectory }), saveScript, 'much');
    return [{ script: `${tempDirectory === undefined ? '' : requireDirectory(tempDirectory)}\n${script}` }];
  },

  result(params, { at, head }, { fetches, changes, attributes }, outputs): Fields {
    const url = withoutUrlCredentials(params.url);
    const [output] = outputs ?? [];
    if (output === undefined || !fetches) {
      const exists = changes.length > 0 ? 'file already exists but file attributes changed' : 'file already exists';
      return {
        changed: changes.length > 0,
        dest: at.path,
        url,
        elapsed: 0,
        msg: head ? responseMessage(head) : fetches ? '' : exists,
        ...(head?.status === 304 ? { status_code: 304 } : { checksum_dest: null, checksum_src: null }),
        ...nodeFields(output ? printedNode(output.stdout) : at.target),
      };
    }
    const response = parseResponse(output.stdout);
    const { status, warnings } = response;
    const { isRefused, isChanged, dest, src, old, now, md5, backup, node } = parseSavedFile(response);
    if (isRefused) throw requestError(params.url, dest, response, nodeFields(node));
    return {
      changed: isChanged || attributes.flags !== undefined || changes.some(({ key }) => key !== 'content'),
      dest,
      url,
      elapsed: response.elapsedSeconds,
      status_code: status,
      msg: responseMessage(response),
      ...(status !== 304 && { src, checksum_dest: old || null, checksum_src: now || null, md5sum: md5 || null }),
      ...(backup !== '' && { backup_file: backup }),
      ...(warnings.length > 0 && { warnings }),
      ...nodeFields(node),
    };
  },
});
