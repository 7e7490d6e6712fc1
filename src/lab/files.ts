import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';

/** Contents by absolute path in a host. */
export type Files = Readonly<Record<string, string | { readonly text: string; readonly mode: number }>>;

export const writeFiles = async (root: string, files: Files): Promise<void> => {
  for (const [path, file] of Object.entries(files)) {
    const { text, mode } = typeof file === 'string' ? { text: file, mode: 0o644 } : file;
    makeDirectory(dirname(join(root, path)));
    await writeFile(join(root, path), text, { mode });
  }
};
