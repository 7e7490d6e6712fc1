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
import type { HttpResponse } from '../network/http-response.ts';
import { plainGet } from '../network/http.ts';
import { editKeys, type Key, keyIn, optionsOf } from './authorized-keys.ts';

const args = argsOf(() => ({
  user: str.describe('User whose authorized keys are managed.'),
  key: str.describe('Public keys, one per line, or a URL that returns them.'),
  path: optional(path).describe("File to use instead of the user's ~/.ssh/authorized_keys."),
  manage_dir: bool.default(true).describe("Create the file's directory and restrict it to the user."),
  state: choice('present', 'absent').default('present').describe('Whether the keys should be present.'),
  key_options: optional(str).describe("Key options that replace the key's own (sshd(8), AUTHORIZED_KEYS FILE FORMAT)."),
  exclusive: bool.default(false).describe("Remove all other keys. In a loop, only the last item's key remains."),
  comment: optional(str).describe("Comment that replaces the key's own."),
  validate_certs: bool.default(true).describe("Verify the server's TLS certificate."),
  follow: bool.default(false).describe('Follow a symlink instead of replacing it.'),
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
  summary: "Add or remove a user's authorized SSH keys.",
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
      throw new KplayError('E_STATE', `Failed to lookup user ${params.user}`, { hint: 'create the user before adding keys' });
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
