import type * as z from 'zod';
import { type Group, groups } from '../../hosts/probes/user.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { ACCOUNT_FILES } from './account-files.ts';
import { failure, outputFields } from './account-results.ts';
import { argsOf, bool, choice, int, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: str.describe('Name of the group.'),
  gid: optional(int).describe('GID of the group.'),
  state: choice('present', 'absent').default('present').describe('Desired state.'),
  system: bool.default(false).describe('Create a new group as a system group.'),
  force: bool.default(false).describe("Remove the group even if it is a user's primary group."),
  local: bool.default(false).describe('Use only /etc/group.'),
  non_unique: bool.default(false).describe('Allow a GID that another group already has.'),
  gid_min: optional(int).describe('Minimum GID of a new group.'),
  gid_max: optional(int).describe('Maximum GID of a new group.'),
})).superRefine(({ force, local, non_unique, gid, gid_min, gid_max }, context) => {
  if (force && local) context.addIssue('force is not a valid option for local, force=True and local=True are mutually exclusive');
  if (non_unique && gid === undefined) context.addIssue('non_unique is True but all of the following are missing: gid');
  if (local && (gid_min ?? gid_max) !== undefined) context.addIssue("'gid_min' and 'gid_max' can not be used with 'local'");
});
type Args = z.output<typeof args>;

const find = ({ name, local }: Args, table: readonly Group[]): Group | undefined =>
  table.find(group => group.name === name && (group.local || !local));

const add = ({ name, gid, system, non_unique, gid_min, gid_max }: Args): string => {
  const ranges = [
    ...(gid_min === undefined ? [] : ['-K', `GID_MIN=${gid_min}`]),
    ...(gid_max === undefined ? [] : ['-K', `GID_MAX=${gid_max}`]),
  ];
  const words = [
    ...(gid === undefined ? [] : ['-g', String(gid)]),
    ...(non_unique ? ['-o'] : []),
    ...(system ? ['-r'] : []),
    ...ranges,
    name,
  ];
  const [low, high] = system ? [gid_min ?? 100, gid_max ?? 999] : [gid_min ?? 1000, gid_max ?? 59_999];
  const number = gid === undefined ? sh`$(free_id group ${low} ${high})` : sh`${gid}`;
  const refuse = gid === undefined || non_unique ? '' : sh`refuse_taken group ${gid} ${name}; `;
  return sh`if has groupadd; then groupadd ${words}; else ${raw(refuse)}gid=${raw(number)}; append group ${name}":x:$gid:"; fi`;
};
const move = ({ name, gid = 0, non_unique }: Args): string => {
  const refuse = non_unique ? '' : sh`refuse_taken group ${gid} ${name}; `;
  return sh`if has groupmod; then groupmod -g ${gid} ${non_unique ? ['-o'] : []} ${name}; else ${raw(refuse)}field group ${name} 3 ${gid}; fi`;
};
const remove = ({ name, force }: Args): string =>
  sh`if has groupdel; then groupdel ${force ? ['-f'] : []} ${name}; else drop group ${name}; fi`;

export const group = defineModule<readonly Group[]>()({
  name: 'group',
  summary: 'Manage groups.',
  args,
  reach: 'host',
  observe: ({ name }) => ({ kind: groups, subject: name }),

  analyze(wanted, table) {
    const { gid, state } = wanted;
    const found = find(wanted, table);
    if (state === 'absent') return found === undefined ? [] : [{ key: 'state', before: 'present', after: 'absent' }];
    if (found === undefined) return [{ key: 'state', before: 'absent', after: 'present' }];
    return gid === undefined || found.gid === gid ? [] : [{ key: 'gid', before: found.gid, after: gid }];
  },

  act(wanted, _, changes) {
    const script = wanted.state === 'absent' ? remove(wanted) : changes[0]?.key === 'gid' ? move(wanted) : add(wanted);
    return [{ script: `${ACCOUNT_FILES}\n${script}`, exit: 'any' }, { script: groups.script([wanted.name]) }];
  },

  result(wanted, table, changes, outputs) {
    const { name, state, system } = wanted;
    // In check mode, Ansible returns nothing about a group that would be created or removed.
    if (outputs === undefined && changes.some(({ key }) => key === 'state')) return {};
    const [ran, look] = outputs ?? [];
    const failed = failure(name, ran);
    if (failed !== undefined) return failed;
    const [after] = look === undefined ? [table] : groups.parse(look.stdout, [name]);
    const found = after instanceof Error || after === undefined ? undefined : find(wanted, after);
    return { name, state, ...outputFields(ran), ...(found === undefined ? {} : { gid: found.gid, system }) };
  },
});
