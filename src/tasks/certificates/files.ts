import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Changes, Mode, Step } from '../../model/module.ts';
import type { Node, Stat } from '../../hosts/probes/stat.ts';
import { mode as modeArg } from '../arguments/args.ts';
import {
  attributeChanges,
  type Attributes,
  followLink,
  newNode,
  type AccountIds,
  pathFields,
  type ResolvedAttributes,
  resolveAttributes,
  updateAttributes,
} from '../files/attributes.ts';
import { atomicWrite } from '../files/atomic-write.ts';
import { type Precondition, unchangedFile } from '../files/precondition.ts';

/** A file mode; unlike copy's without `preserve`. */
export const fileMode = modeArg.refine(value => value !== 'preserve', 'there is no source whose permissions could be preserved');

/** The path and wanted attributes of a file that certificate or key_pair manages. Symlinks are followed. */
export interface FilePlan {
  readonly path: string;
  readonly node?: Node | undefined;
  readonly precondition: Precondition;
  readonly attributes: ResolvedAttributes;
  /** The attribute changes, each with its file's path. */
  readonly changes: Changes;
}

/** E_STATE if the file cannot be created. `rewrite`: it will be written. */
export const planFile = (
  seen: Stat,
  bytes: Buffer | undefined,
  want: Attributes,
  ids: AccountIds,
  rewrite: boolean,
  mode: Mode,
): FilePlan => {
  const { path, node } = followLink(seen, true);
  if (node && node.type !== 'file') throw new KplayError('E_STATE', `${path} is a ${node.type}, not a file`);
  if (rewrite && !mode.check && seen.parent === undefined)
    throw new KplayError('E_STATE', `${posix.dirname(path)} does not exist`, { hint: 'create the directory first with the file module' });
  // In check mode, an earlier task may be the one that would create the owner.
  const lenient = mode.check && node === undefined;
  const attributes = resolveAttributes(
    lenient ? { mode: want.mode } : want,
    ids,
    node ?? newNode('file', seen.umask),
    seen.umask,
    pathFields(path, node),
  );
  return {
    path,
    node,
    precondition: unchangedFile(seen, bytes),
    attributes,
    changes: attributeChanges(want, attributes, node).map(change => ({ path, ...change })),
  };
};

/** Writes the file atomically, and never with wider permissions than wanted. Without a text, only sets the attributes. */
export const fileSteps = ({ path, node, precondition, attributes, changes }: FilePlan, text?: Buffer): readonly Step[] => {
  if (text === undefined)
    return changes.length === 0 ? [] : [{ script: ['set -e', updateAttributes(path, attributes)].join('\n'), writes: [path] }];
  const sha256 = createHash('sha256').update(text).digest('hex');
  return [
    atomicWrite({
      path,
      from: text,
      sizeBytes: text.length,
      sha256,
      precondition,
      oldFile: node,
      attributes,
      bits: attributes.bits ?? 0o600,
    }),
  ];
};
