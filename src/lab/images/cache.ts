import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { waitForLock } from '../lock.ts';
import { exists } from '../prerequisites.ts';

/** The name under which the cache keeps what was made of a recipe: a hash, so that another recipe makes another thing. */
export const keyOf = (recipe: unknown): string => createHash('sha256').update(JSON.stringify(recipe)).digest('hex').slice(0, 12);

/**
 * Gives back a directory of the cache. If there is none, `make` fills one that gets the name when it is complete; its second argument is a
 * directory to work in, which is removed. `onWait` is called if another process is making it.
 */
export const cached = async (
  path: string,
  make: (directory: string, scratch: string) => Promise<void>,
  onWait = (): void => {},
  signal?: AbortSignal,
): Promise<string> => {
  if (await exists(path)) return path;
  // Labs share the cache, and image sets share programs with the mirror.
  using _lock = await waitForLock(`cache-${keyOf(path)}`, onWait, signal);
  if (await exists(path)) return path;
  makeDirectory(dirname(path));
  const scratch = await mkdtemp(join(dirname(path), 'unfinished-'));
  try {
    const directory = join(scratch, 'finished');
    await mkdir(directory);
    await make(directory, scratch);
    await rename(directory, path);
    return path;
  } finally {
    await rm(scratch, { recursive: true });
  }
};
