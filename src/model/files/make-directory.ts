import { fsPath } from '../text/bytes-as-text.ts';

// Not imported: the start-up code uses this, and an import of node:fs would load its streams.
const { mkdirSync, statSync } = process.getBuiltinModule('node:fs');

/**
 * `mkdir -p`; returns whether the directory is new. Node's recursive mkdir retries for ever, deaf to signals, where a file system answers
 * ENOENT although the parent exists: /proc does, and so does a working directory that was removed.
 */
export const makeDirectory = (path: string, mode = 0o777): boolean => {
  try {
    return makeLast(path, mode);
  } catch (error) {
    const parent = process.getBuiltinModule('node:path').dirname(path);
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || parent === path) throw error;
    makeDirectory(parent, mode);
    return makeLast(path, mode);
  }
};

const makeLast = (path: string, mode: number): boolean => {
  try {
    mkdirSync(fsPath(path), mode);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST' && statSync(fsPath(path), { throwIfNoEntry: false })?.isDirectory())
      return false;
    throw error;
  }
};
