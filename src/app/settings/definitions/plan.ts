import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay plan`. */
export const planning = group(
  {
    output: { type: type.path, flag: '-o, --output <file>', help: 'keep it, for kplay run --plan' },
    asJson: { type: type.yesNo, flag: '--json', help: 'print it as JSON (docs/guides/plans.md)' },
    runsReadOnly: {
      type: type.yesNo,
      flag: '--run-read-only',
      help: 'run commands that have check_mode: false and changed_when: false',
    },
  },
  'The plan:',
);

/** `kplay run`. */
export const planned = group({
  plan: {
    type: type.path,
    flag: '--plan <file>',
    help: 'do what kplay plan -o has kept there, and nothing else (docs/guides/plans.md)',
    conflicts: ['resume', 'check', 'step', 'startAtTask', 'flushCache', 'listHosts', 'listTasks', 'listTags', 'syntaxCheck'],
  },
});
