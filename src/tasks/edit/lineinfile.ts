import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { linesWithEnds } from '../../ansible/value/text/lines.ts';
import { expandReplacement, type PythonRegex, pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { argsOf, bool, choice, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import {
  editStep,
  backupPathOf,
  latin1Bytes,
  latin1Text,
  type Edit,
  editAliases,
  editArgs,
  type Edited,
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
  state: choice('present', 'absent').default('present').describe('Whether the line should be present.'),
  regexp: optional(str).describe(
    'Python regular expression. The last matching line is replaced; with state absent, all matching lines are removed.',
  ),
  search_string: optional(str).describe('Literal text to search for instead of a regular expression.'),
  line: optional(str).describe('The line. Required with state present.'),
  insertafter: optional(str).describe(
    'If no line matches, insert after the last line that matches this regular expression, or at EOF (the default).',
  ),
  insertbefore: optional(str).describe('If no line matches, insert before the last line that matches this regular expression, or at BOF.'),
  firstmatch: bool.default(false).describe('Use the first match instead of the last.'),
  backrefs: bool.default(false).describe('Expand \\1 … and \\g<name> from the match. Nothing changes if no line matches.'),
  create: bool.default(false).describe('Create the file if it does not exist.'),
})).superRefine((params, context) => {
  const exclusive = [
    ['insertbefore', 'insertafter'],
    ['regexp', 'search_string'],
  ] as const;
  for (const [one, other] of exclusive)
    if (params[one] !== undefined && params[other] !== undefined) context.addIssue(`parameters are mutually exclusive: ${one}|${other}`);
  if (params.backrefs && params.search_string !== undefined) context.addIssue('parameters are mutually exclusive: backrefs|search_string');
  if (params.state === 'present' && params.backrefs && params.regexp === undefined)
    context.addIssue('regexp is required with backrefs=true');
  if (params.state === 'present' && params.line === undefined) context.addIssue('line is required with state=present');
  if (params.state === 'absent' && params.regexp === undefined && params.search_string === undefined && params.line === undefined)
    context.addIssue('one of line, search_string, or regexp is required with state=absent');
});
type Args = z.output<typeof args>;

/** What an empty pattern means is seldom what is meant. */
const warningsOf = ({ regexp, search_string }: Args): readonly string[] => {
  if (regexp !== '' && search_string !== '') return [];
  const what = regexp === '' ? 'regular expression' : 'search string';
  const instead = regexp === '' ? " If this is desired, use '^' to match every line in the file and avoid this warning." : '';
  return [
    `The ${what} is an empty string, which will match every line in the file. This may have unintended consequences, such as replacing the last line in the file rather than appending.${instead}`,
  ];
};

/** Lines with their ends, which are newlines only. */
const linesOf = (bytes: Buffer | undefined): string[] => (bytes ? linesWithEnds(latin1Text(bytes)) : []);
const bare = (line: string): string => line.replace(/[\r\n]+$/, '');
const regex = (pattern: string): PythonRegex => pythonRegex(latin1Text(pattern), { ascii: true });

/** Index of the last element, or with `first` of the first, that passes. */
const find = (lines: readonly string[], first: boolean, test: (line: string) => boolean): number =>
  first ? lines.findIndex(test) : lines.findLastIndex(test);

/** Index of the line that regexp or search_string matches, or -1. */
const matched = ({ regexp, search_string, firstmatch }: Args, lines: readonly string[]): number => {
  if (search_string !== undefined) return find(lines, firstmatch, line => line.includes(latin1Text(search_string)));
  if (regexp === undefined) return -1;
  const pattern = regex(regexp);
  return find(lines, firstmatch, line => pattern.test(line));
};

/** Where the line itself stands, and where insertafter or insertbefore wants it; -1 is nowhere. Each the last, unless firstmatch ends the search. */
const places = (
  { insertafter, insertbefore, firstmatch }: Args,
  lines: readonly string[],
  line: string,
): readonly [same: number, at: number] => {
  const anchor =
    insertafter !== undefined && !['EOF', 'BOF'].includes(insertafter) ? insertafter : insertbefore === 'BOF' ? undefined : insertbefore;
  const pattern = anchor ? regex(anchor) : undefined;
  let [same, at] = [-1, -1];
  for (const [i, current] of lines.entries()) {
    if (bare(current) === line) same = i;
    else if (pattern?.test(current) === true) {
      at = insertafter === undefined ? i : i + 1;
      if (firstmatch) break;
    }
  }
  return [same, at];
};

