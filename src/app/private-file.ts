import { closeSync, fchmodSync, fstatSync, openSync, writeFileSync } from 'node:fs';
import { PRIVATE } from '../model/files/replace-file.ts';

/**
 * Opens a file that may contain a secret. An existing regular file is made private too if this user owns it; a log that another user owns
 * was set up to be shared.
 */
export const openPrivately = (path: string, flags: string): number => {
  const file = openSync(path, flags, PRIVATE);
  const stat = fstatSync(file);
  if (stat.isFile() && stat.uid === process.geteuid?.() && (stat.mode & 0o077) !== 0) fchmodSync(file, PRIVATE);
  return file;
};

export const writePrivately = (path: string, text: string, flags = 'w'): void => {
  const file = openPrivately(path, flags);
  try {
    writeFileSync(file, text);
  } finally {
    closeSync(file);
  }
};
