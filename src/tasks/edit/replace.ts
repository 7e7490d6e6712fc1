import type * as z from 'zod';
import { decodeText, encodeText, isKnownEncoding } from '../arguments/encoding.ts';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { argsOf, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import {
  editStep,
  backupPathOf,
  type Edit,
  editAliases,
  editArgs,
  type EditPlan,
  type EditSeen,
  foreseeEdit,
  predictEdit,
  observeEdit,
  planEdit,
  MISSING_FILE_FIELDS,
} from './edit.ts';

const args = argsOf(() => ({
  ...editArgs,
  regexp: str.describe('Python regular expression in multiline mode (^ and $ match at line boundaries). Every match is replaced.'),
  replace: str.default('').describe('Replacement text; \\1 … and \\g<name> refer to groups. Unset: remove the matches.'),
  after: optional(str).describe('Replace only after the first match of this regular expression.'),
  before: optional(str).describe('Replace only before the first match of this regular expression.'),
  encoding: str.default('utf-8').describe('Encoding of the file, by its name in Python.'),
}));
type Args = z.output<typeof args>;

interface Section {
  readonly start: number;
  readonly end: number;
}
interface Replaced {
  readonly text: string;
  readonly count: number;
}

/** Bytes that are not UTF-8 survive as half surrogates. */
const decoded = (bytes: Buffer, encoding: string, path: string): string => {
  if (!isKnownEncoding(encoding)) throw new KplayError('E_ARGS', `unknown encoding: ${encoding}`);
  const text = isUtf8Subset(encoding) ? textFromBytes(bytes) : decodeText(bytes, encoding);
  if (text === undefined)
    throw new KplayError('E_STATE', `${path} is not valid ${encoding}`, { hint: 'set `encoding` to that of the file' });
  return text;
};
const encoded = (text: string, encoding: string): Buffer => Buffer.from(encodeText(text, isUtf8Subset(encoding) ? 'utf-8' : encoding));
const isUtf8Subset = (encoding: string): boolean => /^(?:utf[-_]?8|(?:us[-_])?ascii)$/i.test(encoding);

/** The part of the text between `after` and `before`; undefined if they do not match. */
const sectionOf = ({ after = '', before = '' }: Args, text: string): Section | undefined => {
  if (after === '' && before === '') return { start: 0, end: text.length };
  const found = pythonRegex(sectionPattern(after, before), { dotAll: true });
  const [match, group] = [found.exec(text), found.groupIndex('subsection') ?? 0];
  const [start = 0, section] = [match?.starts[group], match?.[group]];
  return section === undefined ? undefined : { start, end: start + section.length };
};
const sectionPattern = (after: string, before: string): string => `${after}(?P<subsection>.*${after && before ? '?' : ''})${before}`;

const replaced = (params: Args, text: string): Replaced => pythonRegex(params.regexp, { multiline: true }).replace(text, params.replace);

/** Python reads a replacement before it looks for anything to replace. */
const checkReplacement = ({ regexp, replace: replacement }: Args): void => {
  const pattern = pythonRegex(regexp, { multiline: true });
  try {
    pattern.checkReplacement(replacement);
  } catch (error) {
    if (!(error instanceof KplayError)) throw error;
    throw extendError(error, { code: 'E_ARGS', message: `Unable to process replace due to error: ${error.message}` });
  }
};

const noSection = ({ after = '', before = '' }: Args): string =>
  `Pattern for before/after params did not match the given file: ${sectionPattern(after, before)}`;

/** Undefined if `after` and `before` do not match: then not even attributes are set. */
const editing =
  (params: Args): Edit =>
  (bytes, path) => {
    if (bytes === undefined) throw new KplayError('E_STATE', `Path ${path} does not exist !`, { fields: MISSING_FILE_FIELDS });
    const text = decoded(bytes, params.encoding, path);
    const section = sectionOf(params, text);
    if (section === undefined) return undefined;
    const { text: inside, count } = replaced(params, text.slice(section.start, section.end));
    const result = text.slice(0, section.start) + inside + text.slice(section.end);
    // Encoding it again may give other bytes, such as another byte order mark.
    return { after: result === text ? bytes : encoded(result, params.encoding), msg: `${count} replacements made` };
  };

/** ansible.builtin.replace. */
export const replace = definePrepared<EditSeen, Args, EditPlan>()({
  name: 'replace',
  summary: 'Replace all matches of a regular expression in a file.',
  reach: 'host',
  writes: writesPathIn('path'),
  args,
  aliases: editAliases,
  prepare: params => {
    checkReplacement(params);
    return params;
  },
  observe: observeEdit,
  analyze: (params, seen, mode) => planEdit(params, seen, editing(params), mode),
  act: (params, seen, plan) => [editStep(params, seen, plan)],
  predict: predictEdit,
  simulate: foreseeEdit,
  result: (params, _seen, plan, outputs) => {
    if (plan.isSkipped) return { msg: noSection(params), rc: 0 };
    const backup = backupPathOf(params, plan, outputs);
    return { msg: plan.msg, rc: 0, ...(backup !== undefined && { backup_file: backup }) };
  },
});
