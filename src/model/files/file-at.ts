import type { Stats } from 'node:fs';
import { statSync } from './reads.ts';

/** What a path leads to. Undefined where it leads nowhere, however that is: no entry, links in a loop, a name that is too long, a folder that is closed to us. */
export const fileAt = (path: string): Stats | undefined => {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
};
export const isFolder = (path: string): boolean => fileAt(path)?.isDirectory() === true;
