import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { bytesFromText } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, SimulatedState, PredictedState, Mode, Output, Step } from '../../model/module.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { content, MAX_DIFF_BYTES } from '../../hosts/probes/content.ts';
import { type Node, type Stat, stat } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { bool, optional, path, str } from '../arguments/args.ts';
import {
  accountProbes,
  attributeArgs,
  attributeChanges,
  type Attributes,
  newNode,
  type AccountIds,
  pathFields,
  printedNode,
  printNode,
  type ResolvedAttributes,
  resolveAttributes,
  applyAttributes,
  updateAttributes,
} from '../files/attributes.ts';
import { backupPathIn, atomicWrite } from '../files/atomic-write.ts';
import { foreseeFile } from '../files/foresight.ts';
import { unchangedFile } from '../files/precondition.ts';

/** The common part of lineinfile, blockinfile and replace: they read a file, edit its bytes on the controller, and replace it if it has changed. */

export const editArgs = {
  path: path.describe('File to edit. Symlinks are followed.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  validate: optional(str).describe(
    'Command that validates the new file, with %s for its path. The file is replaced only if the command succeeds.',
  ),
  ...attributeArgs,
};
export const editAliases = { dest: 'path', destfile: 'path', name: 'path', attr: 'attributes' };

export interface EditArgs extends Attributes {
  readonly path: string;
  readonly backup: boolean;
  readonly validate?: string | undefined;
  readonly unsafe_writes: boolean;
}
/** An edit that leaves all attributes as they are. */
export const editOnly = (path: string, backup = false): EditArgs => ({ path, backup, unsafe_writes: false });
export interface EditSeen extends AccountIds {
  readonly at: Stat;
  readonly bytes: Buffer | undefined;
}

/** Probes for `EditSeen`. */
export const observeEdit = (params: EditArgs) => ({
  at: { kind: stat, subject: params.path },
  bytes: { kind: content, subject: params.path },
  ...accountProbes(params),
});

/** The text after an edit, and Ansible's message about it. If the text is the same, nothing changes. */
export interface Edited {
  readonly after: Buffer;
  readonly msg: string;
  /** Further fields of the result. */
  readonly fields?: Fields;
}
/** Fields of the failure when the file does not exist. */
export const MISSING_FILE_FIELDS = { rc: 257 };
/** `undefined`: nothing is to be changed, not even attributes. */
export type Edit = (before: Buffer | undefined, path: string) => Edited | undefined;

export interface EditPlan {
  /** Unset where the text stays. */
  readonly after?: Buffer | undefined;
  readonly msg: string;
  readonly fields?: Fields | undefined;
  /** There was nothing to edit. */
  readonly isSkipped: boolean;
  readonly attributes: ResolvedAttributes;
  readonly changes: Changes;
}

/** Fails with E_STATE where the path is a directory or cannot be edited. */
export const planEdit = (params: EditArgs, { at, bytes: before, ...ids }: EditSeen, edit: Edit, mode: Mode): EditPlan => {
  if (at.target?.type === 'directory') throw new KplayError('E_STATE', `Path ${at.path} is a directory !`, { fields: { rc: 256 } });
  const edited = edit(before, at.path);
  if (edited === undefined) return { msg: '', isSkipped: true, attributes: {}, changes: [] };
  const same = before?.equals(edited.after) ?? false;
  const lenient = mode.check && at.node === undefined;
  const want = lenient ? { mode: params.mode } : params;
  const attributes = resolveAttributes(
    want,
    // A new file does not inherit the old one's flags.
    same ? ids : { ...ids, flags: '' },
    at.node ?? newNode('file', at.umask),
    at.umask,
    pathFields(at.path, at.target && at.node),
  );
  const settled = attributeChanges(params, attributes, at.node).map(change => ({ path: params.path, ...change }));
  const changes = [...(same ? [] : [contentChange(params.path, before, edited.after, mode)]), ...settled];
  const noticed = at.node
    ? settled.length > 0
    : !mode.check && attributes.bits !== undefined && attributes.bits !== newNode('file', at.umask).bits;
  const words = [same ? '' : edited.msg, noticed ? 'ownership, perms or SE linux context changed' : ''];
  const { fields } = edited;
  return {
    after: same ? undefined : edited.after,
    msg: words.filter(Boolean).join(' and '),
    fields,
    isSkipped: false,
    attributes,
    changes,
  };
};

