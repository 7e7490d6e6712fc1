import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { ALGORITHMS, digests } from '../../hosts/probes/digest.ts';
import { flags, lookupError, mime } from '../../hosts/probes/stat-extras.ts';
import { type Node, type Stat, stat as statKind } from '../../hosts/probes/stat.ts';
import { argsOf, bool, choice, path } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { statInfo } from './stat-info.ts';

const args = argsOf(() => ({
  path: path.describe('Path to inspect.'),
  follow: bool.default(false).describe('Follow symlinks.'),
  get_checksum: bool.default(true).describe("Return the file's checksum."),
  get_mime: bool.default(true).describe('Return the MIME type, from file(1).'),
  get_attributes: bool.default(true).describe('Return the file attributes, from lsattr(1).'),
  checksum_algorithm: choice(...ALGORITHMS)
    .default('sha1')
    .describe('Checksum algorithm.'),
}));

interface Seen {
  readonly at: Stat;
  readonly error: string;
  readonly digest: string | undefined;
  readonly mime: string | undefined;
  readonly flags: string | undefined;
}

/** lsattr's letters and what Ansible calls them. */
const FLAGS: Readonly<Record<string, string>> = {
  A: 'noatime',
  a: 'append',
  c: 'compressed',
  C: 'nocow',
  d: 'nodump',
  D: 'dirsync',
  e: 'extents',
  E: 'encrypted',
  h: 'blocksize',
  i: 'immutable',
  I: 'indexed',
  j: 'journalled',
  N: 'inline',
  s: 'zero',
  S: 'synchronous',
  t: 'notail',
  T: 'blockroot',
  u: 'undelete',
  X: 'compressedraw',
  Z: 'compresseddirty',
};

const facts = (path: string, node: Node): Fields => ({
  exists: true,
  path,
  ...statInfo(node),
  blocks: node.blocks,
  block_size: node.blockSize,
  device_type: node.deviceType,
  ...(node.owner !== String(node.uid) && { pw_name: node.owner }),
  ...(node.group !== String(node.gid) && { gr_name: node.group }),
});

const mimeFields = (answer: string): Fields => {
  const [, mimetype = 'unknown', charset = 'unknown'] = /^(.*?);\s*charset=(.*)$/.exec(answer) ?? [];
  return { mimetype, charset };
};
const flagFields = (answer: string): Fields => {
  const [version = '', letters = ''] = answer.trim().split(/\s+/);
  if (letters === '') return { version: null, attributes: [], attr_flags: '' };
  const attr_flags = letters.replaceAll('-', '');
  return { version, attr_flags, attributes: [...attr_flags].flatMap(letter => FLAGS[letter] ?? []) };
};

/** ansible.builtin.stat. Never changes anything. */
export const stat = defineModule<Seen>()({
  name: 'stat',
  summary: 'Return the status of a file or directory.',
  reach: 'host',
  args,
  aliases: {
    dest: 'path',
    name: 'path',
    mime: 'get_mime',
    mime_type: 'get_mime',
    'mime-type': 'get_mime',
    attr: 'get_attributes',
    attributes: 'get_attributes',
    checksum: 'checksum_algorithm',
    checksum_algo: 'checksum_algorithm',
  },

  observe: ({ path: subject, get_checksum, get_mime, get_attributes, checksum_algorithm }) => ({
    at: { kind: statKind, subject },
    error: { kind: lookupError, subject },
    digest: get_checksum ? { kind: digests[checksum_algorithm], subject } : undefined,
    mime: get_mime ? { kind: mime, subject } : undefined,
    flags: get_attributes ? { kind: flags, subject } : undefined,
  }),
  analyze: (_given, { at, error }) => {
    if (at.node === undefined && error !== '') throw new KplayError('E_STATE', `${error}: ${at.path}`, { fields: { msg: error } });
    return [];
  },
  act: () => [],
  result: ({ follow, get_mime, get_attributes, get_checksum }, { at, digest, ...seen }) => {
    const node = follow ? at.target : at.node;
    if (node === undefined) return { changed: false, stat: { exists: false } };
    if (get_checksum && node.type === 'file' && at.access.read && digest === undefined)
      throw new KplayError('E_PROBE', `${at.path} changed while it was being read`);
    return {
      changed: false,
      stat: {
        ...facts(at.path, node),
        readable: at.access.read,
        writeable: at.access.write,
        executable: at.access.execute,
        ...(node.type === 'link' && { lnk_source: at.realPath ?? '', lnk_target: at.linkTo ?? '' }),
        ...(digest !== undefined && node.type === 'file' && { checksum: digest }),
        ...(get_mime && mimeFields(seen.mime ?? '')),
        ...(get_attributes && flagFields(seen.flags ?? '')),
      },
    };
  },
});
