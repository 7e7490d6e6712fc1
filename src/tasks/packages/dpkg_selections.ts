import { KplayError } from '../../model/errors.ts';
import { selection } from '../../hosts/probes/packages/selection.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: str.describe('The package.'),
  selection: choice('install', 'hold', 'deinstall', 'purge').describe(
    'Selection state: `hold` pins the version, and `install` allows upgrades. No package is installed or removed.',
  ),
}));

/** ansible.builtin.dpkg_selections: packages that keep their version. */
export const dpkgSelections = defineModule<{ readonly current: string | undefined }>()({
  name: 'dpkg_selections',
  summary: 'Hold packages at their version, or release the hold.',
  args,
  reach: 'host',
  observe: ({ name }) => ({ current: { kind: selection, subject: name } }),
  analyze({ name, selection: after }, { current: before }) {
    if (before === undefined)
      throw new KplayError('E_STATE', `Failed to find package '${name}' to perform selection '${after}'.`, {
        hint: 'dpkg only tracks packages that are or were installed',
      });
    return before === after ? [] : [{ key: name, before, after }];
  },
  act: ({ name, selection: wanted }) => [{ script: sh`printf '%s %s\n' ${name} ${wanted} | dpkg --set-selections` }],
  result: ({ selection: after }, { current }) => ({ before: current ?? '', after }),
});
