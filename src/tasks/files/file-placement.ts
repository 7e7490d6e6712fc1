import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Mode, Step } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { oldText, oldTextSubject } from '../../hosts/probes/content.ts';
import { sha256 } from '../../hosts/probes/digest.ts';
import { type Node, type Stat, stat } from '../../hosts/probes/stat.ts';
import {
  attributeChanges,
  type Attributes,
  newNode,
  type AccountIds,
  makeDirectories,
  pathFields,
  pathProbes,
  printNode,
  type ResolvedAttributes,
  resolveAttributes,
  updateAttributes,
} from './attributes.ts';
import type { ContentSource } from './content-source.ts';
import { resumableWrite, type AtomicWrite } from './atomic-write.ts';
import { stillAbsent } from './precondition.ts';

/** One file that copy or template puts on a host. */
export interface FilePlacement {
  /** The destination, as a subject of probes. */
  readonly path: string;
  /** The destination if `path` is a directory; unset: that is an error. */
  readonly inside?: string | undefined;
  /** Bytes of the controller, or a file of the host. */
  readonly source: ContentSource<AtomicWrite['from']>;
  readonly attributes: Attributes;
  /** Attributes for missing parent directories; unset: they must exist. */
  readonly directories?: Attributes | undefined;
  /** The host's file that is copied: its permissions replace those of an old file. */
  readonly copiedNode?: Node | undefined;
}
export interface PlacementOptions {
  readonly force: boolean;
  readonly follow: boolean;
  readonly backup: boolean;
  readonly validate?: string | undefined;
  readonly unsafe_writes: boolean;
}
/** What is at the destination now; `text` is for a diff. */
interface OldFile extends Pick<AccountIds, 'flags' | 'defaultContext'> {
  readonly at: Stat;
  readonly digest: string | undefined;
  readonly text: string | undefined;
}
export interface PlacementSeen {
  readonly old: OldFile;
  readonly inside: OldFile | undefined;
}

export const observePlacement = ({ path, inside, source, attributes }: FilePlacement, { diff }: Mode): Probes<PlacementSeen> => {
  const look = (subject: string): Probes<OldFile> => ({
    at: { kind: stat, subject },
    digest: { kind: sha256, subject },
    text: diff && source.text !== undefined ? { kind: oldText, subject: oldTextSubject(source.sha256, subject) } : undefined,
    ...pathProbes(attributes, subject),
  });
  return { old: look(path), inside: inside === undefined ? undefined : look(inside) };
};

/** How to place one file. */
export interface PlacementPlan {
  /** The real destination: expanded, and where `follow` is set after all symlinks. */
  readonly path: string;
  /** What is at `path` now. */
  readonly node?: Node | undefined;
  /** The old file whose attributes stay. */
  readonly oldFile?: Node | undefined;
  /** Permissions where nothing is kept or set. */
  readonly bits: number;
  readonly rewrite: boolean;
  /** Its directory, if that has to be created. */
  readonly newDirectory?: string | undefined;
  readonly attributes: ResolvedAttributes;
  readonly umask: number;
  readonly changes: Changes;
}

