import * as z from 'zod';
import { readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { type ImageReference, isDigest } from './reference.ts';
import { writeAtomically } from '../../model/files/replace-file.ts';

/** What was resolved once, and is installed from then on. Keys are upstream's names, whichever mirror answered. */
export interface Lock {
  /** The digest of each image's index, by `REGISTRY/REPOSITORY:TAG`. */
  readonly images: Readonly<Record<string, string>>;
  /** `sha256:HEX` of each release file, by URL, and of each chart's archive, by `REPOSITORY/CHART:VERSION`. */
  readonly files: Readonly<Record<string, string>>;
}
export const EMPTY_LOCK: Lock = { images: {}, files: {} };
const FORMAT = 1;

export const parseLock = (text: string, path: string): Lock => {
  const invalid = (why: string): KplayError =>
    new KplayError('E_FILE', `${path} is not a valid lock file: ${why}`, { hint: 'restore it from version control or a backup' });
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw invalid('it is not JSON');
  }
  if (z.object({ format: z.number().gt(FORMAT) }).safeParse(json).success)
    throw new KplayError('E_FILE', `${path} was written by a newer kplay`, { hint: 'upgrade kplay' });
  const digests = z.record(z.string(), z.string().refine(isDigest, 'expected sha256: and 64 hexadecimal digits'));
  const { data, error } = z.strictObject({ format: z.literal(FORMAT), images: digests, files: digests }).safeParse(json);
  if (error) throw invalid(error.issues.map(issue => `${issue.path.join(' ')}: ${issue.message}`).join('; '));
  return { images: data.images, files: data.files };
};

const sorted = (entries: Lock['files']): Lock['files'] =>
  Object.fromEntries(Object.entries(entries).toSorted(([a], [b]) => (a < b ? -1 : 1)));
export const formatLock = ({ images, files }: Lock): string =>
  `${JSON.stringify({ format: FORMAT, images: sorted(images), files: sorted(files) }, undefined, 2)}\n`;

/** An entry that `lock` has is never replaced. */
export const extendLock = (lock: Lock, more: Lock): Lock => ({
  images: { ...more.images, ...lock.images },
  files: { ...more.files, ...lock.files },
});

export const entriesOf = ({ images, files }: Lock): readonly (readonly [name: string, digest: string])[] => [
  ...Object.entries(images),
  ...Object.entries(files),
];

export const selectEntries = ({ images, files }: Lock, names: readonly string[]): Lock => {
  const select = (entries: Lock['files']): Lock['files'] =>
    Object.fromEntries(Object.entries(entries).filter(([name]) => names.includes(name)));
  return { images: select(images), files: select(files) };
};

/** A reference with a digest needs no entry. */
export const lockedDigest = (lock: Lock, { name, version }: ImageReference): string | undefined =>
  isDigest(version) ? version : lock.images[name];

/** Undefined if there is no such file. */
export const readLock = (path: string): Lock | undefined => {
  try {
    return parseLock(readFileSync(path, 'utf8'), path);
  } catch (cause) {
    if (cause instanceof KplayError) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new KplayError('E_FILE', `cannot read the lock file ${path}: ${(cause as Error).message}`, { cause });
  }
};

/** Adds entries to the file in one rename. Synchronous, so that the hosts of a run cannot lose each other's entries. */
export const addToLock = (path: string, more: Lock): void => {
  const old = readLock(path);
  const lock = extendLock(old ?? EMPTY_LOCK, more);
  if (old !== undefined && entriesOf(old).length === entriesOf(lock).length) return;
  try {
    writeAtomically(path, formatLock(lock));
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot write the lock file ${path}: ${(cause as Error).message}`, {
      hint: 'set artifact_lock to a path in a writable directory',
      cause,
    });
  }
};
