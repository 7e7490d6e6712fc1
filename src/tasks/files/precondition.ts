import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { CONFLICT_MESSAGE, CONFLICT_STATUS } from '../../hosts/shell/conflict.ts';
import type { Step } from '../../model/module.ts';
import type { DirectoryFile } from '../../hosts/probes/directory-files.ts';
import type { Node, Stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';

/** What must still be true on the host for a write that was derived from an observation (docs/concepts/look-ahead.md, "Concurrent writers"). */
export interface Precondition {
  /** What the error calls the file. */
  readonly name: string;
  /** Shell text that changes nothing, and succeeds if the observation still holds. */
  readonly test: string;
}

/** Ends the script with a conflict unless the precondition holds. `cleanup` runs before that. */
export const requireUnchanged = ({ name, test }: Precondition, cleanup = ':'): string =>
  sh`{ ${raw(test)}; } 2>/dev/null || { ${raw(cleanup)}; printf '%s\n' ${CONFLICT_MESSAGE + name} >&2; exit ${CONFLICT_STATUS}; }`;

/**
 * Keeps other kplay runs from writing between the check and the rename; it holds until the script ends. Anybody who can read a directory can lock it, so
 * the write goes ahead without the lock after a second, and where flock is missing or has no `-w` (busybox).
 */
export const lockDirectoryOf = (path: string): string => sh`{ command exec 9<${posix.dirname(path)} && flock -w 1 9; } 2>/dev/null || :`;

/** A test of what `command` prints. */
export const printsDigest = (command: string, sha256: string): string => sh`[ "$(${raw(command)} | sha256sum)" = ${`${sha256}  -`} ]`;

const hasDigest = (path: string, sha256: string): string => sh`[ -f ${path} ] && [ "$(exec sha256sum <${path})" = ${`${sha256}  -`} ]`;
/** The new file inherits them. */
const hasAttributes = (path: string, { bits, uid, gid }: Node): string =>
  sh`[ "$(exec stat -Lc '%a %u %g' -- ${path})" = ${`${bits.toString(8)} ${uid} ${gid}`} ]`;
const resolvesAsBefore = ({ path, linkTo, realPath = path, target }: Stat): string => {
  if (linkTo === undefined) return sh`! [ -L ${path} ]`;
  return target === undefined ? sh`[ -L ${path} ]` : sh`[ ${path} -ef ${realPath} ]`;
};
/** The content comes last, so that it is checked closest to the rename. */
const allOf = (name: string, ...tests: readonly string[]): Precondition => ({ name, test: tests.join(' && ') });

/** There is no file at the path. */
export const stillAbsent = (path: string): Precondition => allOf(path, sh`! [ -e ${path} ]`);
/** The path has these permissions. */
export const stillHasMode = (path: string, bits: number): Precondition =>
  allOf(path, sh`[ "$(exec stat -Lc %a -- ${path})" = ${bits.toString(8)} ]`);
/** The file has this digest. */
export const stillHasDigest = (path: string, sha256: string): Precondition => allOf(path, hasDigest(path, sha256));
/** The file has this content; undefined: there is none. */
export const stillHolds = (path: string, content: Uint8Array | string | undefined): Precondition =>
  content === undefined ? allOf(path, sh`! [ -f ${path} ]`) : stillHasDigest(path, hash('sha256', content));

/** The probe `stat` would find the same file with the same owner and mode, or again none; and `contentTest` holds. */
export const unchangedNode = (at: Stat, contentTest: string): Precondition => {
  const { path, target } = at;
  return allOf(path, resolvesAsBefore(at), target ? hasAttributes(path, target) : stillAbsent(path).test, contentTest);
};
/** The same for the probes `stat` and `content`. */
export const unchangedFile = (at: Stat, bytes: Uint8Array | undefined): Precondition => unchangedNode(at, stillHolds(at.path, bytes).test);

/** The same for a file of the probe `folderFiles`, which drops NUL bytes. */
export const unchangedDirectoryFile = ({ path, realPath, node, sha256 }: DirectoryFile): Precondition => {
  const resolves = path === realPath ? sh`! [ -L ${path} ]` : sh`[ ${path} -ef ${realPath} ]`;
  return allOf(path, resolves, hasAttributes(path, node), printsDigest(sh`tr -d '\000' <${path}`, sha256));
};

/** Removes a file because of what it was observed to hold. */
export const removeFile = (path: string, precondition: Precondition): Step => ({
  script: [lockDirectoryOf(path), requireUnchanged(precondition), sh`rm -f -- ${path}`].join('\n'),
  writes: [path],
});
