import { chmodSync, chownSync, mkdtempSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { KplayError } from '../errors.ts';
import { fileAt } from '../file-at.ts';

export const PRIVATE = 0o600;

/** With all links resolved, if there is such a file. */
export const followed = (path: string): string => (fileAt(path) ? realpathSync(path) : path);

/**
 * Replaces a file in one step: readers see the old or the new content, never a part. With `old` it keeps the owner and permissions
 * of the old file, and is private if there is none; without a mode the umask counts. Fails with E_FILE.
 */
export const replaceFile = (file: string, content: Uint8Array | string, mode: number | 'old' | undefined): void => {
  try {
    const before = mode === 'old' ? fileAt(file) : undefined;
    const folder = mkdtempSync(join(dirname(file), '.kplay-new-'));
    try {
      const newFile = join(folder, basename(file));
      writeFileSync(newFile, content, { flush: true });
      if (before) chownSync(newFile, before.uid, before.gid);
      if (mode !== undefined) chmodSync(newFile, mode === 'old' ? (before?.mode ?? PRIVATE) & 0o7777 : mode);
      renameSync(newFile, file);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  } catch (cause) {
    throw new KplayError('E_FILE', `${file} cannot be written`, { cause });
  }
};
