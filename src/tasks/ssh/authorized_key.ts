import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Changes } from '../../model/module.ts';
import { content } from '../../hosts/probes/content.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { type User, user as userProbe } from '../../hosts/probes/user.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { latin1Bytes, latin1Text } from '../edit/edit.ts';
import { nodeFields, printedNode } from '../files/attributes.ts';
import { atomicWrite } from '../files/atomic-write.ts';
import { unchangedFile } from '../files/precondition.ts';
import { httpProbe } from '../network/http-probe.ts';
import { type HttpResponse, plainGet } from '../network/http.ts';
import { editKeys, type Key, keyIn, optionsOf } from './authorized-keys.ts';

const args = argsOf(() => ({
  user: str.describe('Whose keys they are.'),
  key: str.describe('Public keys, one a line, or a URL that gives them.'),
  path: optional(path).describe('Another file than .ssh/authorized_keys in the home of the user.'),
  manage_dir: bool.default(true).describe('Make the folder of the file, and let only the user in.'),
  state: choice('present', 'absent').default('present').describe('Whether the keys are there.'),
  key_options: optional(str).describe('Options before the key, instead of its own (sshd(8), AUTHORIZED_KEYS FILE FORMAT).'),
  exclusive: bool.default(false).describe('Remove all other lines. With a loop, only the key of the last item stays.'),
  comment: optional(str).describe('Comment after the key, instead of its own.'),
  validate_certs: bool.default(true).describe('Check the certificate of the web server.'),
  follow: bool.default(false).describe('Write what a symlink leads to, instead of replacing it.'),
}));
type Args = z.output<typeof args>;

interface Seen {
  readonly at: Stat;
  readonly bytes: Buffer | undefined;
  readonly user: User | undefined;
  readonly fetched: HttpResponse | undefined;
}
interface Plan {
  readonly after: string;
  readonly changes: Changes;
}

const isUrl = ({ key }: Args): boolean => /^https?:\/\//.test(key);
const textOf = ({ key }: Args, fetched: HttpResponse | undefined): string => {
  if (fetched === undefined) return key;
  if (fetched.status === 200) return fetched.saved.toString();
  throw new KplayError('E_STATE', `Error getting key from: ${key}`, {
    detail: fetched.message || `HTTP Error ${fetched.status}: ${fetched.reason}`,
  });
};
/** All text of keys is handled with one character a byte, so that comments in any encoding stay as they are. */
const keysOf = (params: Args, fetched: HttpResponse | undefined): readonly Key[] =>
  latin1Text(textOf(params, fetched))
    .split(/[\r\n]+/)
    .filter(line => line !== '' && !line.startsWith('#'))
    .map(line => {
      const key = keyIn(line);
      if (key === undefined) throw new KplayError('E_ARGS', `invalid key specified: ${shown(line)}`);
      const { key_options: options, comment } = params;
      return {
        ...key,
        ...(options !== undefined && { options: optionsOf(latin1Text(options)) }),
        ...(comment !== undefined && { comment: latin1Text(comment) }),
      };
    });

/** ansible.posix.authorized_key. */
export const authorizedKey = defineModule<Seen, Plan>()({
  name: 'authorized_key',
  collections: ['ansible.posix'],
  summary: 'Let owners of SSH keys log in as a user, or not.',
  args,
  reach: 'host',
  observe: params => {
    const file = params.path ?? `~${params.user}/.ssh/authorized_keys`;
    return {
      at: { kind: stat, subject: file },
      bytes: { kind: content, subject: file },
      user: { kind: userProbe, subject: params.user },
      fetched: isUrl(params) ? { kind: httpProbe, subject: JSON.stringify(plainGet(params.key, params.validate_certs)) } : undefined,
    };
  },

  analyze(params, { at, bytes, user, fetched }, { check }) {
    if (user === undefined && !(check && params.path !== undefined))
      throw new KplayError('E_STATE', `Failed to lookup user ${params.user}`, { hint: 'the user must be there before its keys' });
    const before = latin1Text(bytes ?? '');
    const after = editKeys(before, { ...params, keys: keysOf(params, fetched) });
    return { after, changes: after === before ? [] : [{ path: at.path, key: 'content', before: shown(before), after: shown(after) }] };
  },

  act(params, { at, bytes, user }, { after }) {
    const file = params.follow ? (at.realPath ?? at.path) : at.path;
    const from = latin1Bytes(after);
    const { uid, gid } = user!;
    const write = atomicWrite({
      path: file,
      from,
      sizeBytes: from.length,
      sha256: createHash('sha256').update(from).digest('hex'),
      precondition: unchangedFile(at, bytes),
      oldFile: at.target,
      attributes: { uid, gid, bits: 0o600 },
      bits: 0o600,
      printsNode: true,
    });
    const directory = posix.dirname(at.path);
    const makeDirectory = params.manage_dir
      ? sh`[ -d ${directory} ] || mkdir -m 0700 -- ${directory}
chown -- ${`${uid}:${gid}`} ${directory}
chmod -- 00700 ${directory}`
      : sh`mkdir -p -- ${directory}`;
    return [
      {
        ...write,
        script: sh`set -e
${raw(makeDirectory)}
${raw(write.script)}`,
        writes: [directory, file],
      },
    ];
  },

  result(params, { at }, _plan, outputs) {
    // Of a symlink that stays, Ansible tells what it is itself.
    const stdout = params.follow && at.node?.type === 'link' ? undefined : outputs?.[0]?.stdout;
    const told = Object.fromEntries(Object.entries(params).map(([name, value]) => [name, value ?? null]));
    const unset = { path: null, key_options: null, comment: null };
    return {
      ...unset,
      ...told,
      keyfile: at.path,
      ...(params.path !== undefined && { path: at.path, ...nodeFields(stdout ? printedNode(stdout) : at.node) }),
    };
  },
});
const shown = (latin1: string): string => latin1Bytes(latin1).toString();
