import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Mode } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { digests } from '../../hosts/probes/digest.ts';
import { joinLiteral } from '../../hosts/shell/path.ts';
import { stat } from '../../hosts/probes/stat.ts';
import { accountProbes, type Attributes } from './attributes.ts';
import { type CopyItem, type CopyRequest, type CopyPlan, planCopy } from './copy-plan.ts';
import { octal } from '../arguments/mode.ts';
import { observePlacement, type FilePlacement, type PlacementSeen } from './file-placement.ts';
import { observeTreeCopy, planTreeCopy, type TreeCopySeen, type TreeCopy, type TreePlan } from './remote-tree.ts';
import { bytesSource, requireChecksum } from './content-source.ts';

/** copy with remote_src: from a path of the host to another. */
export interface RemoteCopy {
  readonly params: CopyRequest['params'] &
    TreeCopy & { readonly directory_mode?: string | undefined; readonly checksum?: string | undefined };
}
export interface RemoteCopySeen extends TreeCopySeen {
  readonly sha256: string | undefined;
  readonly sha1: string | undefined;
  readonly md5: string | undefined;
  readonly place: PlacementSeen;
}

/** The source is on the host, so that its content is only known from the probes. */
const placement = ({ params }: RemoteCopy): FilePlacement => {
  const { src, dest, directory_mode, ...rest } = params;
  const name = posix.basename(src);
  const common = { source: bytesSource(Buffer.alloc(0)), attributes: rest satisfies Attributes };
  if (!dest.endsWith('/')) return { ...common, path: dest, inside: joinLiteral(dest, `/${name}`) };
  return { ...common, path: joinLiteral(dest, name), directories: { ...rest, mode: directory_mode } };
};

export const observeRemoteCopy = (copy: RemoteCopy, { check }: Mode): Probes<RemoteCopySeen> => {
  const { src: subject } = copy.params;
  return {
    ...accountProbes(copy.params),
    from: { kind: stat, subject },
    sha256: { kind: digests.sha256, subject },
    sha1: { kind: digests.sha1, subject },
    md5: { kind: digests.md5, subject },
    tree: observeTreeCopy(copy.params),
    place: observePlacement(placement(copy), { check, diff: false }),
  };
};

/** Of a directory, or the same as if the file had been known from the start. Fails with E_STATE where there is nothing to copy. */
export const planRemoteCopy = ({ params }: RemoteCopy, seen: RemoteCopySeen, mode: Mode): CopyPlan | TreePlan => {
  const { uid, gid, from, sha256, sha1, md5, place } = seen;
  const node = from.target;
  if (node === undefined) throw new KplayError('E_STATE', `Source ${from.path} not found`);
  if (!from.access.read) throw new KplayError('E_STATE', `Source ${from.path} not readable`);
  const bits = params.mode === 'preserve' ? octal(node.bits) : params.mode;
  if (node.type === 'directory') return planTreeCopy({ ...params, mode: bits }, seen);
  if (node.type !== 'file' || sha256 === undefined || sha1 === undefined || md5 === undefined)
    throw new KplayError('E_STATE', `Cannot copy invalid source '${from.path}': not a file`);
  requireChecksum(params.checksum, sha1, from.path);
  const planned = placement({ params });
  const source = { input: { path: from.path }, sizeBytes: node.sizeBytes, sha256, sha1, md5, text: undefined };
  const attributes = { ...planned.attributes, mode: bits };
  const item: CopyItem = { ...planned, kind: 'file', name: from.path, source, attributes, copiedNode: node };
  return planCopy({ params, items: [item] }, { uid, gid, items: [place] }, mode);
};
