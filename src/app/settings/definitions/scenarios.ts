import { group } from '../option.ts';
import * as type from '../value-types.ts';
import { hosts } from './hosts.ts';

/** `kplay test`. It has no inventory or connection options, so that it cannot reach real hosts. */
export const scenarios = group({
  keep: { type: type.yesNo, flag: '--keep', help: 'keep the test hosts running afterward' },
  keepFailed: { type: type.yesNo, flag: '--keep-failed', help: 'keep the test hosts of failed scenarios running' },
  down: { type: type.yesNo, flag: '--down', help: 'remove all hosts that earlier tests kept, and exit', conflicts: ['list'] },
  list: { type: type.yesNo, flag: '--list', help: 'validate the scenario files, print their names, and exit' },
  extraVars: hosts.options.extraVars,
  semantics: hosts.options.semantics,
});
