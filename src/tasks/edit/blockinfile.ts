import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { pythonRegex } from '../../ansible/value/text/python-regex.ts';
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
  state: choice('present', 'absent').default('present').describe('Whether the block should be present.'),
  block: str.default('').describe('Text between the markers. An empty block removes the block and its markers.'),
  marker: str
    .default('# {mark} ANSIBLE MANAGED BLOCK')
    .describe('Template of the marker lines. {mark} is replaced by `marker_begin` or `marker_end`.'),
  marker_begin: str.default('BEGIN').describe('Value of {mark} in the opening marker.'),
  marker_end: str.default('END').describe('Value of {mark} in the closing marker.'),
  insertafter: optional(str).describe(
    'Insert a new block after the last line that matches this regular expression, or at EOF (the default).',
  ),
  insertbefore: optional(str).describe('Insert a new block before the last line that matches this regular expression, or at BOF.'),
  create: bool.default(false).describe('Create the file if it does not exist.'),
  append_newline: bool.default(false).describe('Ensure a blank line after the block.'),
  prepend_newline: bool.default(false).describe('Ensure a blank line before the block.'),
})).refine(({ insertbefore, insertafter }) => insertbefore === undefined || insertafter === undefined, {
  error: 'parameters are mutually exclusive: insertbefore|insertafter',
});
type Args = z.output<typeof args>;

/** Python's bytes.splitlines(True). */
const linesOf = (text: string): string[] => text.match(/[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+/g) ?? [];
const ended = (text: string): string => (text.endsWith('\n') ? text : `${text}\n`);

const markersOf = ({ marker, marker_begin, marker_end }: Args): readonly [first: string, last: string] => [
  `${latin1Text(marker.replaceAll('{mark}', () => marker_begin))}\n`,
  `${latin1Text(marker.replaceAll('{mark}', () => marker_end))}\n`,
];

/** Where a new block goes. */
const insertionIndex = ({ insertafter, insertbefore }: Args, lines: readonly string[]): number => {
  const after = insertafter !== undefined && insertafter !== 'EOF';
  const anchor = after ? insertafter : insertbefore === 'BOF' ? undefined : insertbefore;
  if (anchor === undefined) return insertbefore === undefined ? lines.length : 0;
  const pattern = pythonRegex(latin1Text(anchor), { ascii: true });
  if (/^\(\?[aiLsux]*m/.test(anchor)) {
    const text = lines.join('');
    const match = pattern.exec(text);
    if (match === undefined) return lines.length;
    const before = text.slice(0, after ? match.index + match[0].length : match.index);
    return before.split('\n').length - 1 + (insertafter === undefined ? 0 : 1);
  }
  const found = lines.findLastIndex(line => pattern.test(line));
  if (found < 0) return lines.length;
  return insertafter === undefined ? found : found + 1;
};

const editing =
  (params: Args): Edit =>
  (before, path) => {
    const present = params.state === 'present';
    if (before === undefined && !params.create)
      throw new KplayError('E_STATE', `Path ${path} does not exist !`, { fields: MISSING_FILE_FIELDS });
    if (before === undefined && !present) return undefined;
    const lines = linesOf(latin1Text(before ?? ''));
    const [first, last] = markersOf(params);
    const block = present && params.block !== '' ? [first, ...linesOf(ended(latin1Text(params.block))), last] : [];

    const [begin, end] = [lines.lastIndexOf(first), lines.lastIndexOf(last)];
    let at = Math.min(begin, end);
    if (at < 0) at = Math.min(insertionIndex(params, lines), lines.length);
    else lines.splice(at, Math.abs(end - begin) + 1);
    if (at > 0) lines[at - 1] = ended(lines[at - 1] ?? '');
    if (params.prepend_newline && present && at > 0 && lines[at - 1] !== '\n') lines.splice(at++, 0, '\n');
    lines.splice(at, 0, ...block);
    const next = at + block.length;
    if (params.append_newline && present && next < lines.length && lines[next] !== '\n') lines.splice(next, 0, '\n');
    const msg = before === undefined ? 'File created' : block.length === 0 ? 'Block removed' : 'Block inserted';
    return { after: latin1Bytes(lines.join('')), msg };
  };

/** ansible.builtin.blockinfile. */
export const blockinfile = defineModule<EditSeen, EditPlan>()({
  name: 'blockinfile',
  summary: 'Insert, update or remove a block of lines between markers in a file.',
  reach: 'host',
  writes: writesPathIn('path'),
  args,
  aliases: { ...editAliases, content: 'block' },
  contents: ['block'],
  observe: observeEdit,
  analyze: (params, seen, mode) => planEdit(params, seen, editing(params), mode),
  act: (params, seen, plan) => [editStep(params, seen, plan)],
  predict: predictEdit,
  simulate: foreseeEdit,
  result: (params, { at, bytes }, plan, outputs) => {
    if (params.state === 'absent' && bytes === undefined) return { msg: `File ${at.path} not present` };
    const backup = backupPathOf(params, plan, outputs);
    return { msg: plan.msg, ...(backup !== undefined && { backup_file: backup }) };
  },
});