const present = (params: Args, before: Buffer | undefined): Edited => {
  const lines = linesOf(before);
  const line = latin1Text(params.line ?? '');
  const done = (msg: string): Edited => ({ after: latin1Bytes(lines.join('')), msg });
  const add = (at: number): Edited => {
    lines.splice(at, 0, `${line}\n`);
    return done('line added');
  };
  const found = matched(params, lines);
  const [same, at] = found < 0 ? places(params, lines, line) : [-1, -1];
  const index = found < 0 ? same : found;
  if (index >= 0) {
    const old = lines[index] ?? '';
    const expanded = params.backrefs && found >= 0 ? backrefs(params.regexp ?? '', old, line) : line;
    lines[index] = expanded.endsWith('\n') ? expanded : `${expanded}\n`;
    return done('line replaced');
  }
  if (params.backrefs) return done('');
  if (params.insertbefore === 'BOF' || params.insertafter === 'BOF') return add(0);
  if (at < 0 || params.insertafter === 'EOF') {
    if (/[^\n\r]$/.test(lines.at(-1) ?? '')) lines.push('\n');
    return add(lines.length);
  }
  if (params.insertafter === undefined) return add(at);
  if (bare(lines[Math.min(at, lines.length - 1)] ?? '') === line) return done('');
  // The anchor is the last line and has no end: Ansible joins them, an end is put in here.
  if (at === lines.length && /[^\n]$/.test(lines[at - 1] ?? '')) lines[at - 1] += '\n';
  return add(at);
};
const backrefs = (regexp: string, old: string, line: string): string => {
  const match = regex(regexp).exec(old);
  return match ? expandReplacement(line, match) : line;
};

const absent = (params: Args, before: Buffer): Edited => {
  const lines = linesOf(before);
  const wanted = latin1Text(params.line ?? '');
  const search = params.search_string === undefined ? undefined : latin1Text(params.search_string);
  const pattern = params.regexp === undefined ? undefined : regex(params.regexp);
  const left = lines.filter(line => {
    if (pattern) return !pattern.test(line);
    return search === undefined ? bare(line) !== wanted : !line.includes(search);
  });
  const found = lines.length - left.length;
  return { after: latin1Bytes(left.join('')), msg: `${found} line(s) removed`, fields: { found } };
};

const editing =
  (params: Args): Edit =>
  (before, path) => {
    if (params.state === 'absent') return before && absent(params, before);
    if (before === undefined && !params.create)
      throw new KplayError('E_STATE', `Destination ${path} does not exist !`, { fields: MISSING_FILE_FIELDS });
    // Without a line to refer to, there is nothing to create.
    return before === undefined && params.backrefs ? undefined : present(params, before);
  };

/** ansible.builtin.lineinfile. */
export const lineinfile = defineModule<EditSeen, EditPlan>()({
  name: 'lineinfile',
  summary: 'Insert, replace or remove a line in a file.',
  reach: 'host',
  writes: writesPathIn('path'),
  args,
  aliases: { ...editAliases, regex: 'regexp', value: 'line' },
  contents: ['line'],
  observe: observeEdit,
  analyze: (params, seen, mode) => planEdit(params, seen, editing(params), mode),
  act: (params, seen, plan) => [editStep(params, seen, plan)],
  predict: predictEdit,
  simulate: foreseeEdit,
  result: (params, { bytes }, plan, outputs) => {
    if (params.state === 'absent' && bytes === undefined) return { msg: 'file not present' };
    const warnings = warningsOf(params);
    return {
      msg: plan.msg,
      backup: backupPathOf(params, plan, outputs) ?? '',
      ...plan.fields,
      ...(warnings.length > 0 && { warnings }),
    };
  },
});
