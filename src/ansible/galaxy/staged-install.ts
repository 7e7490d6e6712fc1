import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import type { Tree } from './tree.ts';

/**
 * Directories that are replaced together: all are written beside those that are there before the first one is moved. If anything fails, everything is as it was.
 * What a kill leaves half done is put back when the same directory is prepared again.
 */
export class StagedInstall implements Disposable {
  readonly #directories = new Set<string>();

  /** Writes beside the directory what is to be in it. Of an empty tree nothing will be left. Fails with E_FILE. */
  prepare(directory: string, tree: Tree): void {
    const { fresh, old } = besides(directory);
    try {
      if (existsSync(old) && !existsSync(directory)) renameSync(old, directory);
      for (const rest of [old, fresh]) rmSync(rest, { recursive: true, force: true });
      this.#directories.add(directory);
      if (tree.size > 0) write(tree, fresh);
    } catch (cause) {
      throw notWritten(directory, cause);
    }
  }

  /** Moves everything into its place. */
  apply(): void {
    const undo: (() => void)[] = [];
    const move = (from: string, to: string): void => {
      if (!existsSync(from)) return;
      renameSync(from, to);
      undo.unshift(() => renameSync(to, from));
    };
    for (const directory of this.#directories) {
      const { fresh, old } = besides(directory);
      try {
        move(directory, old);
        move(fresh, directory);
      } catch (cause) {
        for (const step of undo) step();
        throw notWritten(directory, cause);
      }
    }
    for (const directory of this.#directories) rmSync(besides(directory).old, { recursive: true, force: true });
  }

  [Symbol.dispose](): void {
    for (const directory of this.#directories) rmSync(besides(directory).fresh, { recursive: true, force: true });
  }
}

const besides = (directory: string): { readonly fresh: string; readonly old: string } => {
  const beside = join(dirname(directory), `.${basename(directory)}`);
  return { fresh: `${beside}.kplay-new`, old: `${beside}.kplay-old` };
};
const notWritten = (directory: string, cause: unknown): KplayError =>
  new KplayError('E_FILE', `${directory} cannot be written`, { cause, hint: 'choose another directory with --path' });

const write = (tree: Tree, root: string): void => {
  makeDirectory(root);
  for (const [path, entry] of tree) {
    const place = join(root, path);
    if (entry.kind === 'folder') mkdirSync(place);
    else if (entry.kind === 'link') symlinkSync(entry.to, place);
    else writeFileSync(place, entry.bytes, { mode: entry.isExecutable ? 0o755 : 0o644 });
  }
};
