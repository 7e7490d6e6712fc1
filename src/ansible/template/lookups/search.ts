import { TextDecoder } from 'node:util';
import { isAbsolute, join, normalize } from 'node:path';
import { decodeText } from '../../../model/text/decode-text.ts';
import { evaluationError } from '../../value/errors.ts';
import { isList } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { expandUser } from '../filters/path.ts';
import type { EvaluationContext } from '../evaluation.ts';

/** Directories that lookups search, nearest first: the task's own (`ansible_search_path`), then the evaluation's. */
export const searchDirectories = (context: EvaluationContext): readonly string[] => {
  const own = context.scope.lookup('ansible_search_path');
  return [...new Set([...(isList(own) ? own.map(str) : []), ...context.searchPath])];
};

/** Where Ansible finds a file that a lookup names: in `directory` of each search directory, then beside it. Undefined when nowhere. */
export const findFile = (name: string, directory: string, context: EvaluationContext): string | undefined => {
  const wanted = expandUser(name, context);
  const candidates = isAbsolute(wanted)
    ? [wanted]
    : searchDirectories(context).flatMap(path => [join(path, directory, wanted), join(path, wanted)]);
  return candidates.map(normalize).find(path => context.io.kind(path, true) !== undefined);
};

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
