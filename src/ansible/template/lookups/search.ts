import { TextDecoder } from 'node:util';
import { basename, dirname, join, resolve } from 'node:path';
import { decodeText } from '../../../model/text/decode-text.ts';
import { evaluationError } from '../../value/errors.ts';
import { isList, isText } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { expandUser, expandVars } from '../filters/path.ts';
import type { EvaluationContext } from '../evaluation.ts';

/** The directory that relative paths start from when nothing else applies: the playbook's. */
export const baseDirectory = (context: EvaluationContext): string =>
  str(context.scope.lookup('playbook_dir') ?? context.searchPath[0] ?? '.');

/** Directories that lookups search, nearest first: the task's own (`ansible_search_path`), the evaluation's, the playbook's. */
export const searchDirectories = (context: EvaluationContext): readonly string[] => {
  const own = context.scope.lookup('ansible_search_path');
  const playbook = context.scope.lookup('playbook_dir');
  return [...new Set([...(isList(own) ? own.map(str) : []), ...context.searchPath, ...(isText(playbook) ? [str(playbook)] : [])])];
};

/** Where Ansible finds a file that a lookup names: in `directory` of each search directory, then beside it. Undefined when nowhere. */
export const findFile = (name: string, directory: string, context: EvaluationContext): string | undefined => {
  const below = (path: string): readonly string[] => [
    // A subdirectory of a role's tasks.
    ...(basename(dirname(path)) === 'tasks' ? [join(path, '../..', directory, name), join(path, '..', name)] : []),
    join(path, directory, name),
    join(path, name),
  ];
  const candidates = /^[/~]/.test(name) ? [resolve(expandPath(name, context))] : searchDirectories(context).flatMap(below);
  return candidates.find(path => context.io.kind(path, true) !== undefined);
};

export const expandPath = (path: string, context: EvaluationContext): string => expandUser(expandVars(path, context), context);

const decoderOf = (encoding: string, lookup: string): TextDecoder => {
  try {
    return new TextDecoder(
      encoding
        .toLowerCase()
        .replace(/^latin-/, 'latin')
        .replaceAll('_', '-'),
      { fatal: true },
    );
  } catch (error) {
    if (error instanceof RangeError) throw evaluationError(`${lookup}: unknown encoding: ${encoding}`);
    throw error;
  }
};

/** The text of a file that a lookup reads; E_TEMPLATE when it is nowhere or is not in that encoding. */
export const readText = (name: string, encoding: string, lookup: string, context: EvaluationContext): string => {
  const path = findFile(name, 'files', context);
  if (path === undefined) throw evaluationError(`${lookup}: No such file or directory: '${name}'`);
  if (/^utf-?8$/i.test(encoding)) return decodeText(context.io.readFile(path), path);
  const decoder = decoderOf(encoding, lookup);
  try {
    return decoder.decode(context.io.readFile(path));
  } catch (error) {
    if (error instanceof TypeError) throw evaluationError(`${lookup}: ${name} is not in ${encoding}`);
    throw error;
  }
};
