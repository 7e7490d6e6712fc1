import { basename, dirname, join } from 'node:path';
import { textFromBytes } from '../../../model/text/bytes-as-text.ts';
import type { TemplateOptions } from '../../../model/module.ts';
import { evaluationError } from '../../value/errors.ts';
import { VerbatimText } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { fnmatch } from '../../value/text/fnmatch.ts';
import type { Value } from '../../value/value.ts';
import { playbookResult } from '../result.ts';
import type { EvaluationContext, Lookup } from '../evaluation.ts';
import { csvfile } from './csv.ts';
import type { Lookups } from './define.ts';
import { firstFound } from './first-found.ts';
import { ini } from './ini.ts';
import { lookupError, LookupOptions } from './options.ts';
import { linesOf, stripped } from './text.ts';
import { baseDirectory, findFile, searchDirectories } from './search.ts';

const NOT_FOUND = 'file not found, use -vvvvv to see paths searched';
const file: Lookup = (terms, named, context) => {
  const options = new LookupOptions('file', named);
  return terms.map(term => {
    const path = findFile(str(term), 'files', context);
    if (path === undefined) throw lookupError(`The 'file' lookup had an issue accessing the file '${str(term)}'. ${NOT_FOUND}`);
    const text = textFromBytes(context.io.readFile(path));
    const left = options.flag('lstrip', false) ? stripped(text, 'lstrip') : text;
    return options.flag('rstrip', true) ? stripped(left, 'rstrip') : left;
  });
};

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
const syntaxOf = (options: LookupOptions, { native }: EvaluationContext): TemplateOptions => ({
  ...Object.fromEntries(
    Object.entries(DELIMITERS).flatMap(([name, option]) => {
      const value = options.text(name);
      return value === undefined ? [] : [[option, value]];
    }),
  ),
  ...(native && { trimBlocks: options.flag('trim_blocks', true) }),
});
const template: Lookup = (terms, named, context) =>
  terms.map(term => {
    const path = findFile(str(term), 'templates', context);
    if (path === undefined) throw evaluationError(`the template file ${str(term)} could not be found for the lookup`);
    const options = new LookupOptions('template', named);
    const variables = new Map<string, Value>([...context.io.aboutFile(path, { named: str(term) }), ...options.dict('template_vars')]);
    const { semantics } = context.services;
    const keepsTypes = semantics.keepsTypes && options.flag('jinja2_native', false);
    const page = context.services.renderFile(path, context, { variables, options: syntaxOf(options, context), keepsTypes });
    if (context.native || keepsTypes) return page;
    const text = options.flag('convert_data', true) ? playbookResult([str(page)]) : new VerbatimText(str(page));
    return semantics.keepsTypes ? new VerbatimText(str(text)) : text;
  });

/** Node.js has more wildcards than Python, such as braces. It is given a wider pattern without them, and its matches are filtered. */
const filesIn = (directory: string, pattern: string, { io }: EvaluationContext): readonly string[] => {
  const wider = join(
    directory.replace(/[[\]{}()*\\]/g, '?'),
    pattern
      .replace(/\[.*\]/s, '*')
      .replace(/[[\]{}()\\]/g, '?')
      .replace(/\*+/g, '*'),
  );
  const matches = fnmatch(pattern);
  const isMatch = (path: string): boolean => join(dirname(path), '/') === join(directory, '/') && matches.test(basename(path));
  return io.glob(wider).filter(path => isMatch(path) && io.kind(path, true) === 'file');
};
const fileglob: Lookup = (terms, _, context) =>
  terms.flatMap(term => {
    const pattern = str(term);
    const slash = pattern.lastIndexOf('/');
    const directory = slash < 0 ? undefined : findFile(pattern.slice(0, slash) || '/', 'files', context);
    const directories =
      slash < 0 ? searchDirectories(context).flatMap(path => [join(path, 'files'), path]) : directory === undefined ? [] : [directory];
    for (const path of directories) {
      const found = filesIn(path, pattern.slice(slash + 1), context);
      if (found.length > 0) return found;
    }
    return [];
  });

const output = (lookup: string, term: Value, context: EvaluationContext): string => {
  context.beforeExternalCall('a command lookup');
  return context.io.pipe(str(term), baseDirectory(context), lookup);
};

export const fileLookups: Lookups = {
  file,
  template,
  fileglob,
  first_found: firstFound,
  pipe: (terms, _, context) => terms.map(term => stripped(output('pipe', term, context), 'rstrip')),
  lines: (terms, _, context) => terms.flatMap(term => linesOf(output('lines', term, context))),
  unvault,
  csvfile,
  ini,
};
