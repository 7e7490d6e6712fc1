import { isUtf8 } from 'node:buffer';
import * as z from 'zod';
import { bytesFromText } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import { argsOf, bool, choice, list, listOf, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { nodeFields, printedNode } from '../files/attributes.ts';
import {
  backupPathOf,
  type Edit,
  editArgs,
  type EditPlan,
  type EditSeen,
  editStep,
  MISSING_FILE_FIELDS,
  observeEdit,
  planEdit,
  foreseeEdit,
  predictEdit,
  replacingLink,
} from './edit.ts';
import { editIni } from './ini-section.ts';

const values = {
  value: optional(str).describe('Value of the option.'),
  values: optional(list).describe('All values of an option that appears on several lines.'),
};
const condition = z.strictObject({ option: str.describe('Name of an option.'), ...values });
const { validate: _validate, ...fileArgs } = editArgs;
const args = argsOf(() => ({
  ...fileArgs,
  path: editArgs.path.describe('The file to edit.'),
  section: optional(str).describe('Section name, without brackets. Unset: the part before the first section.'),
  section_has_values: optional(listOf(condition)).describe('If several sections have this name, use the first that has these options.'),
  option: optional(str).describe('Option name. Unset: only create or remove the section.'),
  ...values,
  state: choice('present', 'absent').default('present').describe('Whether the option or section should be present.'),
  exclusive: bool.default(true).describe("Remove the option's other values. With state absent, remove the option whatever its value."),
  no_extra_spaces: bool.default(false).describe('Do not put spaces around the equals sign.'),
  ignore_spaces: bool.default(false).describe('Do not change a line that differs only in the spaces around the equals sign.'),
  create: bool.default(true).describe('Create the file if it does not exist.'),
  allow_no_value: bool.default(false).describe('Allow an option without a value or an equals sign.'),
  modify_inactive_option: bool.default(true).describe('Replace a commented-out line of the option.'),
  follow: bool.default(false).describe('Follow a symlink instead of replacing it.'),
})).superRefine((params, context) => {
  const { state, allow_no_value, section_has_values: conditions = [] } = params;
  if ([params, ...conditions].some(one => one.value !== undefined && one.values !== undefined))
    context.addIssue('parameters are mutually exclusive: value|values');
  if (state === 'present' && !allow_no_value && valuesOf(params).length === 0)
    context.addIssue("Parameter 'value(s)' must be defined if state=present and allow_no_value=False.");
});
type Args = z.output<typeof args>;

const valuesOf = (of: { readonly value?: string | undefined; readonly values?: readonly string[] | undefined }): readonly string[] =>
  of.value === undefined ? [...new Set(of.values)] : [of.value];

/** Like Ansible it begins a new file with an empty line, and ends all lines alike where it changes something. */
const editing =
  (params: Args): Edit =>
  (before, path) => {
    const { state, create, section_has_values: conditions = [] } = params;
    if (before === undefined && !create)
      throw new KplayError('E_STATE', `Destination ${path} does not exist!`, { fields: MISSING_FILE_FIELDS });
    if (before === undefined && state === 'absent') return undefined;
    if (before !== undefined && !isUtf8(before)) throw new KplayError('E_STATE', `${path} is not in UTF-8`);
    const text =
      before
        ?.toString()
        .replace(/^\ufeff/, '')
        .replace(/\r\n?/g, '\n') || '\n';
    const old = text.replace(/\n$/, '').split('\n');
    const edit = {
      ...params,
      option: params.option || undefined,
      values: valuesOf(params),
      conditions: conditions.map(one => ({ option: one.option, values: valuesOf(one) })),
    };
    const { lines, msg } = editIni(edit, old);
    const isSame = before !== undefined && lines === old && text.endsWith('\n');
    return { after: isSame ? before : bytesFromText(lines.map(line => `${line}\n`).join('')), msg, fields: { msg } };
  };

const seenBy = (params: Args, seen: EditSeen): EditSeen => replacingLink(seen, editing(params), params.follow);

/** community.general.ini_file. */
export const iniFile = defineModule<EditSeen, EditPlan>()({
  name: 'ini_file',
  collections: ['community.general'],
  summary: 'Manage an option in an INI file.',
  reach: 'host',
  writes: writesPathIn('path'),
  args,
  aliases: { attr: 'attributes', dest: 'path' },
  contents: ['value', 'values'],
  observe: observeEdit,
  analyze: (params, seen, mode) => planEdit(params, seenBy(params, seen), editing(params), mode),
  act: (params, seen, plan) => [editStep(params, seenBy(params, seen), plan)],
  predict: predictEdit,
  simulate: foreseeEdit,
  result: (params, { at }, plan, outputs) => {
    const backup = backupPathOf(params, plan, outputs);
    const stdout = params.follow && at.node?.type === 'link' ? undefined : outputs?.[0]?.stdout;
    const node = stdout ? printedNode(stdout) : at.node;
    return { path: at.path, msg: 'OK', ...plan.fields, ...nodeFields(node), ...(backup !== undefined && { backup_file: backup }) };
  },
});
