import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KplayError } from '../../model/errors.ts';

/** The files that are copied to each pod, at the same paths as on the controller. */
export interface FileBundle {
  /** The top-level directories that contain the files. */
  readonly roots: readonly string[];
  readonly files: readonly { readonly path: string; readonly mode: number; readonly mtimeMs: number; readonly bytes: Buffer }[];
}

/** Every pod holds the files in memory. */
const MAX_BYTES = 128 << 20;
const EXCLUDED: ReadonlySet<string> = new Set(['.git', 'node_modules']);

/** Reads files and directories, following symlinks. Throws E_FILE, or E_USAGE if they are too large. */
export const bundleFiles = (paths: readonly string[]): FileBundle => {
  const files = new Map<string, FileBundle['files'][number]>();
  let sizeBytes = 0;
  const add = (path: string, above: readonly string[]): void => {
    const about = statSync(path);
    if (about.isDirectory()) {
      const real = realpathSync(path);
      const inside = above.includes(real) ? [] : readdirSync(path).filter(name => !EXCLUDED.has(name) && existsSync(join(path, name)));
      for (const name of inside) add(join(path, name), [...above, real]);
    } else if (about.isFile() && !files.has(path)) {
      if ((sizeBytes += about.size) > MAX_BYTES) throw tooLargeError(path);
      files.set(path, { path, mode: about.mode & 0o777, mtimeMs: about.mtimeMs, bytes: readFileSync(path) });
    }
  };
  try {
    for (const path of paths) add(path, []);
  } catch (cause) {
    throw cause instanceof KplayError ? cause : new KplayError('E_FILE', 'cannot read a file to copy to the shards', { cause });
  }
  const directories = [...new Set(paths.map(path => (files.has(path) ? dirname(path) : path)))];
  const roots = directories.filter(directory => !directories.some(other => directory.startsWith(`${other}/`)));
  const hidden = roots.find(root => /^\/(?:(?:usr|etc|bin|lib|dev|proc|sys)(?:\/local)?)?$/.test(root));
  if (hidden !== undefined)
    throw new KplayError('E_USAGE', `cannot copy files in ${hidden} to the shards: the mount would hide the image's own files`, {
      hint: 'move the files to a subdirectory',
    });
  return { roots, files: [...files.values()] };
};

const tooLargeError = (path: string): KplayError =>
  new KplayError('E_USAGE', `the files to copy to the shards exceed ${MAX_BYTES >> 20} MiB; the limit was reached at ${path}`, {
    hint: 'run kplay in a directory with only the project, narrow collections_path, or let the hosts download large files',
  });