/** Fails with E_STATE where Ansible's copy does: no directory to write to, a directory in the way, an unknown owner. */
export const planPlacement = (
  placement: FilePlacement,
  ids: AccountIds,
  seen: PlacementSeen,
  options: PlacementOptions,
  mode: Mode,
): PlacementPlan => {
  const { at, digest, text, flags, defaultContext } = destinationIn(seen);
  const { node, target, umask } = at;
  const follow = options.follow && target !== undefined;
  const path = node?.type === 'link' && follow ? (at.realPath ?? at.path) : at.path;
  if (node && !options.force) return { path, node, bits: node.bits, rewrite: false, attributes: {}, umask, changes: [] };
  if (target && target.type !== 'file') throw new KplayError('E_STATE', `${path} is a ${target.type}, not a file`);

  const rewrite = digest !== placement.source.sha256 || (node?.type === 'link' && !follow);
  const old = node?.type === 'link' && !follow ? undefined : target;
  const fields = errorFields(placement);
  if (rewrite && !mode.check) checkParent(path, at, placement, options, fields);
  const basis = (rewrite && old ? (placement.copiedNode ?? old) : old) ?? newNode('file', umask);
  const want = mode.check && old === undefined ? { mode: placement.attributes.mode } : placement.attributes;
  // A new file does not inherit the old one's flags.
  const own = { ...ids, flags: rewrite ? '' : flags, defaultContext };
  const attributes = resolveAttributes(want, own, basis, umask, { ...fields, ...pathFields(path, old) });
  const changes = [
    ...(node ? [] : [{ key: 'state', before: 'absent', after: 'file' }]),
    ...(rewrite ? [contentChange(placement.source, digest, text)] : []),
    ...attributeChanges(placement.attributes, attributes, old),
  ];
  const oldFile = placement.copiedNode ? undefined : old;
  const newDirectory = at.parent === undefined && placement.directories !== undefined ? posix.dirname(path) : undefined;
  return { path, node: follow ? target : node, oldFile, bits: basis.bits, rewrite, newDirectory, attributes, umask, changes };
};

/** The file to write: inside `path` if that is a directory. */
const destinationIn = ({ old, inside }: PlacementSeen): OldFile => {
  if (old.at.target?.type !== 'directory') return old;
  if (inside === undefined) throw new KplayError('E_STATE', 'can not use content with a dir as dest');
  if (inside.at.target?.type === 'directory') throw new KplayError('E_STATE', `${inside.at.path} is a directory, not a file`);
  return inside;
};

const checkParent = (
  path: string,
  { parent, node }: Stat,
  { directories }: FilePlacement,
  { unsafe_writes }: PlacementOptions,
  fields: Fields,
): void => {
  const directory = posix.dirname(path);
  if (parent === undefined && directories === undefined)
    throw new KplayError('E_STATE', `Destination directory ${directory} does not exist`, { fields });
  // A followed link's own directory was looked at, not its target's.
  if (parent && !parent.write && !unsafe_writes && node?.type !== 'link')
    throw new KplayError('E_STATE', `Destination ${directory} not writable`, { fields });
};

const contentChange = (source: FilePlacement['source'], digest: string | undefined, text: string | undefined): Change =>
  text === undefined || source.text === undefined
    ? { key: 'sha256', before: digest ?? null, after: source.sha256 }
    : { key: 'content', before: text, after: source.text };

/** Fields of every failure, unless a file of the host is copied. */
const errorFields = ({ copiedNode, source }: FilePlacement): Fields => (copiedNode ? {} : { checksum: source.sha1 });

/** Steps for a plan with changes. The last prints what `atomicWrite` prints, or only what `printNode` prints, or nothing. */
export const placementSteps = (
  placement: FilePlacement,
  ids: AccountIds,
  planned: PlacementPlan,
  options: PlacementOptions & { readonly reports: boolean },
): readonly Step[] => {
  const { source, directories } = placement;
  const { path, node, oldFile, bits, rewrite, attributes, umask } = planned;
  if (!rewrite)
    return [
      { script: ['set -e', updateAttributes(path, attributes, node), options.reports ? printNode(path) : ''].join('\n'), writes: [path] },
    ];
  const directory = posix.dirname(path);
  const parents =
    directories === undefined
      ? ''
      : makeDirectories(
          directory,
          resolveAttributes(directories, { ...ids, flags: '' }, newNode('directory', umask), umask, pathFields(directory, undefined)),
        );
  const [first, ...rest] = resumableWrite({
    path,
    from: source.input,
    sizeBytes: source.sizeBytes,
    sha256: source.sha256,
    // A file that has appeared meanwhile must be kept, or backed up. Otherwise the task replaces whatever is there.
    precondition: node === undefined && (!options.force || options.backup) ? stillAbsent(path) : undefined,
    oldFile,
    attributes,
    bits,
    backup: options.backup && node !== undefined,
    validate: options.validate,
    errorFields: errorFields(placement),
    unsafeWrites: options.unsafe_writes,
    printsNode: options.reports,
  });
  return [{ ...first!, script: ['set -e', parents, first!.script].join('\n') }, ...rest];
};
