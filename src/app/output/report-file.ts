import { accessSync, constants, existsSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Write } from '../report/report.ts';
import { PRIVATE, replaceFile } from '../../model/files/replace-file.ts';

/**
 * Returns a function that replaces the file atomically. Fails with E_FILE right away if the path is not writable; a write that fails at the
 * end of the run is only a warning.
 */
export const reportFileWriter = (name: string, warn: (message: string) => void, mode = PRIVATE): Write => {
  const file = writableFile(name);
  return text => {
    try {
      replaceFile(file, text, mode);
    } catch (error) {
      warn(`the report ${name} cannot be written: ${((error as KplayError).cause as Error).message}`);
    }
  };
};

/** Follows a symlink, and refuses to replace a device. */
const writableFile = (name: string): string => {
  const message = `the report ${name} cannot be written`;
  const exists = existsSync(name);
  if (exists && !statSync(name).isFile())
    throw new KplayError('E_FILE', message, { hint: 'the path is a directory or a device: specify a regular file' });
  const file = exists ? realpathSync(name) : name;
  try {
    accessSync(`${dirname(file)}/`, constants.W_OK);
  } catch (cause) {
    throw new KplayError('E_FILE', message, { cause, hint: `check that ${dirname(file)} is a writable directory` });
  }
  return file;
};
