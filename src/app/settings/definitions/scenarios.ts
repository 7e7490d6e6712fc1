import { group } from '../option.ts';
import * as type from '../value-types.ts';
import { hosts } from './hosts.ts';

/** `kplay test`. It has no option that names an inventory or a way to a host. */
export const scenarios = group({
  keep: { type: type.yesNo, flag: '--keep', help: 'leave the hosts up' },
  keepFailed: { type: type.yesNo, flag: '--keep-failed', help: 'leave them up where a scenario fails' },
  down: { type: type.yesNo, flag: '--down', help: 'remove all hosts that tests have left up, and run nothing', conflicts: ['list'] },
  list: { type: type.yesNo, flag: '--list', help: 'check the files of the scenarios and print their names, and run nothing' },
  extraVars: hosts.options.extraVars,
  semantics: hosts.options.semantics,
});
