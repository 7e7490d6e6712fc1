import { readdirSync, readFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { type ConfigLine, parseLine, configError } from './line.ts';

/** ssh's configuration files. Each is read once. */
export class ConfigFiles {
  readonly #lines = new Map<string, readonly ConfigLine[]>();
  readonly #globs = new Map<string, readonly string[]>();

  /** The lines of a file in order; none if the file does not exist. */
  lines(file: string): readonly ConfigLine[] {
    let lines = this.#lines.get(file);
    if (!lines) {
      const text = readIfThere(file).split('\n');
      lines = text.flatMap((line, index) => parseLine(line, { file, line: index + 1 }) ?? []);
      this.#lines.set(file, lines);
    }
    return lines;
  }

  /** The files that a name with wildcards matches, in the order of glob(3). */
  glob(name: string, base: string): readonly string[] {
    const path = isAbsolute(name) ? name : join(base, name);
    const files = this.#globs.get(path) ?? expandWildcards(path);
    this.#globs.set(path, files);
    return files;
  }
}

const expandWildcards = (path: string): readonly string[] => {
  if (!/[*?[]/.test(path)) return [path];
  const parts = path.split('/').filter(part => part !== '');
  return parts.reduce<readonly string[]>((directories, part) => directories.flatMap(directory => entriesMatching(directory, part)), ['/']);
};

const entriesMatching = (directory: string, part: string): readonly string[] => {
  if (!/[*?[]/.test(part)) return [join(directory, part)];
  const pattern = wildcardRegExp(part);
  return entriesOf(directory)
    .filter(entry => pattern.test(entry) && (part.startsWith('.') || !entry.startsWith('.')))
    .toSorted()
    .map(entry => join(directory, entry));
};

const wildcardRegExp = (part: string): RegExp =>
  new RegExp(
    `^${part.replaceAll(/\[!?[^\]]+\]|[^\w]/g, piece => (piece === '*' ? '.*' : piece === '?' ? '.' : piece.length > 1 ? piece.replace('[!', '[^') : `\\${piece}`))}$`,
    's',
  );

const entriesOf = (directory: string): readonly string[] => {
  try {
    return readdirSync(directory);
  } catch (cause) {
    if (['ENOENT', 'ENOTDIR'].includes((cause as NodeJS.ErrnoException).code ?? '')) return [];
    throw configError(`${directory} cannot be read: ${(cause as Error).message}`, undefined, { cause });
  }
};

const readIfThere = (file: string): string => {
  try {
    return readFileSync(file, 'utf8');
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw configError(`${file} cannot be read: ${(cause as Error).message}`, undefined, { cause });
  }
};
