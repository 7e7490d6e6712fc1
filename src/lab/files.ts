import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** Contents by absolute path in a host. */
export type Files = Readonly<Record<string, string | { readonly text: string; readonly mode: number }>>;

export const writeFiles = async (root: string, files: Files): Promise<void> => {
  for (const [path, file] of Object.entries(files)) {
    const { text, mode } = typeof file === 'string' ? { text: file, mode: 0o644 } : file;
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text, { mode });
  }
};
