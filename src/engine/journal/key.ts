import { randomBytes } from 'node:crypto';
import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileAt } from '../../model/files/file-at.ts';
import { PRIVATE } from '../../model/files/replace-file.ts';

/** The key for digests of secrets in journals, created on first use. It is stored outside the journal directory, which users may share. */
export const journalKey = (journals: string, warn: (message: string) => void): (() => string) => {
  const path = join(dirname(journals), 'journal.key');
  let key: string | undefined;
  const load = (): string => {
    const created = randomBytes(32).toString('hex');
    try {
      if (!fileAt(path)) create(path, created);
      return readFileSync(path, 'utf8');
    } catch (error) {
      warn(`${path} cannot be used, so a resumed run will not recognize tasks that use secrets: ${(error as Error).message}`);
      return created;
    }
  };
  return () => (key ??= load());
};

/** Concurrent runs all get the complete key of the first one. */
const create = (path: string, key: string): void => {
  const unfinished = `${path}.${randomBytes(4).toString('hex')}`;
  try {
    writeFileSync(unfinished, key, { mode: PRIVATE, flush: true });
    linkSync(unfinished, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    rmSync(unfinished, { force: true });
  }
};
