import * as z from 'zod';
import { isFields } from '../../model/json.ts';
import { KplayError } from '../../model/errors.ts';
import { any, argsOf } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { anyAsBool } from './any-as-bool.ts';

const args = argsOf(() => ({
  data: any.default({}).describe('Names and values.'),
  per_host: anyAsBool.default(false).describe('Record the values per host instead of for the run.'),
  aggregate: z
    .union([z.null().transform(() => true), anyAsBool])
    .default(true)
    .describe('Add the values to earlier ones instead of replacing them.'),
}));

/** ansible.builtin.set_stats: what the recap tells beside its counts. */
export const setStats = defineAction({
  name: 'set_stats',
  summary: 'Record custom statistics. They are printed at the end of the run if `show_custom_stats` is set.',
  args,
  run({ data, per_host, aggregate }) {
    if (!isFields(data)) throw new KplayError('E_ARGS', "The 'data' option needs to be a dictionary/hash");
    for (const name of Object.keys(data))
      if (!/^[A-Za-z_]\w*$/.test(name))
        throw new KplayError(
          'E_ARGS',
          `The variable name '${name}' is not valid. Variables must start with a letter or underscore character, and contain only letters, numbers and underscores.`,
        );
    return { changed: false, ansible_stats: { data, per_host, aggregate } };
  },
});
