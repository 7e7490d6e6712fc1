import { basename } from 'node:path/posix';
import type { Change, Changes, Fields, Output, Step } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { differenceSubject, type Difference, difference } from '../../hosts/probes/tree-difference.ts';
import { joinLiteral } from '../../hosts/shell/path.ts';
import { type Node, type Stat, stat } from '../../hosts/probes/stat.ts';
import { trackTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { sh } from '../../hosts/shell/sh.ts';
import {
  attributeChanges,
  type Attributes,
  newNode,
  type AccountIds,
  nodeFields,
  pathFields,
  printNode,
  printedNode,
  type ResolvedAttributes,
  resolveAttributes,
  applyAttributes,
} from './attributes.ts';

/** A directory of the host that is copied to another: only what differs, with its own permissions. */
export interface TreeCopy extends Attributes {
  readonly src: string;
  readonly dest: string;
  /** Copy what symlinks lead to. */
  readonly local_follow?: boolean | undefined;
}
type Differences = readonly Difference[] | undefined;
/** As if dest were the copy, and as if the copy went into dest. */
interface DestinationSeen {
  readonly at: Stat;
  readonly outer: Differences;
  readonly inside: Stat | undefined;
  readonly inner: Differences;
}
export interface TreeCopySeen extends AccountIds {
  readonly from: Stat;
  readonly tree: DestinationSeen;
}

const nameOf = ({ src }: TreeCopy): string => (src.endsWith('/') ? '' : basename(src));

export const observeTreeCopy = (copy: TreeCopy): Probes<DestinationSeen> => {
  const { src, dest, local_follow, owner, group } = copy;
  const name = nameOf(copy);
  const inner = name === '' ? undefined : joinLiteral(dest, `${dest.endsWith('/') ? '' : '/'}${name}`);
  const compare = (to: string) => ({ kind: difference, subject: differenceSubject(src, to, local_follow ?? false, owner, group) });
  return {
    at: { kind: stat, subject: dest },
    inside: inner === undefined ? undefined : { kind: stat, subject: inner },
    outer: compare(dest),
    inner: inner === undefined ? undefined : compare(inner),
  };
};

export interface TreePlan {
  readonly src: string;
  /** What the result names and the mode is for. */
  readonly dest: string;
  readonly node?: Node | undefined;
  /** Where the content goes; unset bits: it is there. */
  readonly into: string;
  readonly bits?: number | undefined;
  readonly differences: readonly Difference[];
  readonly attributes: ResolvedAttributes;
  readonly changes: Changes;
}

export const planTreeCopy = (copy: TreeCopy, { from, tree, ...ids }: TreeCopySeen): TreePlan => {
  const { at, inside, outer, inner } = tree;
  const there = inside ?? at;
  // Ansible names the directory that was there or made first.
  const named = inside && at.target ? inside : at;
  const differences = (inside ? inner : outer) ?? [];
  const made = newNode('directory', at.umask);
  const attributes = resolveAttributes(copy, ids, named.target ?? made, at.umask, pathFields(named.path, named.target));
  const changes: readonly Change[] = [
    ...(there.target ? [] : [{ path: there.path, key: 'state', before: 'absent', after: 'directory' }]),
    ...differences.map(({ type, path }) => ({
      path: `${there.path}/${path}`,
      key: type === 'owner' ? 'owner' : 'copy',
      before: null,
      after: owned(copy, type),
    })),
    ...attributeChanges(copy, attributes, named.target),
  ];
  const own = inside && !at.target ? made.bits : from.target?.bits;
  const dest = inside === undefined && at.target ? `${at.path.replace(/\/$/, '')}/` : named.path;
  return {
    src: from.path,
    dest,
    node: named.target,
    into: there.path,
    bits: there.target ? undefined : own,
    differences,
    attributes,
    changes,
  };
};
const owned = ({ owner, group }: TreeCopy, type: Difference['type']): string => (type === 'owner' ? `${owner ?? ''}:${group ?? ''}` : type);

/**
 * `place BITS PATH` and `link PATH` copy from $s to a directory beside $d, which `enter N PATH` empties into it once everything is there: a disk that is too full
 * changes nothing. Nothing is more readable than it will be.
 */
const PROGRAM = `umask 077
new=$(mktemp -d -- "$d${TEMP_PREFIX.text}XXXXXX") n=0
place() { n=$((n + 1)); cat -- "$s$2" >"$new/$n"; chmod -- "$1" "$new/$n"; }
link() { n=$((n + 1)); cp -P -- "$s$1" "$new/$n"; }
enter() { mv -fT -- "$new/$1" "$d$2" 2>/dev/null || { rm -f -- "$d$2"; mv -f -- "$new/$1" "$d$2"; }; }`;
const octal = (bits: number): string => bits.toString(8).padStart(5, '0');

export const treeCopySteps = ({ src, dest, into, bits, differences, attributes }: TreePlan): readonly Step[] => {
  const directories = differences.filter(({ type }) => type === 'directory');
  const files = differences.filter(({ type }) => type === 'file' || type === 'link');
  const lines = [
    'set -e',
    sh`s=${src} d=${into}`,
    's=${s%/}/ d=${d%/}/ new= whole=',
    // The temporary directory is empty unless something failed.
    sh`undo() { cd "$d" || return; rm -rf -- "$new"; for made in ${directories.map(({ path }) => path).toReversed()} ${bits === undefined ? [] : [into]}; do rmdir -- "$made"; done; }`,
    'trap \'[ "$whole" ] || undo 2>/dev/null\' EXIT',
    "trap 'exit 143' HUP INT TERM PIPE",
    'mkdir -p -- "$d"',
    trackTempDirectory(into),
    PROGRAM,
    ...directories.map(({ path }) => sh`mkdir -p -- "$d"${path}`),
    ...files.map(({ type, path, bits: own }) => (type === 'link' ? sh`link ${path}` : sh`place ${octal(own)} ${path}`)),
    ...files.map(({ path }, i) => sh`enter ${i + 1} ${path}`),
    'rmdir -- "$new"; whole=1',
    // Deepest first: a new mode may close a directory to us.
    ...directories.toReversed().map(directory => sh`chmod -- ${octal(directory.bits)} "$d"${directory.path}`),
    bits === undefined ? '' : sh`chmod -- ${octal(bits)} "$d"`,
    attributes.uid === undefined ? '' : sh`chown -R -h -- ${attributes.uid} "$d"`,
    attributes.gid === undefined ? '' : sh`chgrp -R -h -- ${attributes.gid} "$d"`,
    applyAttributes(dest, attributes),
    printNode(dest),
  ];
  return [{ script: lines.filter(Boolean).join('\n') }];
};

export const treeCopyResult = ({ src, dest, node }: TreePlan, outputs: readonly Output[] | undefined): Fields => {
  const now = outputs ? printedNode(outputs.at(-1)?.stdout ?? Buffer.alloc(0)) : node;
  return { dest, src, md5sum: null, checksum: null, ...nodeFields(now) };
};
