import type { Stats } from 'node:fs';
import { statSync } from './reads.ts';

/** The stats of a path. Undefined on any error: no entry, a symlink loop, a name that is too long, or no permission. */
export const fileAt = (path: string): Stats | undefined => {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
};
export const isFolder = (path: string): boolean => fileAt(path)?.isDirectory() === true;
