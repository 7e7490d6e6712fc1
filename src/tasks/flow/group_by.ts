import { argsOf, list, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  key: str.describe('The group that the host comes into; blanks in it become hyphens.'),
  parents: list.default(['all']).describe('Groups above it.'),
}));

/** ansible.builtin.group_by. */
export const groupBy = defineAction({
  name: 'group_by',
  missingMessage: "the 'key' param is required when using group_by",
  summary: 'Put hosts into groups that their variables name, for the rest of the run.',
  args,
  run({ key, parents }, { inventory }) {
    const [group = '', ...parentGroups] = [key, ...parents].map(name => String(name).replaceAll(' ', '-'));
    return { changed: inventory.groupBy(group, parentGroups), add_group: group, parent_groups: parentGroups };
  },
});
