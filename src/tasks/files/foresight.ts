import { dirname } from 'node:path/posix';
import type { SimulatedState } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import { content } from '../../hosts/probes/content.ts';
import { sha256 } from '../../hosts/probes/digest.ts';
import { type Access, type Node, type Stat, stat } from '../../hosts/probes/stat.ts';
import { newNode, type ResolvedAttributes } from './attributes.ts';
import type { StatePlan } from './file-states.ts';

/*
 * Guesses at what acts leave. They know nothing of symlinks, ACLs or who acts, and need not: a host confirms each before it is relied on, and a wrong one
 * costs a round trip.
 */

/** What an act does at one path. */
interface Made {
  readonly path: string;
  /** What was there. */
  readonly node?: Node | undefined;
  readonly attributes: ResolvedAttributes;
  readonly umask: number;
}

/** Root's. No act that travels ahead depends on the rest. */
const FRESH = {
  uid: 0, gid: 0, owner: 'root', group: 'root', nlink: 1,
  sizeBytes: 0, inode: 0, dev: 0, atime: 0, mtime: 0, ctime: 0, blocks: 0, blockSize: 0, deviceType: 0,
}; // prettier-ignore

const nodeAfter = (type: 'file' | 'directory', { node, attributes, umask }: Made): Node => {
  const old = node ?? { ...FRESH, ...newNode(type, umask) };
  const { uid = old.uid, gid = old.gid, bits = old.bits } = attributes;
  return { ...old, uid, gid, bits };
};
const accessTo = ({ type, bits }: Node): Access => ({ read: true, write: true, execute: type === 'directory' || (bits & 0o111) !== 0 });
const NO_ACCESS: Access = { read: false, write: false, execute: false };

/** A subject of probes, or a directory that is written with a slash at its end, as a path to compare. */
const plain = (path: string): string => path.replace('\0', '').replace(/(?<=.)\/+$/, '');
const isBelow = (path: string, directory: string): boolean => path.startsWith(`${directory}/`);

/** The node is there, and so are the directories above it. */
const placed = (path: string, node: Node, at: Stat): Stat => {
  const seen = plain(at.path);
  const directory = dirname(seen);
  const above = { ...node, type: 'directory' } as const;
  const here = seen === path ? node : at.node === undefined && isBelow(path, seen) ? above : undefined;
  const around = directory === path ? node : at.parent === undefined && isBelow(path, directory) ? above : undefined;
  if (here === undefined && around === undefined) return at;
  return { ...at, ...(here && { node: here, target: here, access: accessTo(here) }), ...(around && { parent: accessTo(around) }) };
};

const leaving = (path: string, node: Node): SimulatedState => ({
  guess: ({ kind }, before) => (kind === stat ? placed(path, node, before as Stat) : before),
});

const removing = (path: string): SimulatedState => ({
  guess({ kind, subject }, before) {
    const seen = plain(subject);
    if (seen !== path && !isBelow(seen, path)) return before;
    if (kind !== stat) return kind === sha256 || kind === content ? undefined : before;
    const { path: expanded, umask, parent } = before as Stat;
    return { path: expanded, umask, access: NO_ACCESS, ...(seen === path && { parent }) };
  },
});

interface MadeFile extends Made {
  readonly bytes: Uint8Array | undefined;
  readonly sha256: string | undefined;
  /** The act writes these bytes. */
  readonly rewrite: boolean;
}

export const foreseeFile = (file: MadeFile): SimulatedState => {
  const { path, bytes } = file;
  const ofNode = leaving(path, nodeAfter('file', file));
  const isOfContent = ({ kind, subject }: Probe): boolean => (kind === sha256 || kind === content) && plain(subject) === path;
  return {
    guess(probe, before) {
      if (!isOfContent(probe)) return ofNode.guess(probe, before);
      return probe.kind === sha256 ? file.sha256 : bytes && Buffer.from(bytes);
    },
    isCertain: probe => file.rewrite && isOfContent(probe),
  };
};

/** Undefined for hard links and times, which go by what no host confirms. */
export const foreseeState = ({ state, path, attributeTarget, attributes, times }: StatePlan, umask: number): SimulatedState | undefined => {
  if (state === 'hard' || times.mtime !== 'preserve' || times.atime !== 'preserve') return undefined;
  if (state === 'absent') return removing(plain(path));
  if (attributeTarget === undefined) return { guess: (_probe, before) => before };
  const made = { ...attributeTarget, attributes, umask };
  return leaving(plain(made.path), nodeAfter(state === 'directory' ? 'directory' : 'file', made));
};
