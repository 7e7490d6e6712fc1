import * as z from 'zod';
import { argsOf, list, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  key: str.describe('Group to add the host to. Spaces in the name become hyphens.'),
  parents: z
    .union([z.string().transform(name => [name]), list])
    .default(['all'])
    .describe('Parent groups.'),
}));

/** ansible.builtin.group_by. */
export const groupBy = defineAction({
  name: 'group_by',
  missingMessage: "the 'key' param is required when using group_by",
  summary: 'Add hosts to groups based on their variables, for the rest of the run.',
  args,
  run({ key, parents }, { inventory }) {
    const [group = '', ...parentGroups] = [key, ...parents].map(name => String(name).replaceAll(' ', '-'));
    return { changed: inventory.groupBy(group, parentGroups), add_group: group, parent_groups: parentGroups };
  },
});
