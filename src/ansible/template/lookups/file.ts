import { join } from 'node:path';
import { textFromBytes } from '../../../model/text/bytes-as-text.ts';
import type { TemplateOptions } from '../../../model/module.ts';
import type { NamedArguments } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { isDict, isMapping, isSequence, isText, VerbatimText, isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { Undefined, type Value } from '../../value/value.ts';
import { playbookResult } from '../result.ts';
import type { EvaluationContext } from '../evaluation.ts';
import { csvfile } from './csv.ts';
import type { Lookups } from './define.ts';
import type { Lookup } from '../evaluation.ts';
import { ini } from './ini.ts';
import { findFile, searchDirectories } from './search.ts';

const file: Lookup = (terms, named, context) =>
  terms.map(term => {
    const path = findFile(str(term), 'files', context);
    if (path === undefined) throw evaluationError(`The 'file' lookup had an issue accessing the file '${str(term)}'. file not found`);
    const text = textFromBytes(context.io.readFile(path));
    const left = isTruthy(named.get('lstrip') ?? false) ? text.trimStart() : text;
    return isTruthy(named.get('rstrip') ?? true) ? left.trimEnd() : left;
  });

const unvault: Lookup = (terms, _, context) =>
  terms.map(term => {
    const path = findFile(str(term), 'files', context);
    if (path === undefined) throw evaluationError(`Unable to find file matching "${str(term)}"`);
    return textFromBytes(context.io.readFile(path));
  });

/** The options by which the template lookup takes other marks than `{{ }}` and `{# #}`. */
const DELIMITERS = {
  variable_start_string: 'variableStart',
  variable_end_string: 'variableEnd',
  comment_start_string: 'commentStart',
  comment_end_string: 'commentEnd',
} as const;
const delimiters = (named: NamedArguments): TemplateOptions =>
  Object.fromEntries(
    Object.entries(DELIMITERS).flatMap(([name, option]) => {
      const value = named.get(name) ?? null;
      return value === null ? [] : [[option, str(value)]];
    }),
  );
const template: Lookup = (terms, named, context) =>
  terms.map(term => {
    const path = findFile(str(term), 'templates', context);
    if (path === undefined) throw evaluationError(`the template file ${str(term)} could not be found for the lookup`);
    const extra = named.get('template_vars');
    const variables = new Map<string, Value>([
      ...context.io.aboutFile(path, { named: str(term) }),
      ...(isDict(extra) ? [...extra].map(([name, value]): [string, Value] => [str(name), value]) : []),
    ]);
    const { semantics } = context.services;
    const keepsTypes = semantics.keepsTypes && isTruthy(named.get('jinja2_native') ?? false);
    const page = context.services.renderFile(path, context, { variables, options: delimiters(named), keepsTypes });
    if (context.native || keepsTypes) return page;
    const text = isTruthy(named.get('convert_data') ?? true) ? playbookResult([str(page)]) : new VerbatimText(str(page));
    return semantics.keepsTypes ? new VerbatimText(str(text)) : text;
  });

const fileglob: Lookup = (terms, _, context) =>
  terms.flatMap(term => {
    const pattern = str(term);
    const slash = pattern.lastIndexOf('/');
    const directory = slash < 0 ? undefined : findFile(pattern.slice(0, slash) || '/', 'files', context);
    const directories =
      slash < 0 ? searchDirectories(context).flatMap(path => [join(path, 'files'), path]) : directory === undefined ? [] : [directory];
    for (const path of directories) {
      const found = context.io.glob(join(path, pattern.slice(slash + 1))).filter(name => context.io.kind(name, true) === 'file');
      if (found.length > 0) return found;
    }
    return [];
  });

const splitOn = (value: Value | undefined, separators: RegExp): string[] => {
  if (value === undefined || value === null) return [];
  const texts = isSequence(value) ? value.map(str) : [str(value)];
  return texts.flatMap(text => text.split(separators)).filter(text => text !== '');
};
interface Search {
  readonly names: readonly string[];
  readonly skip: boolean;
}
/** first_found's terms: names, lists of names, or `{files, paths, skip}`. */
const candidates = (terms: readonly Value[], named: ReadonlyMap<string, Value>): Search => {
  let skip = isTruthy(named.get('skip') ?? false);
  const names = terms.flatMap(term => {
    if (isSequence(term)) {
      const inner = candidates(term, named);
      skip = inner.skip;
      return inner.names;
    }
    if (!isText(term) && !isMapping(term))
      throw evaluationError(`Invalid term supplied, can handle string, mapping or list of strings but got: ${str(term)}`);
    const option = (name: string): Value | undefined => (isDict(term) ? term.get(name) : named.get(name));
    if (isDict(term)) skip = isTruthy(term.get('skip') ?? false);
    const files = isText(term) ? splitOn(term, /[,;]/) : splitOn(option('files'), /[,;]/);
    const paths = splitOn(option('paths'), /[,:;]/);
    return paths.length > 0 ? paths.flatMap(path => files.map(name => join(path, name))) : files;
  });
  return { names, skip };
};
const firstFound: Lookup = (terms, named, context) => {
  const { names, skip } = candidates(terms.length > 0 ? terms : [named.get('files') ?? []], named);
  const directory = str(named.get('_subdir') ?? 'files');
  for (const name of names) {
    const path = findFile(name, directory, context);
    if (path !== undefined) return [path];
  }
  if (skip) return [];
  throw evaluationError('No file was found when using first_found.');
};

const env: Lookup = (terms, named, context) =>
  terms.map(term => {
    const name = str(term).trim().split(/\s+/)[0] ?? '';
    const otherwise = named.get('default') ?? '';
    const value = context.io.env(name);
    if (value === undefined && otherwise instanceof Undefined)
      throw evaluationError(`The "env" lookup, found an undefined variable: ${name}`);
    return value ?? otherwise;
  });

const output = (term: Value, context: EvaluationContext): string => {
  context.beforeExternalCall('a command lookup');
  return context.io.pipe(str(term));
};

export const fileLookups: Lookups = {
  file,
  template,
  fileglob,
  first_found: firstFound,
  env,
  pipe: (terms, _, context) => terms.map(term => output(term, context).trimEnd()),
  lines: (terms, _, context) =>
    terms.flatMap(term =>
      output(term, context)
        .replace(/\r?\n$/, '')
        .split(/\r?\n/),
    ),
  unvault,
  csvfile,
  ini,
};