/** What is seen of a file where a symlink that the edit changes gives way to a file, or with `follow` is left and what it leads to is edited. */
export const replacingLink = (seen: EditSeen, edit: Edit, follow = false): EditSeen => {
  const { at, bytes } = seen;
  if (at.node?.type !== 'link' || at.target === undefined) return seen;
  if (follow) return { ...seen, at: { ...at, path: at.realPath ?? at.path, node: at.target } };
  const isSame = bytes === undefined || edit(bytes, at.path)?.after.equals(bytes) === true;
  return isSame ? seen : { ...seen, at: { ...at, node: at.target } };
};

const contentChange = (path: string, before: Buffer | undefined, after: Buffer, { diff }: Mode): Change => {
  const old = before ?? Buffer.alloc(0);
  const isText = (bytes: Buffer): boolean => bytes.length <= MAX_DIFF_BYTES && !bytes.includes(0);
  if (diff && isText(old) && isText(after)) return { path, key: 'content', before: old.toString(), after: after.toString() };
  return { key: 'sha256', before: before ? sha256(before) : null, after: sha256(after) };
};
const sha256 = (bytes: Buffer): string => hash('sha256', bytes);

/** Like Ansible, it writes the target of a symlink, but sets the owner of the symlink itself. */
export const editStep = (params: EditArgs, { at, bytes }: EditSeen, { after, attributes }: EditPlan, printsValidation = false): Step => {
  const link = at.node?.type === 'link';
  const real = link ? (at.realPath ?? at.path) : at.path;
  if (after === undefined)
    return { script: ['set -e', updateAttributes(at.path, attributes, at.node), printNode(at.path)].join('\n'), writes: [at.path] };
  const step = atomicWrite({
    path: real,
    from: after,
    sizeBytes: after.length,
    sha256: sha256(after),
    precondition: unchangedFile(at, bytes),
    oldFile: at.target,
    attributes: link ? {} : attributes,
    bits: newNode('file', at.umask).bits,
    backup: params.backup && at.target !== undefined,
    ...(link && { backupOf: at.path }),
    validate: params.validate,
    printsValidation,
    unsafeWrites: params.unsafe_writes,
    printsNode: true,
  });
  const parents = at.parent ? '' : makeParents(real);
  return { ...step, script: ['set -e', parents, step.script, link ? applyAttributes(at.path, attributes) : ''].join('\n') };
};
const makeParents = (file: string): string => sh`mkdir -p -- ${posix.dirname(file)}`;

/**
 * The file and its text as an edit leaves them, where it keeps everything else: then the next edit of it need not look. A file whose owner could not be
 * kept is another to whoever looks, and one of another size holds another text.
 */
export const predictEdit = (params: EditArgs, { at }: EditSeen, { after, attributes }: EditPlan): readonly PredictedState[] => {
  const { node } = at;
  const sets = Object.values(attributes).some(value => value !== undefined);
  if (after === undefined || node?.type !== 'file' || node.context !== undefined || sets || params.unsafe_writes) return [];
  const now = ([output]: readonly Output[]): Node | undefined => {
    const made = output && printedNode(output.stdout);
    const isSame = made?.uid === node.uid && made.gid === node.gid && made.bits === node.bits && made.sizeBytes === after.length;
    return isSame ? made : undefined;
  };
  const left = <Seen>(kind: ProbeKind<Seen>, tell: (made: Node) => Seen): PredictedState<Seen> => ({
    probe: { kind, subject: params.path },
    read: outputs => {
      const made = now(outputs);
      return made && { seen: tell(made) };
    },
  });
  return [left<Stat>(stat, made => ({ ...at, node: made, target: made })), left<Buffer | undefined>(content, () => after)];
};

export const foreseeEdit = (params: EditArgs, seen: EditSeen, plan: EditPlan): SimulatedState | undefined => {
  if (params.validate !== undefined) return undefined;
  const { after, attributes } = plan;
  const bytes = after ?? seen.bytes;
  return foreseeFile({ ...seen.at, attributes, bytes, sha256: bytes && sha256(bytes), rewrite: after !== undefined });
};

export const backupPathOf = (params: EditArgs, { after }: EditPlan, outputs: readonly Output[] | undefined): string | undefined =>
  params.backup && after !== undefined && outputs?.[0] ? backupPathIn(outputs[0].stdout) : undefined;

/** Bytes as text with one character a byte, as Python's patterns for bytes see them; and back. */
export const latin1Text = (text: string | Buffer): string => (typeof text === 'string' ? bytesFromText(text) : text).toString('latin1');
export const latin1Bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
