import { isAbsolute } from 'node:path';
import type { NamedArguments } from '../../value/call.ts';
import { requireDefined } from '../../value/errors.ts';
import { iterate } from '../../value/iterate.ts';
import { isMapping, isSequence, isText, pairsOf, textOf, typeName } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import type { Lookup } from '../evaluation.ts';
import { lookupError, LookupOptions } from './options.ts';
import { findFile } from './search.ts';

const splitOn = (values: readonly Value[], separators: RegExp): string[] =>
  values.flatMap(value => (isText(value) ? textOf(value).split(separators) : splitOn(iterate(value), separators)));

/** Collects the candidates. As in Ansible, the options in a dict replace the keyword arguments for all terms that follow. */
class Search {
  readonly names: string[] = [];
  skip = false;
  #options: LookupOptions;
  constructor(terms: readonly Value[], named: NamedArguments) {
    this.#options = new LookupOptions('first_found', named);
    this.#add(terms.length > 0 ? terms : (this.#options.list('files') ?? []));
  }

  #add(terms: readonly Value[]): void {
    this.skip = false;
    for (const term of terms) {
      if (isSequence(term)) this.#add(term);
      else if (isText(term)) this.#addFiles([term]);
      else if (isMapping(term)) {
        this.#options = new LookupOptions('first_found', new Map(pairsOf(term).map(([name, value]) => [str(name), value])));
        this.#addFiles(this.#options.list('files') ?? []);
      } else {
        const got = `<class '${typeName(requireDefined(term))}'> for ${str(term)}`;
        throw lookupError(`Invalid term supplied, can handle string, mapping or list of strings but got: ${got}`);
      }
    }
  }
  #addFiles(given: readonly Value[]): void {
    const files = splitOn(given, /[,;]/);
    const paths = splitOn(this.#options.list('paths') ?? [], /[,:;]/);
    const inPath = (path: string): string[] => files.map(name => (isAbsolute(name) || path === '' ? name : `${path}/${name}`));
    this.names.push(...(paths.length > 0 ? paths.flatMap(inPath) : files));
    this.skip = this.#options.flag('skip', false);
  }
}

/** Terms are names, lists of terms, or `{files, paths, skip}`. */
export const firstFound: Lookup = (terms, named, context) => {
  const { names, skip } = new Search(terms, named);
  const directory = str(named.get('_subdir') ?? 'files');
  for (const name of names) {
    const path = findFile(name, directory, context);
    if (path !== undefined) return [path.replace(/(?<=.)\/$/, '')];
  }
  if (skip) return [];
  throw lookupError('No file was found when using first_found.');
};
