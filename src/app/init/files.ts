import { closeSync, lstatSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { GITIGNORE, missingIgnores } from '../../cluster/init/inventory-file.ts';
import { KplayError } from '../../model/errors.ts';

const exists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
const cannotWrite = (file: string, cause: unknown): KplayError =>
  new KplayError('E_FILE', `cannot write ${file}`, { cause, hint: 'choose a writable directory with --directory' });

/** Fails with E_FILE if the inventory exists or its path is impossible. */
export const requireNewFile = (file: string): void => {
  try {
    if (!exists(file)) return;
  } catch (cause) {
    throw cannotWrite(file, cause);
  }
  throw new KplayError('E_FILE', `${file} already exists`, {
    hint: 'kplay init never overwrites a file: choose another name, or remove it',
  });
};

export interface NewFile {
  readonly path: string;
  readonly text: string;
}

/**
 * Writes the inventory, its files of variables, and a .gitignore unless there is one: all or nothing. Returns the entries that an
 * existing .gitignore lacks.
 */
export const writeInventory = (file: string, text: string, variables: readonly NewFile[]): readonly string[] => {
  const gitignore = join(dirname(file), '.gitignore');
  const created: string[] = [];
  const create = (path: string, content: string): void => {
    makeDirectory(dirname(path));
    const descriptor = openSync(path, 'wx');
    created.push(path);
    try {
      writeFileSync(descriptor, content);
    } finally {
      closeSync(descriptor);
    }
  };
  try {
    if (!exists(gitignore)) create(gitignore, GITIGNORE);
    for (const one of variables) create(one.path, one.text);
    create(file, text);
    return missingIgnores(readFileSync(gitignore, 'utf8'));
  } catch (cause) {
    for (const path of created) rmSync(path, { force: true });
    throw cannotWrite(file, cause);
  }
};
