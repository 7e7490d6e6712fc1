import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import { groupId, userId } from '../../hosts/probes/account.ts';
import { defaultContext, fileFlags } from '../../hosts/probes/file-flags.ts';
import { type Node, NODE_FORMAT, parseNode, type Stat } from '../../hosts/probes/stat.ts';
import { raw, type Sh, sh } from '../../hosts/shell/sh.ts';
import { bool, mode, optional, str } from '../arguments/args.ts';
import { octal, permissions } from '../arguments/mode.ts';
import { requireUnchanged, stillHasMode } from './precondition.ts';

/** Arguments that all file modules share (ansible-core's FILE_COMMON_ARGUMENTS). */
export const attributeArgs = {
  mode: optional(mode).describe(
    'Permissions, octal or symbolic. Unset: an existing file keeps its mode, and a new file gets 0666 minus the umask.',
  ),
  owner: optional(str).describe('User name or UID. Unset: the owner is not changed.'),
  group: optional(str).describe('Group name or GID. Unset: the group is not changed.'),
  seuser: optional(str).describe('User part of the SELinux context. Applied only if SELinux is enabled.'),
  serole: optional(str).describe('Role part of the SELinux context.'),
  setype: optional(str).describe('Type part of the SELinux context.'),
  selevel: optional(str).describe('Level part of the SELinux context.'),
  attributes: optional(str).describe(
    'File attributes in chattr(1) syntax: `=i`, `+A`, `-A`. Without an operator, set exactly these attributes.',
  ),
  unsafe_writes: bool.default(false).describe('Write in place if the file cannot be replaced atomically, as with a bind mount.'),
};

export interface Attributes {
  readonly mode?: string | undefined;
  readonly owner?: string | undefined;
  readonly group?: string | undefined;
  readonly seuser?: string | undefined;
  readonly serole?: string | undefined;
  readonly setype?: string | undefined;
  readonly selevel?: string | undefined;
  readonly attributes?: string | undefined;
}
/** Numeric ids of the wanted owner and group, if the task gives them by name. */
export interface AccountIds {
  readonly uid: number | undefined;
  readonly gid: number | undefined;
  /** Flags that the task's path has, where the task names any. */
  readonly flags?: string | undefined;
  /** The policy's SELinux context for the path, where the task asks for `_default`. */
  readonly defaultContext?: string | undefined;
}

const NUMBER = /^\s*[+-]?\d+\s*$/;
const idProbe = (kind: typeof userId, name: string | undefined): Probe<number | undefined> | undefined =>
  name === undefined || NUMBER.test(name) ? undefined : { kind, subject: name };

/** Probes for `AccountIds`. */
export const accountProbes = (want: Attributes & { readonly dest?: string | undefined; readonly path?: unknown }) => ({
  uid: idProbe(userId, want.owner),
  gid: idProbe(groupId, want.group),
  ...pathProbes(want, want.dest ?? String(want.path)),
});
/** Those of them that depend on the path. */
export const pathProbes = ({ attributes, seuser, serole, setype, selevel }: Attributes, subject: string) => ({
  flags: attributes === undefined ? undefined : { kind: fileFlags, subject },
  defaultContext: [seuser, serole, setype, selevel].includes('_default') ? { kind: defaultContext, subject } : undefined,
});

/** The wanted attributes as numbers. What is undefined stays as it is. */
export interface ResolvedAttributes {
  readonly uid?: number | undefined;
  readonly gid?: number | undefined;
  readonly bits?: number | undefined;
  /** The observed permissions that a symbolic mode, such as `g+w`, was applied to. */
  readonly oldBits?: number | undefined;
  /** The wanted parts of the SELinux context, each with its option of chcon(1). */
  readonly context?: readonly string[] | undefined;
  /** The argument of chattr(1). */
  readonly flags?: string | undefined;
}

/** What attributes are compared with, or a mode is applied to. */
type AttributeBase = Pick<Node, 'bits' | 'type'> & Partial<Node>;

/** What a mode is applied to when the path does not exist yet. */
export const newNode = (type: 'file' | 'directory', umask: number): AttributeBase => ({
  type,
  bits: (type === 'file' ? 0o666 : 0o777) & ~umask,
});

/**
 * The attributes asked for, given what is there or would be created. E_STATE, with the fields `told`, where no such user or group exists, as
 * Ansible fails; not for a new path in check mode, whose owner an earlier task may create. A symlink has no permissions of its own.
 */
