import type { Changes } from '../../model/module.ts';
import type { Entry } from '../../hosts/probes/tree.ts';
import {
  attributeChanges,
  type Attributes,
  type AccountIds,
  pathFields,
  pendingAttributes,
  type ResolvedAttributes,
  resolveAttributes,
  applyAttributes,
} from './attributes.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { timestampChanges, type Timestamps, type TimestampsSeen, touch } from './timestamps.ts';

/** A file below the directory whose attributes or timestamps are not as wanted. */
export interface Deviation {
  readonly path: string;
  readonly attributes: ResolvedAttributes;
  /** The path may be a symlink whose target is meant. */
  readonly isFollowed: boolean;
  readonly setsTimes: boolean;
  readonly changes: Changes;
}

/** The attributes and timestamps that everything below the directory must have. */
interface RecursiveAttributes {
  readonly want: Attributes;
  readonly umask: number;
  readonly times: Timestamps;
  readonly seen: AccountIds & TimestampsSeen;
  /** Whether symlinks below the directory were followed. */
  readonly follow: boolean;
  /** File flags by path, where the task names any. */
  readonly flags: ReadonlyMap<string, string> | undefined;
}

export const deviationsIn = (
  entries: readonly Entry[],
  { want, umask, times, seen, follow, flags }: RecursiveAttributes,
): readonly Deviation[] =>
  entries.flatMap(({ path, node }): Deviation[] => {
    const ids = { uid: seen.uid, gid: seen.gid, flags: flags?.get(path) };
    // Symlinks and special files have no flags.
    const own = flags?.has(path) === false ? { ...want, attributes: undefined } : want;
    const all = resolveAttributes(own, ids, node, umask, pathFields(path, node));
    const attributes = pendingAttributes(all, node);
    const stamped = timestampChanges(times, seen, node);
    const changes = [...attributeChanges(want, all, node), ...stamped].map(change => ({ path, ...change }));
    return changes.length === 0
      ? []
      : [{ path, attributes, isFollowed: follow && node.type !== 'link', setsTimes: stamped.length > 0, changes }];
  });

/** Paths for one command: far below the kernel's limit. */
const CHUNK = 200;

/** One chown, chmod or touch for all paths that need the same. Deeper paths first: a new mode may close a directory to us. */
export const applyToAll = (found: readonly Deviation[], times: Timestamps): string => {
  const groups = new Map<string, string[]>();
  const ALL = raw('"$@"');
  for (const { path, attributes, isFollowed, setsTimes } of found.toReversed()) {
    const program = [applyAttributes(ALL, attributes, isFollowed), setsTimes ? touch(ALL, times) : ''].filter(Boolean).join('\n');
    const paths = groups.get(program);
    if (paths) paths.push(path);
    else groups.set(program, [path]);
  }
  return [...groups].flatMap(([program, paths]) => chunks(paths).map(chunk => `${sh`set -- ${chunk}`}\n${program}`)).join('\n');
};
const chunks = (paths: readonly string[]): readonly (readonly string[])[] =>
  Array.from({ length: Math.ceil(paths.length / CHUNK) }, (_, i) => paths.slice(i * CHUNK, (i + 1) * CHUNK));
