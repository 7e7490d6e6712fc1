import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { linesWithEnds } from '../../ansible/value/text/lines.ts';
import { argsOf, bool, choice, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import {
  backupPathOf,
  editOnly,
  type Edited,
  type EditPlan,
  type EditSeen,
  editStep,
  latin1Bytes,
  latin1Text,
  observeEdit,
  planEdit,
  predictEdit,
} from '../edit/edit.ts';

const ITEMS = [
  'core', 'data', 'fsize', 'memlock', 'nofile', 'rss', 'stack', 'cpu', 'nproc', 'as', 'maxlogins', 'maxsyslogins', 'priority', 'locks',
  'sigpending', 'msgqueue', 'nice', 'rtprio', 'chroot',
] as const; // prettier-ignore
const UNLIMITED: readonly string[] = ['unlimited', 'infinity', '-1'];

/** What limits.conf(5) has against a value; undefined: nothing. */
const complaint = (item: string, value: string): string | undefined => {
  const isPriority = item === 'nice' || item === 'priority';
  const isValid = isPriority
    ? /^[+-]?\d+$/.test(value) && Number(value) >= -20 && Number(value) <= 19
    : UNLIMITED.includes(value) || /^\d+$/.test(value);
  const wanted = isPriority ? 'a number in the range -20 to 19 inclusive' : "'unlimited', 'infinity', -1 or a limit of 0 or larger";
  return isValid ? undefined : `Value of '${value}' for item '${item}' is invalid. Value must be ${wanted}. See limits.conf(5).`;
};

const args = argsOf(() => ({
  domain: str.describe('User, `@GROUP`, `*`, or any other domain from limits.conf(5).'),
  limit_type: choice('soft', 'hard', '-').describe('Limit type; `-` sets both the soft and the hard limit.'),
  limit_item: choice(...ITEMS).describe('Resource to limit.'),
  value: str.describe('Value of the limit. `unlimited`, `infinity` and -1 mean no limit.'),
  use_max: bool.default(false).describe('Keep an existing value that is greater.'),
  use_min: bool.default(false).describe('Keep an existing value that is smaller.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to the file.'),
  dest: path.default('/etc/security/limits.conf').describe('Limits file to edit.'),
  comment: str.default('').describe('Comment at the end of the line.'),
})).superRefine(({ use_max, use_min, limit_item, value }, context) => {
  if (use_max && use_min) context.addIssue('Cannot use use_min and use_max at the same time.');
  const wrong = complaint(limit_item, value);
  if (wrong !== undefined) context.addIssue(wrong);
});
type Args = z.output<typeof args>;

/** The value to write, where there is one already. */
const chosen = ({ value, use_max, use_min }: Args, old: string): string => {
  if (!use_max && !use_min) return value;
  const size = (limit: string): number => (UNLIMITED.includes(limit) ? Infinity : Number(limit));
  const isOldKept = use_max ? size(old) >= size(value) : size(old) <= size(value);
  return isOldKept ? old : value;
};

const editing = (params: Args, before: string, file: string): Edited => {
  const { domain, limit_type, limit_item, comment } = params;
  const written = (value: string, note: string): string =>
    `${[domain, limit_type, limit_item, value].map(latin1Text).join('\t')}${note === '' ? '' : `\t#${note}`}\n`;
  let msg: string | undefined;
  const lines = linesWithEnds(before).map(line => {
    const [setting = '', ...notes] = line.replace(/\n$/, '').split('#');
    const [who, type, item = '', old = '', ...more] = setting.trim().split(/\s+/);
    if (old === '' || more.length > 0) return line;
    const wrong = complaint(item, old);
    if (wrong !== undefined) throw new KplayError('E_STATE', `Invalid configuration found in '${file}'. ${wrong}`);
    if (who !== latin1Text(domain) || type !== limit_type || item !== limit_item) return line;
    const value = chosen(params, old);
    msg = value === old ? line : written(value, latin1Text(comment) || notes.join('#'));
    return msg;
  });
  if (msg === undefined) {
    if (lines.length > 0 && !lines.at(-1)!.endsWith('\n')) lines.push('\n');
    lines.push((msg = written(params.value, latin1Text(comment))));
  }
  return { after: latin1Bytes(lines.join('')), msg: '', fields: { msg: latin1Bytes(msg).toString() } };
};

const editArgs = ({ dest, backup }: Args) => editOnly(dest, backup);

/** community.general.pam_limits. */
export const pamLimits = defineModule<EditSeen, EditPlan>()({
  name: 'pam_limits',
  collections: ['community.general'],
  summary: 'Manage PAM resource limits.',
  args,
  reach: 'host',
  observe: params => observeEdit(editArgs(params)),
  analyze(params, seen, mode) {
    const { at } = seen;
    if (at.target === undefined ? at.parent?.write !== true : !at.access.write)
      throw new KplayError('E_STATE', `${at.path} is not writable`, { hint: 'set become: true for this task' });
    return planEdit(editArgs(params), seen, before => editing(params, latin1Text(before ?? ''), at.path), mode);
  },
  act: (params, seen, plan) => [editStep(editArgs(params), seen, plan)],
  predict: (params, seen, plan) => predictEdit(editArgs(params), seen, plan),
  result(params, _seen, plan, outputs) {
    const backup = backupPathOf(editArgs(params), plan, outputs);
    return { ...plan.fields, ...(backup !== undefined && { backup_file: backup }) };
  },
});
