import { chmodSync, chownSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { KplayError } from '../errors.ts';
import { fileAt } from './file-at.ts';

export const PRIVATE = 0o600;

/** With all links resolved, if there is such a file. */
export const followed = (path: string): string => (fileAt(path) ? realpathSync(path) : path);

interface WriteOptions {
  /** `old` keeps the owner and permissions of the old file, and is private if there is none. By default the umask applies. */
  readonly mode?: number | 'old' | undefined;
  /** Whether the content is synced to disk before the rename. */
  readonly flush?: boolean;
}

/** Writes a temporary file and renames it: readers see the old or the new content, never a part. Throws the file system's errors. */
export const writeAtomically = (file: string, content: Uint8Array | string, { mode, flush = true }: WriteOptions = {}): void => {
  const before = mode === 'old' ? fileAt(file) : undefined;
  // The directory is private, so other users cannot open the file before it has its mode.
  const directory = mkdtempSync(join(dirname(file), '.kplay-new-'));
  try {
    const newFile = join(directory, basename(file));
    writeFileSync(newFile, content, { flush });
    if (before) chownSync(newFile, before.uid, before.gid);
    if (mode !== undefined) chmodSync(newFile, mode === 'old' ? (before?.mode ?? PRIVATE) & 0o7777 : mode);
    renameSync(newFile, file);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
};

/** `writeAtomically` that fails with E_FILE. */
export const replaceFile = (file: string, content: Uint8Array | string, mode: WriteOptions['mode']): void => {
  try {
    writeAtomically(file, content, { mode });
  } catch (cause) {
    throw new KplayError('E_FILE', `${file} cannot be written`, { cause });
  }
};