export const resolveAttributes = (
  want: Attributes,
  ids: AccountIds,
  node: AttributeBase,
  umask: number,
  told: Fields,
): ResolvedAttributes => ({
  uid: idOf(want.owner, ids.uid, 'chown failed: failed to look up user', told),
  gid: idOf(want.group, ids.gid, 'chgrp failed: failed to look up group', told),
  bits:
    want.mode === undefined || node.type === 'link'
      ? undefined
      : permissions(want.mode, { bits: node.bits, directory: node.type === 'directory', umask }),
  oldBits: /[+=-]/.test(want.mode ?? '') && node.type !== 'link' && node.inode !== undefined ? node.bits : undefined,
  context: contextOf(want, node, ids.defaultContext),
  flags: flagsOf(want.attributes, ids.flags),
});
/** Like Ansible, `-` is always a change, and `+` is compared with all flags. */
const flagsOf = (wanted = '', flags = ''): string | undefined => {
  const [, sign = '', letters = ''] = /^([-+]?)([^]*)$/.exec(wanted) ?? [];
  return letters === '' || (letters === flags && sign !== '-') ? undefined : `${sign || '='}${letters}`;
};
/** The options of chcon(1) for user, role, type and level. */
const CONTEXT_OPTIONS = ['-u', '-r', '-t', '-l'] as const;
/** A policy without MLS has no level. */
const contextParts = (context = ''): readonly (string | undefined)[] => /^([^:]*):([^:]*):([^:]*)(?::(.*))?$/.exec(context)?.slice(1) ?? [];
/** Of what is there, the parts that differ, and only where SELinux is on; a new path gets all of them, if it is on. */
const contextOf = (want: Attributes, { inode, context }: AttributeBase, policy?: string): readonly string[] | undefined => {
  if (inode !== undefined && context === undefined) return undefined;
  const [now, defaults] = [contextParts(context), contextParts(policy)];
  const differing = [want.seuser, want.serole, want.setype, want.selevel].flatMap((given, i) => {
    const wanted = given === '_default' && policy !== undefined ? defaults[i] : given;
    const isSettled = wanted === undefined || wanted === now[i] || (context !== undefined && now[i] === undefined);
    return isSettled ? [] : [CONTEXT_OPTIONS[i]!, wanted];
  });
  return differing.length === 0 ? undefined : differing;
};
const idOf = (name: string | undefined, id: number | undefined, complaint: string, fields: Fields): number | undefined => {
  if (name === undefined) return undefined;
  if (NUMBER.test(name)) return Number(name);
  if (id === undefined) throw new KplayError('E_STATE', `${complaint} ${name}`, { fields });
  return id;
};

/** Attributes that differ from the node's. For a new path these are all wanted ones. */
export const attributeChanges = (want: Attributes, attributes: ResolvedAttributes, node: Node | undefined): Changes => {
  const changes: Change[] = attributes.flags === undefined ? [] : [{ key: 'attributes', before: null, after: attributes.flags }];
  if (attributes.uid !== undefined && attributes.uid !== node?.uid)
    changes.push({ key: 'owner', before: node?.owner ?? null, after: want.owner ?? null });
  if (attributes.gid !== undefined && attributes.gid !== node?.gid)
    changes.push({ key: 'group', before: node?.group ?? null, after: want.group ?? null });
  if (attributes.bits !== undefined && attributes.bits !== node?.bits)
    changes.push({ key: 'mode', before: node ? octal(node.bits) : null, after: octal(attributes.bits) });
  if (attributes.context && node?.context !== undefined) {
    const { context } = attributes;
    const wanted = (option: string): string | undefined => (context.includes(option) ? context[context.indexOf(option) + 1] : undefined);
    const after = contextParts(node.context).map((now, i) => wanted(CONTEXT_OPTIONS[i]!) ?? now);
    changes.push({ key: 'secontext', before: node.context, after: after.filter(Boolean).join(':') });
  }
  return changes;
};

/**
 * chown and chmod; the owner of a symlink itself unless `behind`. Five digits: with fewer, GNU chmod keeps a directory's setuid and setgid bits.
 * Changing the owner clears them, so it goes first.
 */
