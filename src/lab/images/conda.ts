import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createZstdDecompress } from 'node:zlib';
import { KplayError } from '../../model/errors.ts';
import type { Lab } from '../lab.ts';
import { requirePrerequisites } from '../prerequisites.ts';
import { run } from '../run.ts';
import { cached } from './cache.ts';

/** A package of conda-forge: its file without the ending, and the file's SHA-256. */
export interface CondaPackage {
  readonly file: string;
  readonly sha256: string;
}

const CHANNEL = 'https://conda.anaconda.org/conda-forge/linux-64';

/** The directory with a package's programs, fetched if the cache has none. */
export const condaPrograms = (lab: Lab, { file, sha256 }: CondaPackage, progress: (line: string) => void): Promise<string> =>
  cached(join(lab.cacheDir, 'conda', file), async (directory, scratch) => {
    if (process.arch !== 'x64') throw new KplayError('E_LAB', `${file} requires an x86-64 machine`);
    await requirePrerequisites(['wget', 'python3']);
    progress(`fetching ${file} (once)`);
    const [archive, inner, tar] = [`${file}.conda`, `pkg-${file}.tar.zst`, 'pkg.tar'].map(name => join(scratch, name)) as [
      string,
      string,
      string,
    ];
    await run('wget', ['--no-verbose', `--output-document=${archive}`, `${CHANNEL}/${file}.conda`]);
    const found = createHash('sha256')
      .update(await readFile(archive))
      .digest('hex');
    if (found !== sha256)
      throw new KplayError('E_LAB', `${file}.conda does not match its checksum`, { detail: `expected ${sha256}\nfound    ${found}` });
    await run('python3', ['-m', 'zipfile', '--extract', archive, scratch]);
    await pipeline(createReadStream(inner), createZstdDecompress(), createWriteStream(tar));
    await run('tar', ['--extract', `--file=${tar}`, `--directory=${directory}`, '--strip-components=1', '--no-same-owner', 'bin']);
  });
