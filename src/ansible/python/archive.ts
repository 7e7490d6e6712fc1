import { createHash } from 'node:crypto';
import { zipSync } from 'fflate';

/** Files by their path. Python imports from it as it is. */
export interface Archive {
  /** Made of all that is in it: the same name is the same archive. */
  readonly name: string;
  bytes(): Uint8Array;
}

export const archiveOf = (files: ReadonlyMap<string, Uint8Array>): Archive => {
  const hash = createHash('sha256');
  for (const [path, content] of files) hash.update(`${path}\0${content.length}\0`).update(content);
  let zipped: Uint8Array | undefined;
  return {
    name: hash.digest('hex').slice(0, 32),
    // Zip knows no time before 1980.
    bytes: () => (zipped ??= zipSync(Object.fromEntries(files), { mtime: new Date(1980, 0, 2) })),
  };
};