export const applyAttributes = (path: string | Sh, { uid, gid, bits, context, flags }: ResolvedAttributes, behind = false): string => {
  const self = raw(behind ? '' : '-h');
  const lines: string[] = [];
  if (uid !== undefined) lines.push(sh`chown ${self} -- ${gid === undefined ? uid : `${uid}:${gid}`} ${path}`);
  else if (gid !== undefined) lines.push(sh`chgrp ${self} -- ${gid} ${path}`);
  if (bits !== undefined) lines.push(sh`chmod -- ${fiveDigits(bits)} ${path}`);
  if (context) lines.push(sh`if [ -e /sys/fs/selinux/enforce ]; then chcon -h ${context} -- ${path}; fi`);
  if (flags !== undefined) lines.push(sh`chattr ${flags} ${path} || { echo 'chattr failed' >&2; exit 1; }`);
  return lines.join('\n');
};

/** Without what the node has already: even a chown or chmod that changes nothing fails on an immutable file, and chown clears setuid bits. */
export const pendingAttributes = (attributes: ResolvedAttributes, node: Node | undefined): ResolvedAttributes => {
  const [uid, gid] = (['uid', 'gid'] as const).map(key => (attributes[key] === node?.[key] ? undefined : attributes[key]));
  const keepsOwner = uid === undefined && gid === undefined;
  return { ...attributes, uid, gid, bits: keepsOwner && attributes.bits === node?.bits ? undefined : attributes.bits };
};

/** `applyAttributes` for a path that stays as it is otherwise. A symbolic mode must not undo another process's chmod. */
export const updateAttributes = (path: string, attributes: ResolvedAttributes, node?: Node): string => {
  const { oldBits } = attributes;
  const precondition = oldBits === undefined ? '' : `${requireUnchanged(stillHasMode(path, oldBits))}\n`;
  return precondition + applyAttributes(path, pendingAttributes(attributes, node));
};

const fiveDigits = (bits: number): string => bits.toString(8).padStart(5, '0');

/**
 * Directories from the first missing one down, each with the attributes; closed to others until it is owned. Where nobody else is to own it,
 * mkdir gives it its permissions, whatever it inherits.
 */
export const makeDirectories = (path: string, attributes: ResolvedAttributes): string => {
  const steps = path.split('/').flatMap((name, i, names) => (name === '' ? [] : [names.slice(0, i + 1).join('/')]));
  const { uid, gid, bits } = attributes;
  const owned = uid !== undefined || gid !== undefined;
  const mode = bits === undefined ? '' : `-m ${owned ? '0700' : fiveDigits(bits)}`;
  return sh`make() { [ -d "$1" ] || { mkdir ${raw(mode)} -- "$1" && settle "$1"; }; }
settle() {
:
${raw(applyAttributes(raw('"$1"'), { ...attributes, bits: owned ? bits : undefined }))}
}
${raw(steps.map(step => sh`make ${step}`).join('\n'))}`;
};

/** Prints what `parseNode` reads. */
export const statCommand = (path: string | Sh): string =>
  sh`kplay_x=; [ ! -e /sys/fs/selinux/enforce ] || kplay_x='|%C'; stat -c ${NODE_FORMAT}"$kplay_x" -- ${path}`;
/** Ends the output of `act` with a NUL and the path's present attributes, for `printedNode`. */
export const printNode = (path: string | Sh): string => sh`printf '\0'; ${raw(statCommand(path))}`;
export const printedNode = (stdout: Buffer): Node | undefined => parseNode(stdout.toString().trimEnd().split('\0').at(-1) ?? '');

/** A path's facts in a module's result (ansible-core's add_path_info). */
export const nodeFields = (node: Node | undefined): Fields =>
  node === undefined
    ? {}
    : {
        uid: node.uid,
        gid: node.gid,
        owner: node.owner,
        group: node.group,
        mode: octal(node.bits),
        state: stateOf(node),
        size: node.sizeBytes,
        ...(node.context !== undefined && { secontext: node.context }),
      };

/** Fields of a failure that describe the path. */
export const pathFields = (path: string, node: Node | undefined): Fields => ({ path, ...nodeFields(node) });

export type PathState = 'file' | 'hard' | 'directory' | 'link' | 'absent';
/** Ansible's word for what is at a path. */
export const stateOf = (node: Node | undefined): PathState => {
  if (node === undefined) return 'absent';
  if (node.type === 'link' || node.type === 'directory') return node.type;
  return node.nlink > 1 ? 'hard' : 'file';
};

/** The path to work on and what is there, after `follow`. */
export const followLink = ({ path, node, target, realPath }: Stat, follow: boolean): { readonly path: string; readonly node?: Node } => {
  if (!follow || node?.type !== 'link') return { path, ...(node && { node }) };
  return { path: realPath ?? path, ...(target && { node: target }) };
};
